package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.Hiccups;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.model.text.Durations;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.ownership.FoundDetection;
import org.quorate.state.ownership.Owners;

/**
 * What a daemon has seen of its own delays, and what it therefore tells the log about the
 * {@link FoundDetection}. Times are boottime nanoseconds. A restart forgets all of it.
 *
 * @param newest the last stall of the heartbeats
 * @param lapses the last two stalls that have ended a lease, oldest first
 * @param calmUnder the failure detection under which the calm is measured
 * @param calmSince since when every delay would have fitted the next lower one
 */
public record Delays(Optional<Stall> newest, List<Stall> lapses, Duration calmUnder, long calmSince) {

    /** One lapse can be an accident. Two within this time are the way that this machine is. */
    static final Duration REPEATED_WITHIN = Duration.ofHours(1);
    /** A week has seen the nightly and the weekly jobs. */
    static final Duration CALM_FOR = Duration.ofDays(7);
    /** How long a DC puts off losses for its own raise. It needs one commit. */
    static final Duration RAISE_FIRST = Duration.ofSeconds(10);

    /** A time in which a thread that the lease needs did not run. */
    public record Stall(Duration length, long endedAt) {

        boolean hasEndedWithin(Duration time, long now) {
            return now - endedAt <= time.toNanos();
        }
    }

    public Delays {
        lapses = List.copyOf(lapses);
    }

    public static Delays startedAt(long now) {
        return new Delays(Optional.empty(), List.of(), Duration.ZERO, now);
    }

    /** A lease that ends without a stall, as after a pulled cable or in a drill, changes nothing. */
    public Delays after(MembershipEvent event, ClusterState state, long now) {
        return switch (event) {
            case MembershipEvent.StoodStill(var length, var isWithoutLastingDc) -> {
                var stall = new Stall(length, now);
                var noted = new Delays(Optional.of(stall), lapses, calmUnder, now);
                // Without a DC that lasts, a node may never get a lease that could lapse.
                yield isWithoutLastingDc ? noted.lapsed(stall) : noted;
            }
            case MembershipEvent.LeaseEnded _ -> newest
                    .filter(stall -> stall.hasEndedWithin(timings(state).lease(), now)).map(this::lapsed)
                    .orElse(this);
            default -> this;
        };
    }

    /** The stall has ended the lease. One of the whole process, which two threads report, counts once. */
    public Delays lapsed(Stall stall) {
        if (stall.length().compareTo(Hiccups.LONGEST) > 0 || (!lapses.isEmpty()
                && stall.endedAt() - stall.length().toNanos() < lapses.getLast().endedAt())) {
            return this;
        }
        return new Delays(newest, lapses.isEmpty() ? List.of(stall) : List.of(lapses.getLast(), stall),
                calmUnder, stall.endedAt());
    }

    /** Takes the longest delay of the last {@code memory}, from any cause. Call it more often than that. */
    public Delays seen(Duration worst, Duration memory, ClusterState state, long now) {
        var inForce = timings(state).failureDetection();
        if (!inForce.equals(calmUnder)) {
            return new Delays(newest, lapses, inForce, now);
        }
        return FoundDetection.lower(state).filter(lower -> Timings.outlasting(worst).compareTo(lower) <= 0)
                .isPresent()
                        ? this
                        : new Delays(newest, lapses, calmUnder, Math.max(calmSince, now - memory.toNanos()));
    }

    /** What the log should be told now. The answer stays the same until the log has it. */
    public Optional<Command> report(ClusterState state, NodeName self, Now now) {
        return raising(state, self, now.bootNanos())
                .<Command>map(
                        stall -> new Command.StallsReported(self, stall, Timings.outlasting(stall),
                                now.wall()))
                .or(() -> calm(state, self, now));
    }

    /** Whether this node, as DC, should declare nobody lost yet. The others may be as late as it is. */
    public boolean awaitsRaise(ClusterState state, NodeName self, long now) {
        return raising(state, self, now).isPresent() && lapses.getLast().hasEndedWithin(RAISE_FIRST, now);
    }

    /** The stall for which the failure detection should rise. */
    private Optional<Duration> raising(ClusterState state, NodeName self, long now) {
        if (lapses.size() < 2
                || !lapses.getFirst().hasEndedWithin(REPEATED_WITHIN, lapses.getLast().endedAt())
                || !lapses.getLast().hasEndedWithin(REPEATED_WITHIN, now)) {
            return Optional.empty();
        }
        return Optional.of(Durations.longer(lapses.getFirst().length(), lapses.getLast().length()))
                .filter(stall -> FoundDetection.raisedFor(state, self, Timings.outlasting(stall))
                        .isPresent());
    }

    private Optional<Command> calm(ClusterState state, NodeName self, Now now) {
        boolean isCalm = calmUnder.equals(timings(state).failureDetection())
                && now.bootNanos() - calmSince >= CALM_FOR.toNanos();
        return FoundDetection.lower(state).map(lower -> isCalm ? lower : Duration.ZERO)
                .filter(fits -> FoundDetection.needsReport(state, self, fits))
                .map(fits -> new Command.CalmReported(self, state.incarnation(self), fits, now.wall()));
    }

    private static Timings timings(ClusterState state) {
        return Owners.timings(state.configuration());
    }
}
