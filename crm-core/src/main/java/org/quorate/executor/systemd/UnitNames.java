package org.quorate.executor.systemd;

import java.util.List;
import org.quorate.agent.AgentCall;

/** What the name of a unit says of it. */
final class UnitNames {

    private static final String SERVICE = ".service";
    private static final List<String> KINDS = List.of(SERVICE, ".socket", ".mount", ".timer", ".path",
            ".target", ".swap", ".automount");

    private UnitNames() {}

    /** The agent's type, with ".service" if that has no type of unit. */
    static String of(AgentCall call) {
        var type = call.agent().type();
        return KINDS.stream().anyMatch(type::endsWith) ? type : type + SERVICE;
    }

    static boolean isService(String unit) {
        return unit.endsWith(SERVICE);
    }

    /** Whether all that it does is to start a job now and then. */
    static boolean startsJobs(String unit) {
        return unit.endsWith(".timer") || unit.endsWith(".path");
    }

    /** Whether it has no process, and starts another unit when there is work. */
    static boolean isTrigger(String unit) {
        return startsJobs(unit) || unit.endsWith(".socket");
    }
}
