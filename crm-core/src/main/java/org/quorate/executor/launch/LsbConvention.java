package org.quorate.executor.launch;

import java.util.Optional;
import org.quorate.agent.AgentAction;
import org.quorate.agent.ExitCode;

/** Maps OCF actions and exit codes to those of init scripts (LSB core 5.0, "Init Script Actions"). */
final class LsbConvention {

    private LsbConvention() {}

    static Optional<String> word(AgentAction action) {
        return switch (action) {
            case START, STOP, RELOAD -> Optional.of(action.word());
            case RELOAD_AGENT -> Optional.of("reload");
            case MONITOR -> Optional.of("status");
            case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA, VALIDATE_ALL ->
                Optional.empty();
        };
    }

    /** Maps an exit status to OCF. 150 (not installed) and 151 (not permitted) are Pacemaker's extensions. */
    static ExitCode meaning(AgentAction action, int status) {
        if (action != AgentAction.MONITOR) {
            return status <= 7 ? ExitCode.of(status) : ExitCode.ERROR;
        }
        return switch (status) {
            case 0 -> ExitCode.OK;
            case 1, 2, 3 -> ExitCode.NOT_RUNNING;
            case 150 -> ExitCode.NOT_INSTALLED;
            case 151 -> ExitCode.PERMISSION;
            default -> ExitCode.ERROR;
        };
    }
}
