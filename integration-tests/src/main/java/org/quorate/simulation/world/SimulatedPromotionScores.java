package org.quorate.simulation.world;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;

/** Simulates the promotion scores that agents set. An instance may be promoted while it runs. */
final class SimulatedPromotionScores {

    private static final long LIMIT = 3_000_000_000L;
    private static final String PREFIX = "master-";

    private final SimulatedDaemon daemon;
    private long keys;

    SimulatedPromotionScores(SimulatedDaemon daemon) {
        this.daemon = daemon;
    }

    /**
     * Updates the score after every action. An unchanged score is not written.
     *
     * @param exit ends the agent. A probe waits for its write, as crm_master does. Other actions do not, so
     *     that the DC also sees scores that come late.
     */
    void ended(AgentCall call, AgentOutcome outcome, Runnable exit) {
        var write = change(call, outcome);
        if (write.isPresent() && call.action() == AgentAction.MONITOR && !call.isRecurring()) {
            daemon.submit(write.get(), LIMIT, _ -> exit.run());
        } else {
            write.ifPresent(command -> daemon.submit(command, LIMIT, _ -> {}));
            exit.run();
        }
    }

    private Optional<Command> change(AgentCall call, AgentOutcome outcome) {
        if (!daemon.machine().world().hasRoles(new ResourceId(call.resource()))) {
            return Optional.empty();
        }
        boolean runs = call.action() != AgentAction.STOP
                && (outcome.code() == ExitCode.OK || outcome.code() == ExitCode.PROMOTED);
        boolean isGone = call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK;
        var name = PREFIX + call.resource();
        var known = daemon.state().nodes().get(daemon.name());
        if (known == null || !(runs || isGone) || known.attributes().containsKey(name) == runs) {
            return Optional.empty();
        }
        var key = "score-" + daemon.name() + daemon.lifeNumber() + "-" + ++keys;
        return Optional.of(new Command.SetAttributes(key, daemon.name(), daemon.loops().local().mine(),
                new TreeMap<>(Map.of(name, runs ? "10" : "")), Duration.ZERO, daemon.wall()));
    }
}
