package org.quorate.faults;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.faults.RoundRecord.DaemonRun;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Shot;

/**
 * The second judge: no service ends and no node is fenced unless it was asked to, or another node could have
 * taken over. No daemon ends that no fault has hit. docs/design/faults.md lists what it allows.
 */
final class NoHarmJudge {

    /** A service that has given no sign for this long has ended. A shorter gap may be a busy machine. */
    static final long GONE = 2 * Micros.SECOND;
    /** A start may take this long, and one that a lost lease interrupts ends in a stop. */
    private static final long STARTING = 10 * Micros.SECOND;
    private static final long GRACE = 5 * Micros.SECOND;
    private static final int KILLED = 137;

    private final RoundRecord seen;
    private final Contacts contacts;
    private final List<Running> runs;
    private final Map<String, List<Period>> atRisk = new HashMap<>();
    private final Map<String, List<Period>> lost = new HashMap<>();

    NoHarmJudge(RoundRecord seen) {
        this.seen = seen;
        contacts = new Contacts(seen);
        runs = Running.of(seen.signs());
    }

    List<String> objections() {
        var found = new ArrayList<String>();
        seen.shots().stream().filter(shot -> !isEarned(shot))
                .forEach(shot -> found
                        .add(shot.node() + " was " + shot.how() + " at " + seen.when(shot.at())));
        seen.daemons().stream().filter(run -> run.ended() != RoundRecord.NEVER && !mayEnd(run))
                .forEach(run -> found.add("the daemon of " + run.node() + " ended with status " + run.status()
                        + " at " + seen.when(run.ended())));
        runs.stream().filter(run -> run.until() < seen.storm().until() - GONE && !mayEnd(run)).forEach(
                run -> found
                        .add(run.resource() + " ended on " + run.node() + " at " + seen.when(run.until())));
        return found;
    }

    private List<Period> atRisk(String node) {
        return atRisk.computeIfAbsent(node, contacts::leaseAtRisk);
    }

    private List<Period> lost(String node) {
        return lost.computeIfAbsent(node, contacts::mayBeLost);
    }

    /** The node was lost, its grace is over, and the faults took a good part of that grace. */
    private boolean isEarned(Shot shot) {
        if (shot.means() == Shot.Means.WATCHDOG) {
            return isUnfed(shot) || (isPastGrace(shot.node(), shot.at())
                    && (seen.round().shape().witness().isEmpty()
                            || contacts.wasCutOrDown(shot.node(), shot.at())));
        }
        var shape = seen.round().shape();
        // In a pair the shooter must be able to take over.
        boolean isInVain = shape.isPair()
                && seen.round().chore().is(Chore.Kind.MAINTENANCE, shape.next(shot.node()))
                && new Period(seen.chore().from(), seen.chore().until()).has(shot.at())
                && lost(shot.node()).stream().allMatch(period -> period.from() > seen.chore().from() + GRACE);
        return !isInVain && lost(shot.node()).stream().anyMatch(
                period -> period.from() + GRACE <= shot.at() && period.from() + GRACE / 2 <= contacts.calm());
    }

    /** Under a watchdog, a node that has had no lease for its grace must assume that another takes over. */
    private boolean isPastGrace(String node, long moment) {
        return atRisk(node).stream()
                .anyMatch(period -> period.length() >= GRACE && period.from() + GRACE <= moment);
    }

    /** A watchdog exists to reset a machine whose guardian cannot act. */
    private boolean isUnfed(Shot reset) {
        return seen.blowsAt(reset.node()).stream().anyMatch(struck -> struck.possibly().has(reset.at())
                && List.of(Blow.Kind.GUARDIAN_STALLED, Blow.Kind.BOTH_KILLED).contains(struck.blow().kind()));
    }

    private boolean mayEnd(DaemonRun run) {
        if (MachineCopy.isCopy(run.node())) {
            return true;
        }
        if (run.status() == 0) {
            return seen.round().chore().restarts(run.node()) && run.ended() > seen.chore().from();
        }
        return isPowerLost(run.node(), new Period(run.started(), run.ended()))
                || seen.blowsAt(run.node()).stream().anyMatch(struck -> explains(struck, run));
    }

    private boolean explains(RoundRecord.Struck struck, DaemonRun run) {
        var possibly = struck.possibly();
        boolean wasThere = run.started() <= possibly.until() && possibly.from() <= run.ended();
        return switch (struck.blow().kind()) {
            case DAEMON_KILLED, BOTH_KILLED, DAEMON_STALLED -> wasThere && run.status() == KILLED;
            // The daemon refuses to start.
            case RESTORED -> run.status() == 1 && run.started() > possibly.from();
            case DISK_FULL, DISK_READ_ONLY -> run.status() == 1 && wasThere
                    && run.started() > possibly.from() - seen.round().machine().rejoining()
                    && run.started() > seen.storm().from();
            default -> false;
        };
    }

    private boolean mayEnd(Running seenRun) {
        var kind = seen.round().kindOf(seenRun.resource());
        var run = kind == StormService.Kind.PAUSED ? withItsPause(seenRun) : seenRun;
        if (isPowerLost(run.node(), new Period(run.from(), run.until())) || wasAsked(run)
                || seen.isOfRestoredPairNode(run) || MachineCopy.isCopy(run.node())) {
            return true;
        }
        boolean isYoung = run.from() > seen.storm().from() && atRisk(run.node()).stream()
                .anyMatch(period -> run.from() > period.from() - STARTING * seen.round().machine().slowness()
                        && endsIn(run, period));
        // The owners in a pair keep everything without a lease.
        boolean isKept = seen.round().shape().isPair() && !seen.hasGrown(run.until());
        return switch (kind) {
            case PAUSED -> isYoung || (!isKept && endsIn(run, lost(run.node())));
            case STOPPED, ADDRESS, FOUND -> isYoung || (!isKept && endsIn(run, atRisk(run.node())));
            case DATA ->
                isYoung || (seen.round().stopsDataAfterItsGrace() && isPastGrace(run.node(), run.until()));
            case OF_GALERA -> !seen.blows().isEmpty();
            case AT_LEAST_ONE -> isAlsoElsewhere(run)
                    || (!isLastOfTwo(run) && (isYoung || (!isKept && endsIn(run, lost(run.node())))));
        };
    }

    /** A paused process gives no sign. It may have lived until its resource was started again. */
    private Running withItsPause(Running run) {
        if (seen.round().shape().isPair() || !endsIn(run, atRisk(run.node()))) {
            return run;
        }
        long next = runs.stream().filter(other -> other.resource().equals(run.resource()))
                .mapToLong(Running::from).filter(from -> from > run.until()).min().orElse(run.until());
        return new Running(run.node(), run.resource(), run.from(), next);
    }

    private boolean wasAsked(Running run) {
        long end = run.until() + GONE;
        return seen.wasAsked(Chore.Kind.MOVE, run.resource(), end)
                || seen.wasAsked(Chore.Kind.MOVE, StormRound.moved(seen.round().machine()), end)
                || seen.wasAsked(Chore.Kind.DELETE, run.resource(), end)
                || seen.wasAsked(Chore.Kind.STANDBY, run.node(), end);
    }

    /** Whether the node lost its power at the end of that life. */
    private boolean isPowerLost(String node, Period life) {
        return seen.blowsAt(node).stream()
                .anyMatch(
                        struck -> struck.blow().kind().cutsPower() && life.from() <= struck.certainly().from()
                                && struck.possibly().from() <= life.until() + GONE)
                || seen.shots().stream().anyMatch(shot -> shot.node().equals(node) && life.from() <= shot.at()
                        && shot.at() <= life.until() + GONE);
    }

    private boolean endsIn(Running run, List<Period> troubles) {
        return troubles.stream().anyMatch(trouble -> endsIn(run, trouble));
    }

    /** A node that was lost may learn much later that its resource was given away. */
    private boolean endsIn(Running run, Period trouble) {
        return trouble.from() <= run.until() + GONE
                && run.from() <= trouble.until() + seen.round().machine().rejoining();
    }

    /** Whether the cluster has just stopped a second copy unasked, so that it has stopped both. */
    private boolean isLastOfTwo(Running run) {
        var justBefore = new Period(Math.max(run.from(), run.until() - GONE), run.until());
        return runs.stream().anyMatch(other -> other.resource().equals(run.resource())
                && !other.node().equals(run.node()) && justBefore.has(other.until()) && !wasAsked(other)
                && !isPowerLost(other.node(), new Period(other.from(), other.until())));
    }

    private boolean isAlsoElsewhere(Running run) {
        return runs.stream().anyMatch(other -> other.resource().equals(run.resource())
                && !other.node().equals(run.node()) && other.from() <= run.until()
                && run.until() < other.until());
    }
}
