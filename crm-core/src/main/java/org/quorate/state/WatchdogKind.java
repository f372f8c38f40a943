package org.quorate.state;

/** How far a node's watchdog is relied on (docs/design/watchdog.md). */
public enum WatchdogKind {

    /**
     * The operator has asked for it on a physical machine. Also stands for none, and for an older daemon's.
     */
    PLAIN,
    /** A hypervisor can pause it together with its machine. */
    VIRTUAL,
    /** Nobody has asked for it, so it is armed only for data that would not fail over otherwise. */
    SPARE
}
