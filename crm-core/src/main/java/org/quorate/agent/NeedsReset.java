package org.quorate.agent;

/** The role in which a resource can be stopped for certain only by its agent or by a machine reset. */
public enum NeedsReset {

    /** Killing its processes stops it, or it may run on several nodes. */
    NEVER,
    /** As soon as it is started. */
    STARTED,
    /** As soon as it is promoted. */
    PROMOTED
}
