package org.quorate.membership.heartbeat;

import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.Doze;
import org.quorate.membership.lease.HeartbeatState;

/** Chooses how the heartbeat thread sleeps, because waking up is its main cost. For that thread only. */
final class HeartbeatSleep {

    /** After this many datagrams in a period it pauses, so that a flood cannot take a processor. */
    private static final int BURST = 16;
    /** How long the node listens after an unusual datagram. More are likely, and their sender waits. */
    private static final long ATTENTION_NANOS = 1_000_000_000;

    private final LinkSockets links;
    private final long pauseNanos;
    /** The datagrams that were read since the last pause or Renew. */
    private int received;
    private long renewalDue;
    private long listensUntil = Long.MIN_VALUE;

    HeartbeatSleep(LinkSockets links, Timings atSetUp) {
        this.links = links;
        pauseNanos = atSetUp.heartbeatPeriod().toNanos() / 50;
    }

    /** @param isRoutine whether it is a valid Renew or Answer, and the time of its arrival is known */
    void received(boolean isRoutine, long now) {
        received++;
        if (!isRoutine) {
            listensUntil = now + ATTENTION_NANOS;
        }
    }

    /** Sleeps until there may be work. Returns how long it meant to doze, or 0. */
    long sleep(NodeName self, HeartbeatState state, long wakeAt, long now) {
        if (state.nextRenewAt() != renewalDue) {
            renewalDue = state.nextRenewAt();
            received = 0;
        }
        long dozeUntil = now < listensUntil ? Doze.NONE : Doze.until(self, state, wakeAt, now);
        if (dozeUntil > now) {
            links.doze(dozeUntil - now);
            return dozeUntil - now;
        }
        if (received >= BURST) {
            received = 0;
            links.gather(pauseNanos);
        } else {
            links.await(wakeAt - now);
        }
        return 0;
    }
}
