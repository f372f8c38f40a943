package org.quorate.membership;

/**
 * A short form of a machine's boot id. It is the upper part of the random number that names a daemon's life
 * in every heartbeat, so a receiver can tell a restarted daemon from a rebooted or copied machine. Two boots
 * have the same tag once in 16 million times, and then look like one.
 */
public record BootTag(int value) {

    /** The system has no boot id, or the life is of a version that tells none. */
    public static final BootTag UNKNOWN = new BootTag(0);

    private static final int RANDOM_BITS = 40;
    private static final int TAGS = (1 << (Long.SIZE - RANDOM_BITS)) - 1;

    public static BootTag of(String bootId) {
        return bootId.isEmpty() ? UNKNOWN : new BootTag(1 + Math.floorMod(bootId.hashCode(), TAGS));
    }

    /** A life without a tag is odd, as all those of version 0.3.0 are. */
    public static BootTag ofLife(long life) {
        return (life & 1) == 1 ? UNKNOWN : new BootTag((int) (life >>> RANDOM_BITS));
    }

    /** The number of a new life in this boot. It is never 0. */
    public long life(long random) {
        return equals(UNKNOWN)
                ? random | 1
                : (long) value << RANDOM_BITS | (random & ((1L << RANDOM_BITS) - 2));
    }

    /** Whether the two are certainly different boots. */
    public boolean differsFrom(BootTag other) {
        return !equals(UNKNOWN) && !other.equals(UNKNOWN) && !equals(other);
    }
}
