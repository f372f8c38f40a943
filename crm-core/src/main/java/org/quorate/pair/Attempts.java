package org.quorate.pair;

import java.util.OptionalLong;

/**
 * What a node has asked of the fence devices since its peer last answered.
 *
 * @param failures the shots that have failed
 * @param askedAt when it has asked for the peer's power, in nanoseconds on CLOCK_BOOTTIME
 * @param isOff whether the answer was "off"
 */
public record Attempts(int failures, OptionalLong askedAt, boolean isOff) {

    static final Attempts NONE = new Attempts(0, OptionalLong.empty(), false);

    Attempts failed() {
        return new Attempts(failures + 1, askedAt, isOff);
    }

    Attempts asked(long now) {
        return new Attempts(failures, OptionalLong.of(now), false);
    }

    /** An answer that is left over from an earlier silence does not count. */
    Attempts foundOff(long question) {
        return askedAt.equals(OptionalLong.of(question)) ? new Attempts(failures, askedAt, true) : this;
    }
}
