package org.quorate.membership.heartbeat;

import java.time.Duration;

/**
 * Tells a peer's wrong wall clock from its late datagrams. Those that a cut or a pause has held back look as
 * if its clock were behind, but fresh ones follow them. Not thread-safe.
 */
final class ClockSkew {

    private static final long TOLERATED_MS = 1000;
    private static final Duration LASTING = Duration.ofSeconds(3);

    private boolean wasApart;
    private long apartSince;

    /** Takes one datagram's difference. Returns whether all were too large for {@link #LASTING}. */
    boolean lasts(long apartMs, long now) {
        if (!wasApart) {
            apartSince = now;
        }
        wasApart = Math.abs(apartMs) > TOLERATED_MS;
        return wasApart && now - apartSince >= LASTING.toNanos();
    }
}
