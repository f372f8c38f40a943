package org.quorate.policy.cluster;

/** The task names of actions, including the pseudo actions of collectives. */
public final class Task {

    public static final String START = "start";
    public static final String RUNNING = "running";
    public static final String STOP = "stop";
    public static final String STOPPED = "stopped";
    public static final String PROMOTE = "promote";
    public static final String PROMOTED = "promoted";
    public static final String DEMOTE = "demote";
    public static final String DEMOTED = "demoted";
    public static final String MONITOR = "monitor";
    public static final String MIGRATE_TO = "migrate_to";
    public static final String MIGRATE_FROM = "migrate_from";
    public static final String RELOAD = "reload-agent";
    public static final String CANCEL = "cancel";
    public static final String NOTIFY = "notify";
    /** All instances have been notified. */
    public static final String NOTIFIED = "notified";
    /** Deletes the history of a removed resource. */
    public static final String DELETE = "delete";
    /** Deletes the history of a configured resource, so that it is probed again. */
    public static final String LRM_DELETE = "lrm_delete";
    public static final String CLEAR_FAILCOUNT = "clear_failcount";
    /** Fences or unfences a node, by the action's detail. */
    public static final String FENCE = "stonith";

    /** Tells a node to leave the cluster. */
    public static final String SHUTDOWN = "do_shutdown";

    private Task() {}
}
