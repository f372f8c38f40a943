package org.quorate.executor.fencing;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;
import org.quorate.model.text.Durations;

/** The times and counts that a fence device's {@code pcmk_*} parameters set (pacemaker-fenced(7)). */
final class FenceTimes {

    private static final Duration LONGEST = Duration.ofHours(24);

    private FenceTimes() {}

    /** {@code pcmk_off_retries} and the like: how often to try again after a failure. */
    static int retries(FenceCall call, int usual, int most) {
        return call.device().parameter(key(call, "retries")).filter(text -> text.matches("\\d{1,6}"))
                .map(text -> Math.min(most, Integer.parseInt(text))).orElse(usual);
    }

    /** The timeout for all attempts: {@code pcmk_off_timeout} or the like, otherwise the call's. */
    static Duration timeout(FenceCall call) {
        return time(call.device(), key(call, "timeout")).or(() -> time(call.device(), "stonith-timeout"))
                .filter(Duration::isPositive).orElse(call.timeout());
    }

    /**
     * The delay before fencing: a random time from {@code pcmk_delay_base} to {@code pcmk_delay_max}. The
     * maximum also caps the base.
     */
    static Duration delay(FenceCall call, RandomGenerator random) {
        var most = time(call.device(), "pcmk_delay_max").filter(Duration::isPositive);
        var base = call.device().delayBase(call.target()).flatMap(Durations::parse).map(FenceTimes::bounded)
                .orElse(Duration.ZERO);
        if (most.isEmpty() || most.get().compareTo(base) <= 0) {
            return most.orElse(base);
        }
        return base.plusMillis(random.nextLong(most.get().minus(base).toMillis() + 1));
    }

    private static Optional<Duration> time(FenceDevice device, String parameter) {
        return device.parameter(parameter).flatMap(Durations::parse).map(FenceTimes::bounded);
    }

    private static Duration bounded(Duration time) {
        return time.compareTo(LONGEST) < 0 ? time : LONGEST;
    }

    private static String key(FenceCall call, String what) {
        return "pcmk_" + call.action().word().replace('-', '_') + "_" + what;
    }
}
