package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.quorate.agent.AgentCall;
import org.quorate.executor.launch.AgentFiles;
import org.quorate.executor.linux.PidFiles;
import org.quorate.executor.linux.Posix;
import org.quorate.rules.KillableAgents;

/**
 * Tells which resources with {@code isolation=kill} may be of a service that has no process.
 *
 * @param agentState where agents keep their state files
 */
record ProcesslessServices(AgentFiles files, Path agentState) {

    /** What Debian's init scripts start a server with. */
    private static final Pattern STARTS_A_SERVER = Pattern.compile("start-stop-daemon|init-d-script");

    boolean mayInclude(AgentCall call) {
        return KillableAgents.hasProcessesToKill(call.agent(), call.meta())
                && !KillableAgents.runsAProcess(call.agent()) && PidFiles.of(call, agentState).isEmpty()
                && files.path(call.agent()).filter(ProcesslessServices::startsAServer).isEmpty();
    }

    private static boolean startsAServer(Path script) {
        try {
            return STARTS_A_SERVER.matcher(Posix.read(script)).find();
        } catch (IOException e) {
            return false;
        }
    }
}
