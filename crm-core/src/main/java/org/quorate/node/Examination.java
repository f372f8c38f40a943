package org.quorate.node;

/** How far a node has checked that its resources would end as their terms promise. */
public sealed interface Examination {

    /** This incarnation has examined nothing yet. */
    record None() implements Examination {}

    /** The executor is examining the terms of the state at this log index. */
    record Asked(long index) implements Examination {}

    /** The terms of the state at this log index are examined. */
    record Done(long index) implements Examination {}

    /** Whether what the log had at this index is examined. */
    default boolean covers(long index) {
        return this instanceof Done(var examined) && examined >= index;
    }
}
