package org.quorate.simulation.witness;

import static org.quorate.simulation.witness.WitnessCase.Chance.CRASH;
import static org.quorate.simulation.witness.WitnessCase.Chance.DELAY;
import static org.quorate.simulation.witness.WitnessCase.Chance.ENTRY;
import static org.quorate.simulation.witness.WitnessCase.Chance.FAILURE;
import static org.quorate.simulation.witness.WitnessCase.Chance.GIVING_UP;
import static org.quorate.simulation.witness.WitnessCase.Chance.LEASE;
import static org.quorate.simulation.witness.WitnessCase.Chance.MAINTENANCE;
import static org.quorate.simulation.witness.WitnessCase.Chance.PLANNED_RESTART;
import static org.quorate.simulation.witness.WitnessCase.Chance.SHOT;

import java.util.List;
import org.quorate.simulation.scenario.WitnessKind;

/**
 * One search: two data nodes that have submitted, and how much may happen to them.
 *
 * @param hasArbiter whether the DC fences with a majority; otherwise the two are a pair
 * @param ticks how often time may advance
 * @param allowed each entry may happen once
 */
public record WitnessCase(WitnessKind kind, boolean hasArbiter, int ticks, List<Chance> allowed) {

    /** What is limited. Any request may hang for any time, and any node may lag behind the log. */
    public enum Chance {
        /** A node begins to fence the other, whether or not that is silent. */
        SHOT, GIVING_UP, LEASE,
        /** A request fails on some copies, where a write may land later. */
        FAILURE,
        /** A read takes its data, and answers later. */
        DELAY,
        /** The log takes a node's report, or its join. */
        ENTRY, MAINTENANCE, PLANNED_RESTART,
        /** A new daemon inherits the duty, and forgets all else. */
        CRASH
    }

    public static WitnessCase pair(WitnessKind kind, int ticks, Chance... allowed) {
        return new WitnessCase(kind, false, ticks, List.of(allowed));
    }

    /** Each size above 1 adds a tick. */
    public static List<WitnessCase> ofSize(int size) {
        int ticks = 2 + size;
        return List.of(pair(WitnessKind.DISK, ticks, SHOT, SHOT, FAILURE),
                pair(WitnessKind.OBJECT, ticks, SHOT, SHOT, FAILURE),
                pair(WitnessKind.DISK, ticks + 1, SHOT, LEASE, DELAY),
                pair(WitnessKind.DISK, ticks, SHOT, SHOT, FAILURE, ENTRY),
                pair(WitnessKind.OBJECT, ticks, SHOT, SHOT, GIVING_UP, ENTRY),
                pair(WitnessKind.TWO_DISKS, ticks, SHOT, FAILURE, FAILURE),
                pair(WitnessKind.THREE_DISKS, ticks, SHOT, FAILURE),
                pair(WitnessKind.DISK, ticks, SHOT, MAINTENANCE, ENTRY, CRASH),
                pair(WitnessKind.DISK, ticks, SHOT, PLANNED_RESTART, ENTRY, ENTRY),
                new WitnessCase(WitnessKind.DISK, true, ticks + 1, List.of(SHOT, LEASE, FAILURE, ENTRY)));
    }
}
