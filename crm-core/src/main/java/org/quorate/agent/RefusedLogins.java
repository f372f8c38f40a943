package org.quorate.agent;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes a monitor that has failed because its database refused the agent's login. A server that refuses
 * is alive, and a restart would not change its accounts or its number of clients.
 */
public final class RefusedLogins {

    /**
     * As the client of MySQL and MariaDB prints them: a wrong account, a locked one, and too many
     * connections.
     */
    private static final Pattern REFUSAL = Pattern
            .compile("ERROR (1040|1045|1203|1698|1862|3118|4151) \\(\\w{5}\\): .{0,200}");

    /** The agents of the package resource-agents whose monitors log in. Ours report a refusal themselves. */
    private static final Set<String> AGENTS = Set.of("galera", "mariadb", "mysql");

    private RefusedLogins() {}

    /** The same outcome, as a look that could not be taken if that is why it has failed. */
    public static AgentOutcome excused(AgentCall monitor, AgentOutcome outcome) {
        return AGENTS.contains(monitor.agent().type())
                && outcome instanceof AgentOutcome.Exited(var code, _, var output)
                && (code == ExitCode.ERROR || code == ExitCode.FAILED_PROMOTED)
                        ? REFUSAL.matcher(output).results().findFirst()
                                .<AgentOutcome>map(said -> new AgentOutcome.CouldNotRun(
                                        "the server refuses the agent's login: " + said.group()))
                                .orElse(outcome)
                        : outcome;
    }
}
