package org.quorate.api.control;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;
import org.quorate.model.text.Durations;

/** What status says of heartbeats that lack real-time priority. */
final class PriorityAdvice {

    /** The RLIMIT_RTPRIO that heartbeats need (docs/design/daemon.md). */
    private static final int NEEDED_RTPRIO = 2;

    private PriorityAdvice() {}

    /**
     * Advice on priorities; empty if none is needed. A machine with one processor can get no more than
     * niceness, and the cluster finds the failure detection that it needs, unless the user has set one.
     */
    static List<String> of(Punctuality punctuality, Timings inForce, boolean isDetectionSet) {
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
