package org.quorate.rules;

import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.model.MetaAttributes.Exclusivity;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.text.Durations;

/**
 * The meta-attributes of a resource as typed values. The defaults are Pacemaker's, except that
 * {@code resource-stickiness} is 1, so that nothing moves without a reason.
 *
 * @param critical whether it can make the primaries of its colocations move
 */
public record ResourceOptions(Role targetRole, Control control, Score priority, Score stickiness,
        Recovery recovery, Exclusivity exclusivity, Isolation isolation, boolean critical) {

    /** Whether the cluster may touch the resource. */
    public enum Control {
        MANAGED, UNMANAGED, MAINTENANCE
    }

    /**
     * The response to failures.
     *
     * @param migrationThreshold the failures that ban it from a node; {@link #NO_THRESHOLD} for no limit
     * @param failureTimeout the time after which failures expire; zero for never
     */
    public record Recovery(int migrationThreshold, Duration failureTimeout, MultipleActive multipleActive) {

        public static final int NO_THRESHOLD = 1_000_000;
    }

    /** What to do with a resource that runs on more nodes than it may. */
    public enum MultipleActive {
        STOP_START, STOP_ONLY, STOP_UNEXPECTED, BLOCK
    }

    /**
     * What makes the resource harmless on a node that is cut off. BY_AGENT uses the table of killable agents.
     */
    public enum Isolation {
        BY_AGENT, KILL, FENCE
    }

    /** Reads the effective meta-attributes of a resource. An invalid value gives the default. */
    public static ResourceOptions of(SortedMap<String, String> meta, Exclusivity exclusivity) {
        var multipleActive = multipleActive(meta, exclusivity);
        return new ResourceOptions(
                word(meta, "target-role").flatMap(Role::parse).orElse(Role.STARTED), control(meta),
                word(meta, "priority").flatMap(Score::parse).orElse(Score.ZERO),
                word(meta, "resource-stickiness").flatMap(Score::parse).orElse(new Score(1)),
                new Recovery(threshold(meta), failureTimeout(meta), multipleActive), exclusivity,
                switch (meta.getOrDefault("isolation", "")) {
                    case "kill" -> Isolation.KILL;
                    case "fence", "watchdog" -> Isolation.FENCE;
                    default -> Isolation.BY_AGENT;
                },
                word(meta, "critical").map(BooleanWords::isTrue).orElse(true));
    }

    private static Control control(SortedMap<String, String> meta) {
        if (word(meta, "maintenance").map(BooleanWords::isTrue).orElse(false)) {
            return Control.MAINTENANCE;
        }
        return word(meta, "is-managed").map(BooleanWords::isTrue).orElse(true)
                ? Control.MANAGED
                : Control.UNMANAGED;
    }

    /** Reads migration-threshold. As in Pacemaker, 0 means no limit. */
    private static int threshold(SortedMap<String, String> meta) {
        return word(meta, "migration-threshold").flatMap(Score::parse).map(Score::value).filter(n -> n > 0)
                .orElse(Recovery.NO_THRESHOLD);
    }

    private static Duration failureTimeout(SortedMap<String, String> meta) {
        return word(meta, "failure-timeout").flatMap(Durations::parse).orElse(Duration.ZERO);
    }

    /**
     * Two instances of an at-least-one resource are harmless, so by default only the extra one is stopped.
     */
    private static MultipleActive multipleActive(SortedMap<String, String> meta, Exclusivity exclusivity) {
        return switch (meta.getOrDefault("multiple-active", "")) {
            case "stop_start" -> MultipleActive.STOP_START;
            case "stop_only" -> MultipleActive.STOP_ONLY;
            case "stop_unexpected" -> MultipleActive.STOP_UNEXPECTED;
            case "block" -> MultipleActive.BLOCK;
            default -> exclusivity == Exclusivity.AT_LEAST_ONE
                    ? MultipleActive.STOP_UNEXPECTED
                    : MultipleActive.STOP_START;
        };
    }

    private static Optional<String> word(SortedMap<String, String> meta, String name) {
        return Optional.ofNullable(meta.get(name));
    }
}
