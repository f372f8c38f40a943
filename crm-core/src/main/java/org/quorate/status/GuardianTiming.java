package org.quorate.status;

import java.time.Duration;
import java.util.HashMap;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.ThreadPriority;
import org.quorate.membership.Timings;

/**
 * What the guardian says of its ability to meet deadlines.
 *
 * @param takes how long it expects to need for all resources that have a deadline
 * @param mayTake how much earlier than a deadline it can begin, which is when the node's lease ends
 * @param late the latest that a resource was down in the last hour, counted from its deadline; null if none
 *     was taken down
 */
public record GuardianTiming(ThreadPriority priority, boolean isLockedInMemory, Duration takes,
        Duration mayTake, @Nullable Duration late) {

    /** Reads the lines "NAME VALUE" that {@code Budget.pm} describes. Empty if they are not that. */
    public static Optional<GuardianTiming> parse(String text) {
        var told = new HashMap<String, String>();
        text.lines().map(line -> line.split(" ", 2)).filter(words -> words.length == 2)
                .forEach(words -> told.put(words[0], words[1]));
        var priority = switch (told.getOrDefault("priority", "")) {
            case "real-time" -> ThreadPriority.REAL_TIME;
            case "nice" -> ThreadPriority.FAVOURED;
            default -> ThreadPriority.NONE;
        };
        try {
            var late = told.get("late");
            return Optional.of(new GuardianTiming(priority, "1".equals(told.get("locked")),
                    millis(told.getOrDefault("takes", "0")), millis(told.getOrDefault("may-take", "0")),
                    late == null ? null : millis(late))).filter(_ -> told.containsKey("priority"));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static Duration millis(String number) {
        return Duration.ofMillis(Long.parseLong(number));
    }

    /** Whether the resources would be down only after the isolation budget. */
    public boolean isTooSlowFor(Timings timings) {
        return takes.compareTo(mayTake.plus(afterDeadline(timings))) > 0;
    }

    /**
     * The least time that was left of the isolation budget when a resource was down; negative if it was late.
     */
    public Optional<Duration> worstMargin(Timings timings) {
        return Optional.ofNullable(late).map(afterDeadline(timings)::minus);
    }

    private static Duration afterDeadline(Timings timings) {
        return timings.isolationBudget().minus(timings.guarding());
    }
}
