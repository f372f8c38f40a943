package org.quorate.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Struck;

/**
 * When the faults of a round may have put a node out of touch. It reasons from what was injected, not from
 * the wire, so a daemon that falls silent by itself excuses nothing. Where the moment of an injection is
 * uncertain, it decides for the product.
 */
final class Contacts {

    private static final long STEP = 10_000;
    /** The kernel reports a carrier up to a second late, and then asks for its neighbours anew. */
    private static final long CARRIER = 2 * Micros.SECOND;
    /** A raised failure-detection holds for a node once it has applied it, and its guardian has it. */
    private static final long SPREADING = 5 * Micros.SECOND;
    /** A lease must outlast this loss on its only link, and the heavy one if it has two. In percent. */
    private static final int LIGHT_LOSS = 10;
    private static final int HEAVY_LOSS = 30;

    private final RoundRecord seen;
    private final StormShape shape;

    Contacts(RoundRecord seen) {
        this.seen = seen;
        shape = seen.round().shape();
    }

    /**
     * The periods in which the node may have lost its lease. The lease is 0.6 D, and the last renewal may be
     * 0.2 D old.
     */
    List<Period> leaseAtRisk(String node) {
        return periods(moment -> isOutOfTouch(node, moment), 30);
    }

    boolean wasAnyLeaseAtRisk(long before) {
        return shape.voters().stream().flatMap(node -> leaseAtRisk(node).stream())
                .anyMatch(period -> period.from() <= before);
    }

    /**
     * The periods in which the others may have declared the node lost. That takes D, less a period before the
     * fault and one after it.
     */
    List<Period> mayBeLost(String node) {
        return periods(moment -> isOutOfTouch(node, moment)
                && (isDown(node, moment) || mayOthersAgree(node, moment)), 55);
    }

    /** When the last fault was over, and the last daemon that it had ended was back. */
    long calm() {
        return seen.blows().stream().mapToLong(struck -> effect(struck).until()).max().orElse(0);
    }

    /** Until when the faults may have kept a running node of a pair from hearing its peer; 0 if never. */
    long apartUntil(String node) {
        var peer = shape.next(node);
        return seen.blows().stream()
                .filter(struck -> cuts(struck.blow(), node, peer)
                        || (takesDown(struck.blow()) && struck.blow().kind() != Blow.Kind.RESTORED))
                .mapToLong(struck -> effect(struck).until()).max().orElse(0);
    }

    /**
     * Whether a fault before that moment may have parted a node from its living peer or from the witness. A
     * node that has only lost a dead peer reads the witness, and finds no verdict.
     */
    boolean wasCutOrDown(String node, long before) {
        var peer = shape.next(node);
        return seen.blows().stream().filter(struck -> struck.possibly().from() <= before).map(Struck::blow)
                .anyMatch(blow -> cuts(blow, node, peer) || switch (blow.kind()) {
                    case WITNESS_DEAD -> true;
                    case LOSS -> blow.amount() > LIGHT_LOSS;
                    case WITNESS_LOST -> blow.node().equals(node);
                    case TCP_CUT, LARGE_PACKETS_CUT -> blow.node().equals(node) && shape.hasObjectStore();
                    default -> blow.node().equals(node) && takesDown(blow);
                });
    }

    /**
     * The periods in which a condition held for at least that percentage of D. Too short a gap does not end
     * one.
     */
    private List<Period> periods(LongPredicate holds, int leastPercent) {
        var found = new ArrayList<Period>();
        for (long moment = seen.storm().from(); moment <= seen.storm().until(); moment += STEP) {
            if (holds.test(moment)) {
                boolean goesOn = !found.isEmpty()
                        && moment - found.getLast().until() <= seen.detections().at(moment) * 3 / 10;
                found.add(new Period(goesOn ? found.removeLast().from() : moment, moment));
            }
        }
        return found.stream()
                .filter(period -> period.length()
                        + 2 * STEP >= seen.detections().at(period.from() - SPREADING) * leastPercent / 100)
                .toList();
    }

    /** A node needs one sound link, or two with a heavy loss. While a voter joins, it may need all. */
    private boolean isOutOfTouch(String node, long moment) {
        var losses = others(node).stream().map(peer -> loss(node, peer, moment)).toList();
        if (seen.hasGrown(moment)) {
            return losses.stream().anyMatch(loss -> loss > LIGHT_LOSS);
        }
        return losses.stream().noneMatch(loss -> loss <= LIGHT_LOSS)
                && losses.stream().filter(loss -> loss <= HEAVY_LOSS).count() < 2;
    }

    /** The percentage of packets that may be lost between two nodes. */
    private int loss(String node, String peer, long moment) {
        if (isDown(node, moment) || isDown(peer, moment) || isRestarting(peer, moment)) {
            return 100;
        }
        return seen.blows().stream().filter(struck -> effect(struck).has(moment)).map(Struck::blow)
                .mapToInt(blow -> cuts(blow, node, peer)
                        ? 100
                        : blow.kind() == Blow.Kind.LOSS && List.of(node, peer).contains(blow.node())
                                ? blow.amount()
                                : 0)
                .sum();
    }

    private boolean mayOthersAgree(String without, long moment) {
        var others = others(without);
        // The device may turn a node on again, and a node that boots has a sound cable.
        return shape.isPair() || seen.hasGrown(moment) || seen.blows().stream()
                .noneMatch(struck -> struck.certainly().has(moment)
                        && struck.blow().kind() != Blow.Kind.PULLED_CABLE
                        && cuts(struck.blow(), others.getFirst(), others.getLast()));
    }

    private boolean cuts(Blow blow, String node, String peer) {
        var ends = List.of(node, peer);
        return switch (blow.kind()) {
            case BLACKOUT -> true;
            // A copy has its original's address, and so takes the packets that are meant for it.
            case SILENCE, PULLED_CABLE, DEAF, MUTE, FLAPPING, COPIED -> ends.contains(blow.node());
            case LINK_CUT -> ends.contains(blow.node()) && ends.contains(shape.next(blow.node()));
            default -> false;
        };
    }

    private boolean isDown(String node, long moment) {
        return seen.blowsAt(node).stream()
                .anyMatch(struck -> takesDown(struck.blow()) && effect(struck).has(moment))
                || seen.shots().stream().anyMatch(shot -> shot.node().equals(node)
                        && new Period(shot.at() - Micros.SECOND, back(node, shot.at())).has(moment));
    }

    private static boolean takesDown(Blow blow) {
        return blow.kind().endsDaemon() || blow.kind() == Blow.Kind.DAEMON_STALLED;
    }

    private boolean isRestarting(String node, long moment) {
        return seen.round().chore().restarts(node)
                && new Period(seen.chore().from(), back(node, seen.chore().from())).has(moment);
    }

    /** A fault lasts until its node is back. */
    private Period effect(Struck struck) {
        var possibly = struck.possibly();
        long until = takesDown(struck.blow())
                ? Math.max(possibly.until(), back(struck.blow().node(), possibly.from()))
                : possibly.until() + (struck.blow().kind() == Blow.Kind.PULLED_CABLE ? CARRIER : 0);
        return new Period(possibly.from(), until);
    }

    /** When the last daemon that started on the node after that moment has rejoined. */
    private long back(String node, long since) {
        return seen.daemons().stream().filter(run -> run.node().equals(node) && run.started() > since)
                .mapToLong(run -> run.started() + seen.round().machine().rejoining()).max().orElse(since);
    }

    private List<String> others(String node) {
        return shape.voters().stream().filter(voter -> !voter.equals(node)).toList();
    }
}
