package org.quorate.policy.cluster;

/** A cluster ticket, which permits a site to run certain resources. */
public record Ticket(String id, boolean isGranted, boolean isStandby) {}
