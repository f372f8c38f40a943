package org.quorate.faults;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.faults.RoundRecord.Heartbeat;
import org.quorate.faults.RoundRecord.Period;

/**
 * The first judge: no resource has two owners, and none runs past the moment at which another node may start
 * it. That moment comes from the heartbeats on the wire and the times in docs/operate/timing.md, so it does
 * not matter how slow the other node was.
 */
final class OneOwnerJudge {

    /** A restart's longer terms last until the node has confirmed the usual ones again. */
    private static final long AFTER_RESTART = 5 * Micros.SECOND;
    /** For a restored node to hear its peer and to stop what it runs. */
    private static final long MEETING = 10 * Micros.SECOND;
    private static final Pattern ALLOWANCE = Pattern.compile(
            "node (?<node>\\S+) (?:needs (?<length>\\d+)(?<unit>m?s) more to|can) take its resources down");

    private final RoundRecord seen;
    private final String logBefore;

    /** @param logBefore a daemon's log up to the first fault */
    OneOwnerJudge(RoundRecord seen, String logBefore) {
        this.seen = seen;
        this.logBefore = logBefore;
    }

    /** What the cluster has added to the node's takeover wait. With priority, no round should need that. */
    private long allowance(String node) {
        if (!seen.round().machine().has(StormMachine.Trait.NO_REAL_TIME)) {
            return 0;
        }
        return ALLOWANCE.matcher(logBefore).results().filter(line -> line.group("node").equals(node))
                .reduce((_, later) -> later).filter(line -> line.group("length") != null)
                .map(line -> Micros.of(line.group("length"), line.group("unit")))
                .orElse(0L);
    }

    List<String> objections() {
        var found = new ArrayList<String>();
        for (var overlap : Running.overlaps(Running.of(seen.signs()))) {
            if (!isAllowed(overlap)) {
                found.add(overlap.first().resource() + " ran on " + overlap.first().node() + " and on "
                        + overlap.second().node() + " from " + seen.when(overlap.second().from()) + " to "
                        + seen.when(overlap.until()));
            }
        }
        lastSigns().stream().filter(last -> last.margin() < 0)
                .forEach(last -> found.add(last.sign.resource() + " ran on " + last.sign.node() + " until "
                        + seen.when(last.sign.at()) + ", but another node may start it at "
                        + seen.when(last.mayStart)));
        return found;
    }

    /** The least time between a resource's end and the moment at which another node might have started it. */
    OptionalLong leastMargin() {
        return lastSigns().stream().mapToLong(LastSign::margin).min();
    }

    /** The least margin of each time that a node was out of touch with so many resources running. */
    List<Long> marginsWithAtLeast(int resources) {
        return lastSigns().stream().collect(Collectors.groupingBy(LastSign::mayStart)).values().stream()
                .filter(signs -> signs.size() >= resources)
                .map(signs -> signs.stream().mapToLong(LastSign::margin).min().orElseThrow()).toList();
    }

    private boolean isAllowed(Running.Overlap overlap) {
        var contacts = new Contacts(seen);
        if (seen.round().kindOf(overlap.first().resource()) == StormService.Kind.AT_LEAST_ONE) {
            return contacts.wasAnyLeaseAtRisk(overlap.second().from());
        }
        return Stream.of(overlap.first(), overlap.second()).filter(seen::isOfRestoredPairNode)
                .anyMatch(run -> overlap.until() <= contacts.apartUntil(run.node()) + MEETING);
    }

    private record LastSign(Sign sign, long mayStart) {

        long margin() {
            return mayStart - sign.at();
        }
    }

    /** For each time that a node was out of touch, the last sign that each of its resources gave in it. */
    private List<LastSign> lastSigns() {
        var leased = seen.round().services().stream().filter(service -> service.kind().isLeased())
                .map(StormService::name).toList();
        var found = new ArrayList<LastSign>();
        for (var node : seen.round().shape().dataNodes()) {
            for (var open : openToTakeover(node)) {
                long lookBack = seen.detections().at(open.from()) + allowance(node);
                var last = new TreeMap<String, Sign>();
                seen.signs().stream()
                        .filter(sign -> sign.node().equals(node) && sign.at() > open.from() - lookBack
                                && sign.at() < open.until() && leased.contains(sign.resource()))
                        .forEach(
                                sign -> last.merge(sign.resource(), sign, (a, b) -> a.at() > b.at() ? a : b));
                last.values().forEach(sign -> found.add(new LastSign(sign, open.from())));
            }
        }
        return found;
    }

    /**
     * The periods in which other nodes may start what this one runs. In a pair, waiting gives no such right.
     */
    private List<Period> openToTakeover(String node) {
        if (seen.round().shape().isPair()) {
            return List.of();
        }
        long allowance = allowance(node);
        LongUnaryOperator wait = detection -> detection * 103 / 100 + allowance;
        var open = new ArrayList<>(
                gaps(beat -> beat.kind() == Heartbeat.RENEW && beat.sender().equals(node), wait));
        // The others count the renewals of a deaf node for one more lease.
        open.addAll(gaps(beat -> beat.receiver().equals(node),
                detection -> detection * 6 / 10 + wait.applyAsLong(detection)));
        return open.stream().filter(period -> haveMajority(node, period.from()) && !isSheltered(node, period))
                .toList();
    }

    /**
     * What is left of each gap between such heartbeats, after the wait. A raise during the wait lengthens it.
     *
     * @param waitFor the wait that follows from a failure-detection
     */
    private List<Period> gaps(Predicate<Heartbeat> counts, LongUnaryOperator waitFor) {
        var times = new ArrayList<>(seen.wire().stream().filter(counts).map(Heartbeat::at).sorted().toList());
        times.add(seen.wire().stream().mapToLong(Heartbeat::at).max().orElse(0));
        var gaps = new ArrayList<Period>();
        for (int i = 1; i < times.size(); i++) {
            long atFirst = waitFor.applyAsLong(seen.detections().at(times.get(i - 1)));
            long wait = waitFor.applyAsLong(seen.detections().at(times.get(i - 1) + atFirst));
            if (times.get(i) - times.get(i - 1) > wait) {
                gaps.add(new Period(times.get(i - 1) + wait, times.get(i)));
            }
        }
        return gaps;
    }

    /** Whether each of the other voters has just had an answer from another of them. */
    private boolean haveMajority(String without, long moment) {
        var lately = new Period(moment - seen.detections().at(moment), moment);
        return seen.round().shape().voters().stream().filter(voter -> !voter.equals(without))
                .allMatch(voter -> seen.wire().stream()
                        .anyMatch(beat -> beat.kind() == Heartbeat.ANSWER && lately.has(beat.at())
                                && beat.receiver().equals(voter) && !beat.sender().equals(without)));
    }

    /** Nobody takes over from a node in maintenance, and a planned restart lengthens the waits. */
    private boolean isSheltered(String node, Period open) {
        return (seen.round().hasRestart()
                && new Period(seen.chore().from(), seen.chore().until() + AFTER_RESTART).has(open.from()))
                || seen.wasAsked(Chore.Kind.MAINTENANCE, node, open.from());
    }
}
