package org.quorate.daemon.replica;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import org.quorate.membership.BootClock;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Stamps;
import org.quorate.state.Stamps.Stamp;

/**
 * Keeps waits off the wall clocks (docs/design/clocks.md). It notes on the boot clock when each
 * {@linkplain Stamps stamp} of the state was made. For a decision it then dates them so that the present wall
 * clock gives their true age. Thread-safe; not for real-time threads.
 *
 * <p><i>Steady time</i> is the boot clock, set to the wall clock of this daemon's start.
 */
public final class StampAges {

    /** A stamp that is this close to this node's clock counts as it is. A commit takes some time too. */
    private static final Duration AGREES = Duration.ofSeconds(1);
    /** A smaller step of the wall clock is ignored. */
    private static final Duration LEAST_STEP = Duration.ofMillis(250);
    /** Two clocks are compared only if their readings were this close together. */
    private static final Duration AT_ONCE = Duration.ofMillis(50);
    private static final int MOST_READINGS = 3;
    /** So many stamps more than twice those of the state may be known. */
    private static final int SPARE = 1000;

    private final InstantSource wall;
    private final BootClock boot;
    private final Instant steadyAtBoot;

    /** How far the wall clock is ahead of steady time: the sum of its steps. */
    private Duration stepped = Duration.ZERO;
    /** How far each stamp was ahead of steady time. */
    private Map<Instant, Duration> skews = new HashMap<>();
    private boolean isAnySkewed;
    private int most = SPARE;
    /** The last entry that was dated by its arrival. No later one is dated before it. */
    private Instant floor = Instant.MIN;
    private Dated last = new Dated(ClusterState.EMPTY, ClusterState.EMPTY, Duration.ZERO);

    /**
     * A state as it was stored, and with the times of this node's wall clock.
     *
     * @param stepped the sum of that clock's steps since the daemon's start
     */
    public record Dated(ClusterState stored, ClusterState state, Duration stepped) {}

    StampAges(InstantSource wall, BootClock boot) {
        this.wall = wall;
        this.boot = boot;
        // The first reading loads code, which would come between the two.
        var _ = boot.nanos();
        steadyAtBoot = wall.instant().minusNanos(boot.nanos());
    }

    /** The present in steady time. It never steps. */
    public Instant steady() {
        return steadyAtBoot.plusNanos(boot.nanos());
    }

    /** The present on the wall clock as {@code dated} knows it. A later step changes nothing. */
    public Instant now(Dated dated) {
        var now = wall.instant();
        var expected = steady().plus(dated.stepped());
        return Duration.between(expected, now).abs().compareTo(LEAST_STEP) < 0 ? now : expected;
    }

    /**
     * Notes the stamps of an entry.
     *
     * @param isNew whether it was committed just now. The age of a replayed one is only known from its stamp
     */
    synchronized void applied(Command command, boolean isNew, ClusterState after) {
        var now = read();
        var stamps = Stamps.of(command);
        var skew = isNew ? skewOfNew(stamps.getFirst().at(), now) : skewOf(stamps.getFirst(), stepped, now);
        for (var stamp : stamps) {
            note(stamp.at(), skewOf(stamp, skew, now));
        }
        if (skews.size() > most) {
            forgetAllBut(after, now);
        }
    }

    private Duration skewOfNew(Instant at, Instant now) {
        var made = at.minus(stepped);
        if (Duration.between(now, made).abs().compareTo(AGREES) > 0) {
            floor = now;
            return Duration.between(now, at);
        }
        return made.isBefore(floor) ? Duration.between(floor, at) : stepped;
    }

    /** The assumed skew, unless the stamp would then have been made in the future. */
    private static Duration skewOf(Stamp stamp, Duration assumed, Instant now) {
        var least = Duration.between(now.plus(stamp.lead()), stamp.at());
        return least.minus(assumed).compareTo(AGREES) > 0 ? least : assumed;
    }

    private Duration note(Instant at, Duration skew) {
        isAnySkewed |= !skew.isZero();
        return skews.computeIfAbsent(at, _ -> skew);
    }

    private void forgetAllBut(ClusterState state, Instant now) {
        var known = skews;
        skews = new HashMap<>();
        isAnySkewed = false;
        var _ = Stamps.changed(state, stamp -> {
            note(stamp.at(), known.getOrDefault(stamp.at(), skewOf(stamp, stepped, now)));
            return stamp.at();
        });
        most = 2 * skews.size() + SPARE;
    }

    /** Dates a state whose entries were {@link #applied}. While clocks agree, that is the state itself. */
    public @SuppressWarnings("ReferenceEquality") // comparing whole states would cost more than dating them
    synchronized Dated dated(ClusterState stored) {
        var now = read();
        if (!isAnySkewed && stepped.isZero()) {
            last = new Dated(stored, stored, stepped);
        } else if (last.stored() != stored || !last.stepped().equals(stepped)) {
            last = restamped(stored, now);
        }
        return last;
    }

    /** Dates a state that may have stamps from elsewhere, such as a snapshot, and notes those. */
    public synchronized Dated learned(ClusterState stored) {
        return restamped(stored, read());
    }

    private Dated restamped(ClusterState stored, Instant now) {
        return new Dated(stored, Stamps.changed(stored, stamp -> stamp.at().equals(Instant.EPOCH)
                ? Instant.EPOCH
                : stamp.at().minus(note(stamp.at(), skewOf(stamp, stepped, now))).plus(stepped)), stepped);
    }

    /** Looks whether the wall clock has stepped, and returns the steady time. */
    private Instant read() {
        for (int i = 0; i < MOST_READINGS; i++) {
            var before = steady();
            var ahead = Duration.between(before, wall.instant());
            if (Duration.between(before, steady()).compareTo(AT_ONCE) < 0) {
                stepped = ahead.minus(stepped).abs().compareTo(LEAST_STEP) < 0 ? stepped : ahead;
                break;
            }
        }
        return steady();
    }
}
