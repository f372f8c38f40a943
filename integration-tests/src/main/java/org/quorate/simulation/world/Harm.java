package org.quorate.simulation.world;

/** What a node can do to one of its running services without an order. */
public enum Harm {
    /** It is frozen, or killed because the freeze is not certain. */
    PAUSED,
    /** The node begins to stop or demote it. */
    RELEASED, KILLED,
    /** Its running stop or demotion is ended. */
    STOP_CUT,
    /** The watchdog resets the machine because of it. */
    RESET
}
