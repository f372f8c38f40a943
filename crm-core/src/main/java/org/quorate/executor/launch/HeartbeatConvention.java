package org.quorate.executor.launch;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;

/**
 * The calling convention of Heartbeat 1 scripts. Parameters come before the action. The text printed by
 * {@code status} says whether the resource runs; its exit code means nothing.
 */
final class HeartbeatConvention {

    /** Parameters are named by their position, from 1. */
    static final int MOST_PARAMETERS = 20;

    private HeartbeatConvention() {}

    /** The arguments before the action. Gaps become empty arguments. */
    static List<String> places(Map<String, String> parameters) {
        var places = new ArrayList<String>();
        for (int place = 1; place <= MOST_PARAMETERS; place++) {
            var value = parameters.get(Integer.toString(place));
            if (value != null) {
                while (places.size() < place - 1) {
                    places.add("");
                }
                places.add(value);
            }
        }
        return places;
    }

    static ExitCode meaning(AgentAction action, int status, String output) {
        if (action != AgentAction.MONITOR) {
            return LsbConvention.meaning(action, status);
        }
        var said = output.toLowerCase(Locale.ROOT);
        boolean isStopped = said.contains("not running") || said.contains("stopped");
        return !isStopped && (said.contains("running") || output.contains("OK"))
                ? ExitCode.OK
                : ExitCode.NOT_RUNNING;
    }
}
