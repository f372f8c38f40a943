package org.quorate.membership;

import java.time.Duration;

/**
 * The cluster-wide timings of membership. All derive from D, the option {@code failure-detection}:
 *
 * <pre>
 * time                        formula         default  meaning
 * --------------------------  --------------  -------  --------------------------------------------------
 * D  failure detection        D               500 ms   a node that a majority does not hear is lost
 * L  lease                    0.6 D           300 ms   three heartbeat periods
 *    heartbeat period         D / 5           100 ms   five missed heartbeats make D
 *    repeated renewal         period / 4      25 ms    until a majority answers; never more than 25 ms
 *    leader's silence         D - period      400 ms   the election is then over when D has passed
 *    tolerated stall          L - period      200 ms   a thread that is later loses the lease
 * B  isolation budget         0.4 D           200 ms   L + B = D, so detection and takeover wait overlap
 *    stopping                 0.6 B           120 ms   agents may stop resources; then they are killed
 *    guarding                 B - killing     180 ms   then the guardian kills
 *    killing                  0.1 B or 20 ms  20 ms    the larger one; time to scan all processes
 *    takeover wait            1.03 (L + B)    515 ms   two clocks drift apart by at most 3 %
 * </pre>
 *
 * <p>D is at least {@link #SHORTEST}; a smaller value would leave no time between stopping and killing.
 * Heartbeats never wait for a disk.
 *
 * <p>A change of D takes effect on each node when that node applies it. Raft's own timeouts do not depend on
 * D, because Ratis cannot change them while it runs.
 *
 * @param failureDetection D: a node is lost if a majority does not hear it for this long; in [200 ms, 60 s]
 * @param lease L: how long a node may keep its resources, counted from its request; in [0.4 D, D]
 * @param isolationBudget B: how long a node may take to isolate its resources after its lease has ended; in
 *     [0 s, 10 min]
 */
public record Timings(Duration failureDetection, Duration lease, Duration isolationBudget) {

    public static final Duration SHORTEST = Duration.ofMillis(200);
    public static final Duration LONGEST = Duration.ofSeconds(60);

    private static final Duration LONGEST_BUDGET = Duration.ofMinutes(10);
    private static final Duration LATEST_RENEW_AGAIN = Duration.ofMillis(25);
    private static final Duration STEP = Duration.ofMillis(500);
    private static final Duration LEAST_KILLING = Duration.ofMillis(20);

    /** The bounds of Raft's random election timeout. It is a fallback: heartbeats start elections sooner. */
    public static final Duration RAFT_ELECTION = Duration.ofSeconds(2);
    public static final Duration RAFT_ELECTION_AT_MOST = Duration.ofSeconds(3);
    /** How long a voter without a leader does not stand after it has voted for another. */
    public static final Duration RIVAL_ELECTION = Duration.ofSeconds(1);

    /**
     * The shortest failure detection that kept a cluster stable on a busy machine without real-time priority
     * for heartbeats. See docs/reference/method.md.
     */
    public static final Duration CALM_WITHOUT_PRIORITY = Duration.ofSeconds(2);

    private static final long NANOS = 1_000_000_000;

    public static final Timings DEFAULT = from(Duration.ofMillis(500));

    public Timings {
        requireWithin("failure detection", failureDetection, SHORTEST, LONGEST);
        requireWithin("lease", lease, part(failureDetection, 2, 5), failureDetection);
        requireWithin("isolation budget", isolationBudget, Duration.ZERO, LONGEST_BUDGET);
    }

    private static void requireWithin(String what, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(what + " of " + value.toMillis() + " ms is not in ["
                    + least.toMillis() + " ms, " + most.toMillis() + " ms]");
        }
    }

    /** Derives L = 0.6 D and B = 0.4 D. L + B does not exceed D, so a resource is back after D. */
    public static Timings from(Duration failureDetection) {
        return new Timings(failureDetection, part(failureDetection, 3, 5), part(failureDetection, 2, 5));
    }

    /** The failure detection whose lease outlasts twice this delay, so that a slightly worse one fits too. */
    public static Duration outlasting(Duration delay) {
        return roundedUp(part(delay.multipliedBy(2), 5, 2));
    }

    /** The next multiple of 500 ms, and at least that. */
    public static Duration roundedUp(Duration failureDetection) {
        return STEP.multipliedBy(Math.max(1, Math.ceilDiv(failureDetection.toNanos(), STEP.toNanos())));
    }

    /** The interval at which every node asks every voter for its lease. */
    public Duration heartbeatPeriod() {
        return part(failureDetection, 1, 5);
    }

    /** How late a renewal may be answered before the lease ends. */
    public Duration toleratedDelay() {
        return lease.minus(heartbeatPeriod());
    }

    /**
     * How long a node waits for a majority's answers before it asks again. It does not grow beyond the
     * default's, so that a longer lease has room for more tries.
     */
    public Duration renewAgain() {
        var quarter = part(heartbeatPeriod(), 1, 4);
        return quarter.compareTo(LATEST_RENEW_AGAIN) < 0 ? quarter : LATEST_RENEW_AGAIN;
    }

    /**
     * How long a majority must miss the leader before another voter stands. Such a leader has lost its lease
     * and accepts no entries. It is still declared lost only after D.
     */
    public Duration leaderSilence() {
        return part(failureDetection, 4, 5);
    }

    /** The minimum age of the last "member" answer to a lost owner: L + B, plus 3 % for clock drift. */
    public Duration takeoverWait() {
        return withDrift(lease.plus(isolationBudget));
    }

    /** Adds 3 %, so that the wait has also passed on another node's clock. */
    public static Duration withDrift(Duration wait) {
        return part(wait, 103, 100);
    }

    /** An exact fraction, truncated to nanoseconds. Uses only longs, because every heartbeat calls it. */
    private static Duration part(Duration whole, long times, long by) {
        long seconds = Math.multiplyExact(whole.getSeconds(), times);
        long rest = seconds % by * NANOS + whole.getNano() * times;
        return Duration.ofSeconds(seconds / by, rest / by);
    }

    /** The time from the end of the lease until unfinished stop operations are killed. */
    public Duration stopping() {
        return part(isolationBudget, 3, 5);
    }

    /** The time from the end of the lease until the guardian kills. The rest of the budget is for killing. */
    public Duration guarding() {
        var tenth = part(isolationBudget, 1, 10);
        var killing = tenth.compareTo(LEAST_KILLING) < 0 ? LEAST_KILLING : tenth;
        return isolationBudget.minus(killing);
    }

    /**
     * Whether a watchdog with this reset time fits: it must reset the machine within the budget, and each
     * lease extension must reach it in time.
     */
    public boolean suitsReset(Duration takes) {
        return guarding().compareTo(takes) >= 0;
    }

    /** The shortest failure detection that suits a watchdog with this reset time, in steps of 100 ms. */
    public static Duration leastFor(Duration resetTakes) {
        var least = SHORTEST;
        while (!from(least).suitsReset(resetTakes) && least.compareTo(LONGEST) < 0) {
            least = least.plusMillis(100);
        }
        return least;
    }
}
