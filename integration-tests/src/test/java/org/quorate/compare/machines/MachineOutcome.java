package org.quorate.compare.machines;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What an event cost.
 *
 * @param ended the machines that were reset or fenced, such as {@code n1 reset}; not those that the event
 *     itself turned off
 * @param starts how often the database's server started
 * @param steps where the time went after a power loss
 * @param agentTime how much of that time agents were at work
 */
record MachineOutcome(Duration silence, int rowsLost, List<String> ended, long crashRecoveries, long starts,
        List<Step> steps, Optional<Duration> agentTime) {

    static final String HEADING = "| event | protection | product | longest silence | rows lost "
            + "| reset or fenced | crash recovery | server |\n|---|---|---|---|---|---|---|---|";

    /** @param took the time since the step before */
    record Step(String until, Duration took) {}

    MachineOutcome {
        ended = List.copyOf(ended);
        steps = List.copyOf(steps);
    }

    /** The cells after the product. */
    String cells() {
        return String.join(" | ", seconds(silence), Integer.toString(rowsLost),
                ended.isEmpty() ? "none" : String.join(", ", ended), crashRecoveries == 0 ? "no" : "yes",
                starts == 0 ? "same process" : "started again");
    }

    /** What must not happen in this event, and did. */
    List<String> wrongs(MachineEvent event) {
        var wrongs = new ArrayList<>(ended);
        if (rowsLost > 0) {
            wrongs.add(rowsLost + " acknowledged rows lost");
        }
        if (crashRecoveries > 0 && event != MachineEvent.POWER_LOSS) {
            wrongs.add("crash recovery");
        }
        return wrongs;
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1000.0);
    }
}
