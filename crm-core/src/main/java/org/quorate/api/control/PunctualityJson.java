package org.quorate.api.control;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.api.http.Reply;
import org.quorate.codec.Json;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.model.text.Durations;
import org.quorate.model.text.EnumWords;
import org.quorate.status.GuardianTiming;

/** The daemon's timing figures as JSON, and advice on how to improve them. */
public final class PunctualityJson {

    /** The RLIMIT_RTPRIO that heartbeats need (docs/design/daemon.md). */
    private static final int NEEDED_RTPRIO = 2;

    private PunctualityJson() {}

    /** Writes the times in whole milliseconds, which is their precision. */
    public static Json.Fields of(Punctuality punctuality) {
        var heartbeats = punctuality.heartbeats();
        return Reply.fields()
                .put("heartbeatPriority", EnumWords.word(heartbeats.urgency()))
                .put("loopPriority", EnumWords.word(punctuality.loop()))
                .put("heartbeatLate", millis(heartbeats.lateness()))
                .put("loopLate", millis(punctuality.loopDelay()))
                .put("leaseLeft", millis(heartbeats.leaseLeft()))
                .put("guardLeft", millis(punctuality.guardLeft()))
                .put("raftElection", millis(Timings.RAFT_ELECTION))
                .put("raftElectionAtMost", millis(Timings.RAFT_ELECTION_AT_MOST))
                .put("gaps", list(heartbeats.gaps().entrySet(), gap -> object()
                        .put("node", gap.getKey().value()).put("gap", millis(gap.getValue())).done()))
                .put("leasesEnded", heartbeats.leasesEnded())
                .put("leaderChanges", heartbeats.leaderChanges());
    }

    public static Json of(GuardianTiming guardian, Timings inForce) {
        var fields = object().put("priority", EnumWords.word(guardian.priority()))
                .put("lockedInMemory", guardian.isLockedInMemory()).put("takes", millis(guardian.takes()));
        guardian.worstMargin(inForce).ifPresent(margin -> fields.put("worstMargin", millis(margin)));
        return fields.done();
    }

    private static String millis(Duration duration) {
        return duration.toMillis() + "ms";
    }

    /**
     * Advice on priorities; empty if none is needed. A machine with one processor can get no more than
     * niceness, and the cluster finds the failure detection that it needs, unless the user has set one.
     */
    static List<String> advice(Punctuality punctuality, Timings inForce, boolean isDetectionSet) {
        var urgency = punctuality.heartbeats().urgency();
        return urgency == ThreadPriority.FAVOURED && !isDetectionSet
                ? List.of()
                : ofPriority(urgency, inForce.failureDetection()).stream().toList();
    }

    private static Optional<String> ofPriority(ThreadPriority urgency, Duration detection) {
        if (urgency == ThreadPriority.REAL_TIME || detection.compareTo(Timings.CALM_WITHOUT_PRIORITY) >= 0) {
            return Optional.empty();
        }
        var has = urgency == ThreadPriority.FAVOURED
                ? "have no real-time priority, only niceness, because it has one processor or its "
                        + "control group has no cpu.rt_runtime_us"
                : "have no real-time priority";
        var grant = urgency == ThreadPriority.FAVOURED
                ? "change that"
                : "run quorated as root or with LimitRTPRIO=" + NEEDED_RTPRIO;
        return Optional.of("this node's heartbeats " + has + ": with failure-detection="
                + Durations.text(detection) + " it may be considered dead when it is busy; " + grant
                + ", or set failure-detection=" + Durations.text(Timings.CALM_WITHOUT_PRIORITY)
                + " or more");
    }
}
