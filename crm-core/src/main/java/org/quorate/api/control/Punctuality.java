package org.quorate.api.control;

import java.time.Duration;
import java.util.Optional;
import org.quorate.codec.QueryReplies.GuardianFigures;
import org.quorate.codec.QueryReplies.HeartbeatGap;
import org.quorate.codec.QueryReplies.ThreadFigures;
import org.quorate.codec.QueryReplies.TimingFigures;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.membership.Vitals;
import org.quorate.status.GuardianTiming;

/**
 * How well this daemon meets its deadlines. Each figure is the worst of the last minute.
 *
 * @param loop the event loop's priority
 * @param loopDelay how long an event waited for the loop
 * @param guardLeft the time left until the guardian's deadline when it was extended; zero if it was not
 */
public record Punctuality(Vitals heartbeats, ThreadPriority loop, Duration loopDelay, Duration guardLeft) {

    public TimingFigures figures(Optional<GuardianTiming> guardian, Timings inForce) {
        var threads = new ThreadFigures(heartbeats.urgency(), loop, heartbeats.lateness(), loopDelay,
                heartbeats.leaseLeft(), guardLeft);
        return new TimingFigures(threads, Timings.RAFT_ELECTION, Timings.RAFT_ELECTION_AT_MOST,
                heartbeats.gaps().entrySet().stream()
                        .map(gap -> new HeartbeatGap(gap.getKey(), gap.getValue())).toList(),
                heartbeats.leasesEnded(), heartbeats.leaderChanges(),
                guardian.map(one -> new GuardianFigures(one.priority(), one.isLockedInMemory(), one.takes(),
                        one.worstMargin(inForce))));
    }
}
