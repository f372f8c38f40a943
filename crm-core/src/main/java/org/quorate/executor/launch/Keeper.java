package org.quorate.executor.launch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.rules.KillableAgents;

/**
 * Puts {@code quorate-keeper} above a service that rests on a kill. That small process inherits the service's
 * orphans, so none can get out of the guardian's reach (docs/design/isolation.md).
 */
public final class Keeper {

    private static final String NAME = "quorate-keeper";
    /** The number of the system call prctl, by the JVM's name of the processor. */
    private static final int PRCTL = switch (System.getProperty("os.arch", "")) {
        case "amd64" -> 157;
        case "ppc64", "ppc64le" -> 171;
        case "s390x" -> 172;
        default -> 167;
    };

    private Keeper() {}

    /** The same command below a keeper, if the call needs one. */
    static AgentProcess.Spawn above(AgentProcess.Spawn agent, AgentCall call, ExecutorSettings settings) {
        if (call.action() != AgentAction.START
                || !KillableAgents.hasProcessesToKill(call.agent(), call.meta())) {
            return agent;
        }
        Map<String, String> environment = new HashMap<>(agent.environment());
        for (int word = 0; word < agent.command().size(); word++) {
            environment.put("QUORATE_WORD_" + word, agent.command().get(word));
        }
        var program = settings.folders().guardian().resolveSibling(NAME);
        return new AgentProcess.Spawn(List.of("perl", program.toString(), Integer.toString(PRCTL)),
                environment, agent.input());
    }

    /** Whether the process is a keeper, and thus no part of the service. */
    public static boolean is(long pid) {
        return ProcessTable.name(pid).equals(NAME);
    }
}
