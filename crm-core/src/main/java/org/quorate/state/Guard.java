package org.quorate.state;

/** What becomes of a resource on a node that has no lease (docs/design/terms.md). */
public enum Guard {

    /** After the grace it is paused: its addresses are removed and its processes frozen. */
    PAUSE,
    /** After the grace it is stopped, and killed if the stop is late. */
    STOP,
    /** Like STOP, and the machine is reset if the resource outlasts the killing. */
    WATCHDOG,
    /** It runs on, because a takeover needs fencing. After quorum-grace it is stopped in order. */
    FENCING,
    /** It runs on until it is given to another node: it may run twice, or no-quorum-policy keeps it. */
    KEEP,
    /** It is unmanaged or in maintenance, and is never touched. */
    UNMANAGED;

    /** Whether the node ends the resource by a deadline, so that a takeover can wait for that. */
    public boolean hasDeadline() {
        return isEndedByKilling() || this == WATCHDOG;
    }

    /** Whether the guardian alone can end the resource. */
    public boolean isEndedByKilling() {
        return this == PAUSE || this == STOP;
    }

    /** Whether a node that stays without a lease takes the resource down sooner or later. */
    public boolean stopsWithoutLease() {
        return hasDeadline() || this == FENCING;
    }

    /** The one of the two that leaves a resource alone for longer, or ends it more gently. */
    public Guard orGentler(Guard other) {
        return gentleness() > other.gentleness() ? this : other;
    }

    private int gentleness() {
        return switch (this) {
            case PAUSE -> 0;
            case STOP -> 1;
            case WATCHDOG -> 2;
            case FENCING -> 3;
            case KEEP -> 4;
            case UNMANAGED -> 5;
        };
    }
}
