package org.quorate.membership;

/** A node's newest incarnation and its standing, according to the replicated state. */
public record NodeStanding(Incarnation incarnation, Standing standing) {}
