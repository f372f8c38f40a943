package org.quorate.simulation.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.quorate.simulation.witness.WitnessCase.Chance;
import org.quorate.simulation.world.WitnessCopy;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessReading;
import org.quorate.witness.WitnessState;

/**
 * One state of the search.
 *
 * @param late the writes that have failed for their senders, and may still land
 * @param left what may still happen
 * @param end why the search goes no further from here; empty if it does
 */
record WitnessScene(int tick, WitnessLog log, List<Side> sides, List<WitnessCopy> copies,
        List<LateWrite> late, List<Chance> left, String end) {

    /** The one good end. */
    static final String FENCED = "the target is reset, and counts as fenced";
    /** A clean read lasts for two ticks, and a lease for three. So do the waits for them. */
    private static final long TICK = 4_200_000_000L;

    /**
     * One node.
     *
     * @param leaseAt when it has asked for its last lease, which was granted in the same moment
     * @param resetAt the latest time at which its watchdog resets it
     * @param open its requests to the witness, the log and the voters
     * @param answer of a read, on its way
     */
    record Side(WitnessState own, WitnessLog applied, long leaseAt, long resetAt, List<WitnessEffect> open,
            Optional<WitnessReading> answer) {

        Side with(WitnessState state, WitnessLog log, long lease) {
            return new Side(state, log, lease, resetAt, open, answer);
        }

        Side without(Predicate<WitnessEffect> ended, Optional<WitnessReading> underWay) {
            return new Side(own, applied, leaseAt, resetAt, open.stream().filter(ended.negate()).toList(),
                    underWay);
        }
    }

    record LateWrite(int copy, WitnessEffect write) {}

    long now() {
        return tick * TICK;
    }

    boolean isUp(int node) {
        return now() < sides.get(node).resetAt();
    }

    WitnessScene later() {
        return new WitnessScene(tick + 1, log, sides, copies, late, left, end);
    }

    WitnessScene with(WitnessLog longer) {
        return new WitnessScene(tick, longer, sides, copies, late, left, end);
    }

    WitnessScene with(int node, Side side) {
        return new WitnessScene(tick, log,
                node == 0 ? List.of(side, sides.get(1)) : List.of(sides.get(0), side), copies, late, left,
                end);
    }

    WitnessScene with(List<WitnessCopy> changed, List<LateWrite> pending) {
        return new WitnessScene(tick, log, sides, changed, pending, left, end);
    }

    WitnessScene spending(Chance chance) {
        var fewer = new ArrayList<>(left);
        fewer.remove(chance);
        return new WitnessScene(tick, log, sides, copies, late, fewer, end);
    }

    WitnessScene ending(String how) {
        return new WitnessScene(tick, log, sides, copies, late, left, how);
    }
}
