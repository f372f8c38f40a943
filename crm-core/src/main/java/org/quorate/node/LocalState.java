package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.HeldResources;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.ClusterState;
import org.quorate.state.Frozen;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.PossibleOwner;
import org.quorate.state.work.ActionId;

/**
 * The state that the node controller keeps between events.
 *
 * @param self the identity of this daemon process
 * @param phase its membership phase
 * @param cluster the newest applied state
 * @param clocks the lease, and what is timed by it
 * @param actions the actions that this incarnation has begun
 * @param monitors the recurring monitors that run here, by ticket
 * @param outbox commands for the log
 * @param counters the last numbers used
 */
public record LocalState(Self self, Phase phase, ClusterState cluster, Clocks clocks, LocalActions actions,
        SortedMap<Long, RunningMonitor> monitors, Outbox outbox, Counters counters) {

    public LocalState {
        monitors = Frozen.shared(monitors);
    }

    public static LocalState initial(Self self) {
        return new LocalState(self, new Phase.Joining(Incarnation.NONE, 0), ClusterState.EMPTY,
                new Clocks(LeaseClock.NONE, NodeHolds.NONE, GraceTimers.NONE, 0, Optional.empty(),
                        Leaving.Begun.NEVER),
                LocalActions.NONE,
                new TreeMap<>(), Outbox.EMPTY, new Counters(0, 0));
    }

    /**
     * The identity of this daemon.
     *
     * @param life identifies this daemon process
     * @param inheritance what an earlier daemon left, until it has become holds
     */
    public record Self(NodeName name, String life, NodeStatus.Traits traits, Inheritance inheritance,
            Pausing pausing) {}

    /** Whether this machine can freeze processes. Without that, resources are stopped instead. */
    public enum Pausing {
        POSSIBLE, IMPOSSIBLE
    }

    /**
     * The lease of the incarnation {@code mine}. Without a lease the times are {@link Long#MIN_VALUE}.
     *
     * @param asOfBootNanos when this node requested it
     * @param saidBootNanos its end according to the timings of the membership layer
     * @param untilBootNanos the end that this controller uses
     */
    public record LeaseClock(Incarnation mine, long asOfBootNanos, long saidBootNanos, long untilBootNanos) {

        public static final LeaseClock NONE = new LeaseClock(Incarnation.NONE, Long.MIN_VALUE,
                Long.MIN_VALUE);

        LeaseClock(Incarnation mine, long asOfBootNanos, long untilBootNanos) {
            this(mine, asOfBootNanos, untilBootNanos, untilBootNanos);
        }

        /** Ends the lease at that time, unless it ended earlier. */
        LeaseClock endedAt(long bootNanos) {
            return new LeaseClock(mine, asOfBootNanos, Math.min(saidBootNanos, bootNanos),
                    Math.min(untilBootNanos, bootNanos));
        }

        /**
         * Limits the lease to this length, because a takeover waits for the length in the log. The lease can
         * also grow again, if the membership layer learned of a longer one first.
         */
        LeaseClock under(Duration lease) {
            return asOfBootNanos == Long.MIN_VALUE
                    ? this
                    : new LeaseClock(mine, asOfBootNanos, saidBootNanos,
                            Math.min(saidBootNanos, asOfBootNanos + lease.toNanos()));
        }
    }

    /**
     * The membership phase of a node. The legal changes are:
     * <ul>
     * <li>Joining to In;
     * <li>In to Joining: the node was declared lost, or has released a resource by itself;
     * <li>In to Gone (clean shutdown) or Away (planned restart);
     * <li>In or Joining to Isolating, and then Gone: it shuts down without the cluster.
     * </ul>
     */
    public sealed interface Phase {

        /**
         * The node asks to join, not before {@code notBefore}.
         *
         * @param tried the incarnation of its last attempt
         * @param since when its last incarnation ended
         */
        record Joining(Incarnation tried, long notBefore, Intent intent, long since) implements Phase {

            /** A daemon that has just started. */
            public Joining(Incarnation tried, long notBefore) {
                this(tried, notBefore, Intent.STAY, Long.MIN_VALUE);
            }

            Joining again(Incarnation next, long later) {
                return new Joining(next, later, intent, since);
            }
        }

        record In(Incarnation mine, Intent intent) implements Phase {}

        /** The node stops its resources without the cluster, and then exits. */
        record Isolating() implements Phase {}

        record Gone() implements Phase {}

        /**
         * The daemon exits while its resources keep running. The guardian has the deadline that is in the
         * log.
         */
        record Away() implements Phase {}
    }

    /** Whether the node wants to stay. */
    public enum Intent {
        STAY, LEAVE,
        /** End the daemon, and leave the resources running for the next one. */
        RESTART
    }

    /** A takeover question and the possible owners it asks about; an answer counts for these alone. */
    public record Asked(long question, List<PossibleOwner> owners) {

        public Asked {
            owners = List.copyOf(owners);
        }
    }

    /**
     * A recurring monitor that runs here.
     *
     * @param action the action that began it; its first result is the result of the action
     * @param sent how many changes were submitted to the log
     * @param waiting the unsent changes in order, at most {@link #MOST_WAITING}. They are sent one at a time,
     *     after the log has the first result
     */
    public record RunningMonitor(ResourceId resource, String key, ActionId action, long sent,
            List<OpRecord> waiting) {

        /** When the queue is full, a new change replaces the last one, so the current result is kept. */
        static final int MOST_WAITING = 10;

        public RunningMonitor {
            waiting = List.copyOf(waiting);
        }

        RunningMonitor changed(OpRecord result) {
            var longer = new ArrayList<>(waiting.subList(0, Math.min(waiting.size(), MOST_WAITING - 1)));
            longer.add(result);
            return new RunningMonitor(resource, key, action, sent, longer);
        }

        RunningMonitor sentFirst() {
            return new RunningMonitor(resource, key, action, sent + 1, waiting.subList(1, waiting.size()));
        }
    }

    /**
     * What counts time on this node.
     *
     * @param lease the last known lease
     * @param holds what may run here, with its deadlines
     * @param graces the timers of the nodes that are away
     * @param joinedAt when it last joined, if it may have served without a majority; see {@link
     *     PartitionMerge}
     * @param stopgap present while the node serves without a majority
     * @param leaving when the node asked to leave
     */
    public record Clocks(LeaseClock lease, NodeHolds holds, GraceTimers graces, long joinedAt,
            Optional<Stopgap> stopgap, Leaving.Begun leaving) {}

    public Optional<Stopgap> stopgap() {
        return clocks.stopgap();
    }

    public LeaseClock lease() {
        return clocks.lease();
    }

    public NodeHolds holds() {
        return clocks.holds();
    }

    public GraceTimers graces() {
        return clocks.graces();
    }

    /** The last submission number and ticket used. */
    public record Counters(long submit, long ticket) {}

    /** The incarnation under which this node is a member; NONE if it is not a member. */
    public Incarnation mine() {
        return phase instanceof Phase.In(var mine, _) ? mine : Incarnation.NONE;
    }

    /** Whether the daemon was asked to end, whatever the log knows of that. */
    public boolean isLeaving() {
        return switch (phase) {
            case Phase.Joining joining -> joining.intent() == Intent.LEAVE;
            case Phase.In in -> in.intent() == Intent.LEAVE;
            case Phase.Isolating _,Phase.Gone _,Phase.Away _ -> true;
        };
    }

    boolean holdsLease(Now now) {
        return lease().mine().equals(mine()) && now.bootNanos() < lease().untilBootNanos();
    }

    HeldResources holdings() {
        return new HeldResources(cluster, self.name(), mine(), actions.started().keySet());
    }

    LocalState withoutInheritance() {
        return new LocalState(
                new Self(self.name(), self.life(), self.traits(), Inheritance.NOTHING, self.pausing()),
                phase, cluster, clocks, actions, monitors, outbox, counters);
    }

    LocalState withHolds(NodeHolds changed) {
        return with(new Clocks(lease(), changed, graces(), clocks.joinedAt(), stopgap(), clocks.leaving()));
    }

    LocalState withGraces(GraceTimers changed) {
        return with(new Clocks(lease(), holds(), changed, clocks.joinedAt(), stopgap(), clocks.leaving()));
    }

    LocalState withLease(LeaseClock changed) {
        return with(new Clocks(changed, holds(), graces(), clocks.joinedAt(), stopgap(), clocks.leaving()));
    }

    LocalState withJoinAt(long bootNanos) {
        return with(new Clocks(lease(), holds(), graces(), bootNanos, stopgap(), clocks.leaving()));
    }

    LocalState withStopgap(Optional<Stopgap> changed) {
        return with(new Clocks(lease(), holds(), graces(), clocks.joinedAt(), changed, clocks.leaving()));
    }

    LocalState withLeaving(Leaving.Begun changed) {
        return with(new Clocks(lease(), holds(), graces(), clocks.joinedAt(), stopgap(), changed));
    }

    LocalState withPhase(Phase changed) {
        return new LocalState(self, changed, cluster, clocks, actions, monitors, outbox, counters);
    }

    LocalState withCluster(ClusterState changed) {
        return new LocalState(self, phase, changed, clocks, actions, monitors, outbox, counters);
    }

    private LocalState with(Clocks changed) {
        return new LocalState(self, phase, cluster, changed, actions, monitors, outbox, counters);
    }

    LocalState withActions(LocalActions changed) {
        return new LocalState(self, phase, cluster, clocks, changed, monitors, outbox, counters);
    }

    LocalState withMonitors(SortedMap<Long, RunningMonitor> changed) {
        return new LocalState(self, phase, cluster, clocks, actions, changed, outbox, counters);
    }

    LocalState withOutbox(Outbox changed) {
        return new LocalState(self, phase, cluster, clocks, actions, monitors, changed, counters);
    }

    LocalState withCounters(Counters changed) {
        return new LocalState(self, phase, cluster, clocks, actions, monitors, outbox, changed);
    }
}
