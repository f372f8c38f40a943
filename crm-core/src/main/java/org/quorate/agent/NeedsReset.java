package org.quorate.agent;

/** The role in which a resource can be stopped for certain only by its agent or by a machine reset. */
public enum NeedsReset {

    /** Killing its processes stops the resource, or it may run on several nodes. */
    NEVER,
    /** The resource relies on a reset once it is started. */
    STARTED,
    /** The resource relies on a reset once it is promoted. */
    PROMOTED
}
