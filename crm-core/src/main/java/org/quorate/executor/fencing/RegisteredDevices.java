package org.quorate.executor.fencing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.launch.AgentRun;
import org.quorate.model.WitnessAgents;

/**
 * Implements fence devices as resources. Start checks that the agent answers and registers the device on this
 * node. A recurring monitor checks again, stop unregisters the device, and a probe reports whether it is
 * registered. None of these fences a node; only {@link ProcessFenceRunner} does.
 *
 * <p>Registrations are files in the run folder, so they survive a daemon restart but not a reboot.
 */
public final class RegisteredDevices {

    /** An operation parameter that is not passed to the fence agent. */
    private static final String CHECK_LEVEL = "OCF_CHECK_LEVEL";

    /** From this level on a monitor asks for the status of every node. */
    private static final int THOROUGH = 10;

    private final Path folder;
    private final FenceAttempts attempts;

    public RegisteredDevices(Path folder, FenceAttempts attempts) {
        this.folder = folder;
        this.attempts = attempts;
    }

    /** Runs an operation of the device, on the caller's thread. */
    public AgentOutcome run(AgentCall call, AgentRun run) {
        var mark = folder.resolve(call.resource() + ".device");
        return switch (call.action()) {
            case START -> start(call, mark, run);
            case STOP -> stop(mark);
            case MONITOR -> {
                if (!Files.exists(mark)) {
                    yield exited(ExitCode.NOT_RUNNING, "");
                }
                yield call.isRecurring() ? ask(call, run) : exited(ExitCode.OK, "");
            }
            case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA, VALIDATE_ALL, RELOAD,
                    RELOAD_AGENT ->
                exited(ExitCode.UNIMPLEMENTED, "a fence device has no " + call.action().word());
        };
    }

    private AgentOutcome start(AgentCall call, Path mark, AgentRun run) {
        var answer = ask(call, run);
        if (answer.code() != ExitCode.OK) {
            return answer;
        }
        try {
            Files.createDirectories(folder);
            Files.writeString(mark, "");
            return answer;
        } catch (IOException e) {
            return exited(ExitCode.ERROR, "cannot write " + mark + ": " + e.getMessage());
        }
    }

    private static AgentOutcome stop(Path mark) {
        try {
            Files.deleteIfExists(mark);
            return exited(ExitCode.OK, "");
        } catch (IOException e) {
            return exited(ExitCode.ERROR, "cannot remove " + mark + ": " + e.getMessage());
        }
    }

    /** A witness is not asked. Every node reads it each second, and its loss is a warning and no failure. */
    private AgentOutcome ask(AgentCall call, AgentRun run) {
        if (WitnessAgents.include(call.agent())) {
            return exited(ExitCode.OK, "");
        }
        var parameters = new TreeMap<>(call.parameters());
        int level = Optional.ofNullable(parameters.remove(CHECK_LEVEL))
                .filter(text -> text.matches("\\d{1,4}"))
                .map(Integer::parseInt).orElse(0);
        var device = new FenceDevice(call.resource(), call.agent().type(), parameters);
        var answer = attempts.run(new FenceCall(device, FenceAction.MONITOR, "", call.timeout()), run);
        return answer instanceof FenceOutcome.Done && level >= THOROUGH
                ? askOfNodes(call, device, run)
                : answer.toAgentOutcome();
    }

    /**
     * Requests the status of every target. A device that answers may still use another name for a node, or be
     * unable to switch it. The node that asks must be reported as on.
     */
    private AgentOutcome askOfNodes(AgentCall call, FenceDevice device, AgentRun run) {
        for (var node : device.staticHosts()) {
            var status = attempts.run(new FenceCall(device, FenceAction.STATUS, node, call.timeout()), run);
            boolean isSelf = node.equalsIgnoreCase(call.meta().getOrDefault("on_node", ""));
            switch (status) {
                case FenceOutcome.Done _,FenceOutcome.NoStatus _ -> {
                }
                case FenceOutcome.IsOff _ -> {
                    if (isSelf) {
                        return exited(ExitCode.ERROR,
                                "the device says that " + node
                                        + ", which asks, is off: it knows a different machine as "
                                        + device.alias(node));
                    }
                }
                case FenceOutcome.Failed(var why, var output) -> {
                    return new AgentOutcome.Exited(ExitCode.ERROR, "no status of " + node + ": " + why,
                            output);
                }
                case FenceOutcome.TimedOut _,FenceOutcome.NotInstalled _ -> {
                    return status.toAgentOutcome();
                }
            }
        }
        return exited(ExitCode.OK, "");
    }

    private static AgentOutcome exited(ExitCode code, String why) {
        return new AgentOutcome.Exited(code, why, "");
    }
}
