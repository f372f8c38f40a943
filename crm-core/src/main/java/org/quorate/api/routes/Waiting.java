package org.quorate.api.routes;

/** Support for calls that commit a command and may wait for its effect. */
record Waiting(CommandSubmitter submitting, Watch watch) {}
