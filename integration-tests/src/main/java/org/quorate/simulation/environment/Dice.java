package org.quorate.simulation.environment;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** A stream of random numbers. Streams that are split in a fixed order are independent of each other. */
public final class Dice {

    private final SplittableRandom random;

    private Dice(SplittableRandom random) {
        this.random = random;
    }

    public static Dice of(long seed) {
        return new Dice(new SplittableRandom(seed));
    }

    public Dice split() {
        return new Dice(random.split());
    }

    /** Draws a number in [0, bound). */
    public int below(int bound) {
        return random.nextInt(bound);
    }

    /** Draws a number in [least, most]. */
    public long between(long least, long most) {
        return least >= most ? least : random.nextLong(least, most + 1);
    }

    Duration between(Duration least, Duration most) {
        return Duration.ofNanos(between(least.toNanos(), most.toNanos()));
    }

    /** Draws a duration of [least, most] milliseconds. Returns nanoseconds, with microsecond resolution. */
    public long millis(long least, long most) {
        return between(least * 1000, most * 1000) * 1000;
    }

    public boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    public <T> T pick(List<T> from) {
        return from.get(random.nextInt(from.size()));
    }

    public long seed() {
        return random.nextLong();
    }
}
