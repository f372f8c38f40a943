package org.quorate.simulation.exhaustive;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.Voter;

/**
 * A small cluster to be searched.
 *
 * @param ppm the drift of each clock, in microseconds per second
 * @param opening the initial state
 * @param quantum the length of one time step, in true time
 * @param grace that of a resource which is paused; empty for one that is stopped when the lease ends
 */
public record Instance(String name, SortedMap<NodeName, Kind> machines, SortedMap<NodeName, Long> ppm,
        Duration quantum, Owned owned, Opening opening, Limits limits, Optional<Duration> grace) {

    /** The role that must have at most one owner. */
    public enum Owned {
        /** A primitive that is started. */
        STARTED,
        /** The promoted role of a clone that runs everywhere. */
        PROMOTED,
        /** Like {@link #PROMOTED}, but the instance stays promoted when its processes are killed. */
        PROMOTED_DEVICE
    }

    /** The initial state of the search. */
    public enum Opening {

        /** All nodes are members, hold leases and have applied the whole log. */
        AT_REST(""),
        /**
         * The first node's daemon was killed while the resource ran. Its incarnation was declared lost, and a
         * start elsewhere was adopted. It has rejoined and is about to probe. No other node has applied any
         * of this yet.
         */
        GIVEN_AWAY(", the daemon there was killed"),
        /** The promoted role is moving: the first node has demoted, and the second is promoting. */
        MOVING(" that is being moved"),
        /**
         * The first node's daemon has announced a restart and exited. Its resource keeps running. Time steps
         * are long enough for the restart window.
         */
        RESTARTING(", the daemon there restarts"),
        /**
         * The first node's daemon has stood still for two time steps. Its guardian has closed and paused the
         * resource, and the daemon has not seen that.
         */
        CLOSED(", the guardian has paused the resource"),
        /** After {@link #CLOSED}, the node was declared lost and has rejoined. The DC has not decided yet. */
        PAUSED_AND_BACK(", a lost node is back with its paused resource"),
        /**
         * The first node is cut off while the resource runs there. A copy of its machine has booted and
         * joined, and is about to probe.
         */
        COPIED(", a copy of the owner's machine has joined");

        private final String words;

        Opening(String words) {
            this.words = words;
        }
    }

    /**
     * The limits that make the search finite.
     *
     * @param times time steps
     * @param losses members declared lost
     * @param restarts daemons that are killed and return with an older state
     * @param late answers that are delayed across a time step
     * @param moves move commands of an operator
     * @param entries log entries
     * @param failures agents that promote but report failure, or fail to demote. In a pair: shots, forced
     *     quorums, losses of power, killed daemons, shutdowns, and entries that only one node stores
     * @param planned announced daemon restarts, during which resources keep running
     */
    public record Limits(int times, int losses, int restarts, int late, int moves, int entries,
            int failures, int planned) {

        /** Limits without agent failures and planned restarts. */
        public Limits(int times, int losses, int restarts, int late, int moves, int entries) {
            this(times, losses, restarts, late, moves, entries, 0, 0);
        }
    }

    private static final long MILLION = 1_000_000;
    private static final SortedMap<NodeName, Kind> THREE = machines("n1", "n2", "n3");
    private static final SortedMap<NodeName, Kind> TWO_AND_ARBITER = machines("n1", "n2", "a1");
    private static final SortedMap<NodeName, Long> STEADY = new TreeMap<>();
    private static final SortedMap<NodeName, Long> DRIFTING = new TreeMap<>(
            Map.of(new NodeName("n1"), -10_000L, new NodeName("n2"), 10_000L, new NodeName("n3"), 10_000L));
    private static final Duration WAIT = Timings.DEFAULT.takeoverWait();
    /** Three steps equal the takeover wait, to the nanosecond. */
    private static final Duration THIRD = WAIT.plusNanos(2).dividedBy(3);
    private static final Duration HALF = WAIT.plusNanos(1).dividedBy(2);
    /** Two steps equal the takeover wait for an owner that has announced a restart. */
    private static final Duration HALF_OF_A_RESTART = WAIT
            .plus(Timings.withDrift(Command.NodeRestarting.WINDOW)).plusNanos(1).dividedBy(2);
    /** Two steps equal L + B in true time. A fast clock has then passed L + B, and a slow one has not. */
    private static final Duration HALF_WITHOUT_MARGIN = Timings.DEFAULT.lease()
            .plus(Timings.DEFAULT.isolationBudget()).dividedBy(2);
    /** Two steps equal the takeover wait on a fast clock. */
    private static final Duration HALF_BY_FAST_CLOCK = WAIT.multipliedBy(100).dividedBy(101).plusNanos(20)
            .dividedBy(2);

    public Instance {
        machines = Collections.unmodifiableSortedMap(new TreeMap<>(machines));
        ppm = Collections.unmodifiableSortedMap(new TreeMap<>(ppm));
    }

    private Instance(String name, SortedMap<NodeName, Kind> machines, SortedMap<NodeName, Long> ppm,
            Duration quantum, Owned owned, Opening opening, Limits limits) {
        this(name, machines, ppm, quantum, owned, opening, limits, Optional.empty());
    }

    /** Has the resource paused. Two time steps together grow by as much as the takeover wait does. */
    public Instance withGrace(Duration length) {
        return new Instance(name + ", a grace of " + length.toMillis() + " ms", machines, ppm,
                quantum.plus(Timings.withDrift(length).dividedBy(2)), owned, opening, limits,
                Optional.of(length));
    }

    public static Instance paused(Opening opening, Limits limits) {
        return new Instance("2 nodes and an arbiter" + opening.words, TWO_AND_ARBITER, STEADY, HALF,
                Owned.STARTED, opening, limits).withGrace(Duration.ZERO);
    }

    public static Instance copied(Limits limits) {
        return new Instance("2 nodes and an arbiter" + Opening.COPIED.words, TWO_AND_ARBITER, STEADY, HALF,
                Owned.STARTED, Opening.COPIED, limits).withGrace(Duration.ofSeconds(5));
    }

    /** Two nodes with a fence device. No time passes, because nothing but liveness may depend on it. */
    public static Instance pair(int failures, int losses, int moves, int entries) {
        return new Instance("a pair", machines("n1", "n2"), STEADY, HALF, Owned.STARTED, Opening.AT_REST,
                new Limits(0, losses, 0, 0, moves, entries, failures, 0), Optional.of(Duration.ZERO));
    }

    public static Instance threeVoters(Limits limits) {
        return new Instance("3 voters", THREE, STEADY, THIRD, Owned.STARTED, Opening.AT_REST, limits);
    }

    /** Three voters with larger time steps, so that the search can allow more other events. */
    public static Instance threeVotersCoarsely(Limits limits) {
        return new Instance("3 voters, coarse time", THREE, STEADY, HALF, Owned.STARTED, Opening.AT_REST,
                limits);
    }

    public static Instance twoAndArbiter(Limits limits) {
        return new Instance("2 nodes and an arbiter", TWO_AND_ARBITER, STEADY, THIRD, Owned.STARTED,
                Opening.AT_REST,
                limits);
    }

    public static Instance twoAndArbiterCoarsely(Limits limits) {
        return new Instance("2 nodes and an arbiter, coarse time", TWO_AND_ARBITER, STEADY, HALF,
                Owned.STARTED,
                Opening.AT_REST, limits);
    }

    public static Instance givenAway(Limits limits) {
        return new Instance("3 voters, the owner's daemon was killed", THREE, STEADY, HALF, Owned.STARTED,
                Opening.GIVEN_AWAY, limits);
    }

    /** The first node's clock is slow and all others are fast, by the maximum allowed drift. */
    public static Instance drifting(Limits limits) {
        return new Instance("3 voters, clocks drift", THREE, DRIFTING, HALF_WITHOUT_MARGIN, Owned.STARTED,
                Opening.AT_REST,
                limits);
    }

    /** Like {@link #drifting}, with the takeover at the earliest allowed time. */
    public static Instance driftingToTheEdge(Limits limits) {
        return new Instance("3 voters, clocks drift, to the edge", THREE, DRIFTING, HALF_BY_FAST_CLOCK,
                Owned.STARTED,
                Opening.AT_REST, limits);
    }

    /** A clone runs on both nodes, and is promoted on one. */
    public static Instance promoted(Owned owned, Opening opening, Limits limits) {
        var what = owned == Owned.PROMOTED_DEVICE ? "a promoted device" : "a promotion";
        return new Instance("2 nodes and an arbiter, " + what + opening.words, TWO_AND_ARBITER, STEADY,
                opening == Opening.RESTARTING ? HALF_OF_A_RESTART : HALF, owned, opening,
                limits);
    }

    private static SortedMap<NodeName, Kind> machines(String... names) {
        var machines = new TreeMap<NodeName, Kind>();
        for (var name : names) {
            machines.put(new NodeName(name), name.startsWith("a") ? Kind.ARBITER : Kind.NODE);
        }
        return machines;
    }

    public Instance with(Limits other) {
        return new Instance(name, machines, ppm, quantum, owned, opening, other, grace);
    }

    boolean isPair() {
        return machines.size() == 2;
    }

    List<Voter> voters() {
        return machines.keySet().stream()
                .map(node -> new Voter(node, kind(node), 1, node + ":1", List.of(node + ":2"))).toList();
    }

    Kind kind(NodeName node) {
        return Objects.requireNonNull(machines.get(node));
    }

    /** A node's clock after this many time steps. */
    long boot(NodeName node, int time) {
        long world = time * quantum.toNanos();
        return MILLION * MILLION * 1000 + world + world / MILLION * ppm.getOrDefault(node, 0L);
    }
}
