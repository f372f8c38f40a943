package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.ActionId;
import org.quorate.state.ClusterState;
import org.quorate.state.Frozen;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.Owner;

/**
 * What a node's hands remember between events.
 *
 * @param self who this is, for the whole life of the daemon
 * @param phase where it stands in the cluster
 * @param cluster the newest applied state
 * @param lease the lease as last heard
 * @param actions the actions this incarnation has begun
 * @param monitors the recurring monitors that run here, by ticket
 * @param outbox commands for the log
 * @param counters the last numbers used
 */
public record LocalState(Self self, Phase phase, ClusterState cluster, LeaseClock lease, Actions actions,
        SortedMap<Long, RunningMonitor> monitors, Outbox outbox, Counters counters) {

    public LocalState {
        monitors = Frozen.of(monitors);
    }

    public static LocalState initial(Self self) {
        return new LocalState(self, new Phase.Joining(Incarnation.NONE, 0), ClusterState.EMPTY,
                LeaseClock.NONE,
                Actions.NONE, new TreeMap<>(), Outbox.EMPTY, new Counters(0, 0));
    }

    /**
     * Who this is. The life names this run of the daemon.
     *
     * @param guardedUntil the deadline that an earlier life left to the guardian; {@link Long#MIN_VALUE}
     *        where it left none, or one that this life is not to touch
     */
    public record Self(NodeName name, String life, NodeStatus.Traits traits, Leftover leftover,
            long guardedUntil) {

        public Self(NodeName name, String life, NodeStatus.Traits traits, Leftover leftover) {
            this(name, life, traits, leftover, Long.MIN_VALUE);
        }
    }

    /** Whether an earlier life left resources under a guardian that still counts down. */
    public enum Leftover {
        NOTHING, GUARDED_RESOURCES
    }

    /**
     * Until when the lease of {@code mine} is held; {@link Long#MIN_VALUE}: not held.
     *
     * @param asOfBootNanos when this node had asked for it; {@link Long#MIN_VALUE} for no lease
     * @param saidBootNanos until when membership has it, by the times that it knows
     * @param untilBootNanos until when it counts here
     */
    public record LeaseClock(Incarnation mine, long asOfBootNanos, long saidBootNanos, long untilBootNanos) {

        public static final LeaseClock NONE = new LeaseClock(Incarnation.NONE, Long.MIN_VALUE,
                Long.MIN_VALUE);

        LeaseClock(Incarnation mine, long asOfBootNanos, long untilBootNanos) {
            this(mine, asOfBootNanos, untilBootNanos, untilBootNanos);
        }

        /** It ends at that time, unless it had ended before. */
        LeaseClock endedAt(long bootNanos) {
            return new LeaseClock(mine, asOfBootNanos, Math.min(saidBootNanos, bootNanos),
                    Math.min(untilBootNanos, bootNanos));
        }

        /**
         * No longer than a lease of this length: who takes over waits by what the log says. Longer than
         * before, if the log says more by now: membership may have known that first.
         */
        LeaseClock under(Duration lease) {
            return asOfBootNanos == Long.MIN_VALUE
                    ? this
                    : new LeaseClock(mine, asOfBootNanos, saidBootNanos,
                            Math.min(saidBootNanos, asOfBootNanos + lease.toNanos()));
        }
    }

    /**
     * Where a node stands. Legal changes: Joining to In; In to Isolating (lease ended, or declared lost) to
     * Joining with a new incarnation; In to Gone (left in good order) or Away (restarting), Joining and
     * Isolating to Gone (asked to leave).
     */
    public sealed interface Phase {

        /**
         * Asks to become a member, first at {@code notBefore}; {@code tried} is the incarnation it asked for
         * last.
         */
        record Joining(Incarnation tried, long notBefore) implements Phase {}

        record In(Incarnation mine, Intent intent) implements Phase {}

        /**
         * Makes its resources harmless; {@code left} are not yet. When all are, {@code leftover} tells
         * whether an earlier life may have left more.
         */
        record Isolating(Incarnation was, SortedSet<ResourceId> left, Intent intent, Leftover leftover)
                implements
                    Phase {

            public Isolating {
                left = Collections.unmodifiableSortedSet(new TreeSet<>(left));
            }
        }

        record Gone() implements Phase {}

        /** The daemon ends while everything runs on; the guardian has the deadline that the log knows. */
        record Away() implements Phase {}
    }

    /** Whether the node wants to stay. */
    public enum Intent {
        STAY, LEAVE,
        /** End the daemon, and leave everything running for the next life. */
        RESTART
    }

    /**
     * The actions of this incarnation.
     *
     * @param begun started here and not ended
     * @param succeeded ended well here, not yet seen as ended in the log
     * @param failed ended badly here, not yet seen as ended in the log
     * @param questions open takeover questions by the action that waits for them
     * @param cleared answered takeover questions, likewise
     * @param digests of the definitions that begun actions run with, where that is recorded
     * @param started what runs or may run here for all this node knows by itself, each with the
     *        parameters it was
     *        last started, or found running, with; until the log knows that it stopped
     */
    public record Actions(Set<ActionId> begun, Set<ActionId> succeeded, Set<ActionId> failed,
            SortedMap<ActionId, Asked> questions, SortedMap<ActionId, Asked> cleared,
            SortedMap<ActionId, String> digests,
            SortedMap<ResourceId, SortedMap<String, String>> started) {

        public static final Actions NONE = new Actions(Set.of(), Set.of(), Set.of(), new TreeMap<>(),
                new TreeMap<>(), new TreeMap<>(), new TreeMap<>());

        public Actions {
            begun = Frozen.of(begun);
            succeeded = Frozen.of(succeeded);
            failed = Frozen.of(failed);
            questions = Frozen.of(questions);
            cleared = Frozen.of(cleared);
            digests = Frozen.of(digests);
            started = Frozen.of(started);
        }

        boolean hasSeen(ActionId id) {
            return begun.contains(id) || succeeded.contains(id) || failed.contains(id);
        }

        /** Whether one runs here, or has ended and the log has not taken note. */
        boolean isAnyOnItsWay() {
            return !begun.isEmpty() || !succeeded.isEmpty() || !failed.isEmpty();
        }

        Actions begin(ActionId id, String digest) {
            return new Actions(with(begun, id), succeeded, failed, questions, withoutKey(cleared, id),
                    digest.isEmpty() ? digests : withKey(digests, id, digest), started);
        }

        Actions end(ActionId id, boolean well) {
            return new Actions(without(begun, id), well ? with(succeeded, id) : succeeded,
                    well ? failed : with(failed, id), questions, cleared, withoutKey(digests, id), started);
        }

        Actions ask(ActionId id, Asked question) {
            return new Actions(begun, succeeded, failed, withKey(questions, id, question),
                    withoutKey(cleared, id), digests, started);
        }

        Actions clear(ActionId id) {
            var question = questions.get(id);
            return question == null
                    ? this
                    : new Actions(begun, succeeded, failed, withoutKey(questions, id),
                            withKey(cleared, id, question), digests, started);
        }

        /** As if it had never been begun: it is begun again when the time has come. */
        Actions forget(ActionId id) {
            return new Actions(without(begun, id), succeeded, failed, questions, cleared,
                    withoutKey(digests, id), started);
        }

        Actions withdraw(ActionId id) {
            return new Actions(begun, succeeded, failed, withoutKey(questions, id), withoutKey(cleared, id),
                    digests, started);
        }

        Actions startedWith(ResourceId resource, SortedMap<String, String> parameters) {
            var changed = new TreeMap<>(started);
            changed.put(resource, parameters);
            return new Actions(begun, succeeded, failed, questions, cleared, digests, changed);
        }

        Actions withoutStarted(Set<ResourceId> stopped) {
            if (stopped.isEmpty()) {
                return this;
            }
            var changed = new TreeMap<>(started);
            changed.keySet().removeAll(stopped);
            return new Actions(begun, succeeded, failed, questions, cleared, digests, changed);
        }

        /** Without the results that the log has taken note of, or that no longer matter. */
        Actions keeping(Predicate<ActionId> open) {
            return new Actions(begun, only(succeeded, open), only(failed, open), questions, cleared, digests,
                    started);
        }

        private static Set<ActionId> only(Set<ActionId> ids, Predicate<ActionId> which) {
            if (ids.stream().allMatch(which)) {
                return ids;
            }
            var fewer = new TreeSet<>(ids);
            fewer.removeIf(which.negate());
            return fewer;
        }

        private static Set<ActionId> with(Set<ActionId> ids, ActionId id) {
            var changed = new TreeSet<>(ids);
            changed.add(id);
            return changed;
        }

        private static Set<ActionId> without(Set<ActionId> ids, ActionId id) {
            var changed = new TreeSet<>(ids);
            changed.remove(id);
            return changed;
        }

        private static <V> SortedMap<ActionId, V> withoutKey(SortedMap<ActionId, V> map, ActionId id) {
            var changed = new TreeMap<>(map);
            changed.remove(id);
            return changed;
        }

        private static <V> SortedMap<ActionId, V> withKey(SortedMap<ActionId, V> map, ActionId id, V value) {
            var changed = new TreeMap<>(map);
            changed.put(id, value);
            return changed;
        }
    }

    /** A takeover question and the possible owners it asks about; an answer counts for these alone. */
    public record Asked(long question, List<Owner> owners) {

        public Asked {
            owners = List.copyOf(owners);
        }
    }

    /**
     * A recurring monitor that runs here.
     *
     * @param action the action that began it; its first result is the result of the action
     * @param sent how many changes were offered to the log
     * @param waiting changes still to be offered, in order, at most {@link #MOST_WAITING}; one at a time, and
     *        none before the log has the first result
     */
    public record RunningMonitor(ResourceId resource, String key, ActionId action, long sent,
            List<OpRecord> waiting) {

        /** Of more changes than these only the newest is kept: the one that stands. */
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

    /** The last numbers given out. */
    public record Counters(long submit, long ticket) {}

    /** The incarnation under which this node is a member; NONE outside. */
    public Incarnation mine() {
        return phase instanceof Phase.In(var mine, _) ? mine : Incarnation.NONE;
    }

    LocalState withSurveyed() {
        return new LocalState(new Self(self.name(), self.life(), self.traits(), Leftover.NOTHING), phase,
                cluster,
                lease, actions, monitors, outbox, counters);
    }

    LocalState withPhase(Phase changed) {
        return new LocalState(self, changed, cluster, lease, actions, monitors, outbox, counters);
    }

    LocalState withCluster(ClusterState changed) {
        return new LocalState(self, phase, changed, lease, actions, monitors, outbox, counters);
    }

    LocalState withLease(LeaseClock changed) {
        return new LocalState(self, phase, cluster, changed, actions, monitors, outbox, counters);
    }

    LocalState withActions(Actions changed) {
        return new LocalState(self, phase, cluster, lease, changed, monitors, outbox, counters);
    }

    LocalState withMonitors(SortedMap<Long, RunningMonitor> changed) {
        return new LocalState(self, phase, cluster, lease, actions, changed, outbox, counters);
    }

    LocalState withOutbox(Outbox changed) {
        return new LocalState(self, phase, cluster, lease, actions, monitors, changed, counters);
    }

    LocalState withCounters(Counters changed) {
        return new LocalState(self, phase, cluster, lease, actions, monitors, outbox, changed);
    }
}
