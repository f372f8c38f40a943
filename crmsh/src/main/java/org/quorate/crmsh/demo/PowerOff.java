package org.quorate.crmsh.demo;

import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import org.quorate.crmsh.lab.LabNode;

/**
 * The timings of one failover after a power cut.
 *
 * @param outage the time between the last row acknowledged before the cut and the first after it
 * @param after the time from the cut to the end of each step
 */
record PowerOff(Duration outage, Map<Step, Duration> after) {

    /** The steps of the recovery, in order. */
    enum Step {

        NOTICED("the cluster declares the machine lost"), PROMOTED("the disk is promoted"), MOUNTED(
                "the file system is mounted"), SERVED("the database has recovered and a row is written");

        private final String text;

        Step(String text) {
            this.text = text;
        }

        /** Whether the status shows this step as done. Only the client can see the last step. */
        boolean isDone(View view, LabNode lost) {
            return switch (this) {
                case NOTICED -> !view.isMember(lost.name());
                case PROMOTED -> isElsewhere(view.promoted().get("disk"), lost);
                case MOUNTED -> isElsewhere(view.places().get("files"), lost);
                case SERVED -> false;
            };
        }

        private static boolean isElsewhere(@org.jspecify.annotations.Nullable String place, LabNode lost) {
            return place != null && !place.equals(lost.name());
        }

        @Override
        public String toString() {
            return text;
        }
    }

    PowerOff {
        after = Collections.unmodifiableMap(new EnumMap<>(after));
    }

    /** How long a step took from the end of the one before. */
    Duration took(Step wanted) {
        var before = Duration.ZERO;
        for (var step : Step.values()) {
            var done = after.getOrDefault(step, before);
            if (step == wanted) {
                return done.minus(before);
            }
            before = done;
        }
        return Duration.ZERO;
    }
}
