package org.quorate.membership.heartbeat;

import java.time.Duration;

/**
 * Tells a peer's wrong wall clock from its late datagrams. Those that a cut or a pause has held back look as
 * if its clock were behind, but fresh ones follow them. Not thread-safe.
 */
final class ClockSkew {

    private static final long TOLERATED_MS = 1000;
    /** A wrong clock keeps its distance, and the age of a backlog does not. */
    private static final long STEADY_MS = 250;
    private static final Duration LASTING = Duration.ofSeconds(3);

    private boolean wasApart;
    private long apartSince;
    private long firstApartMs;

    /** Takes one datagram's difference. Returns whether all were too large for {@link #LASTING}. */
    boolean lasts(long apartMs, long now) {
        if (!wasApart || Math.abs(apartMs - firstApartMs) > STEADY_MS) {
            firstApartMs = apartMs;
            apartSince = now;
        }
        wasApart = Math.abs(apartMs) > TOLERATED_MS;
        return wasApart && now - apartSince >= LASTING.toNanos();
    }
}
