package org.quorate.simulation;

import java.time.Duration;
import java.util.Map;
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

    /** Updates the score after every action. An unchanged score is not written. */
    void ended(AgentCall call, AgentOutcome outcome) {
        if (!daemon.machine().world().hasRoles(new ResourceId(call.resource()))) {
            return;
        }
        boolean runs = call.action() != AgentAction.STOP
                && (outcome.code() == ExitCode.OK || outcome.code() == ExitCode.PROMOTED);
        boolean isGone = call.action() == AgentAction.STOP && outcome.code() == ExitCode.OK;
        var name = PREFIX + call.resource();
        var known = daemon.state().nodes().get(daemon.name());
        if (known == null || !(runs || isGone) || known.attributes().containsKey(name) == runs) {
            return;
        }
        daemon.submit(new Command.SetAttributes("score-" + daemon.name() + daemon.lifeNumber() + "-" + ++keys,
                daemon.name(), daemon.loops().local().mine(), new TreeMap<>(Map.of(name, runs ? "10" : "")),
                Duration.ZERO, daemon.wall()), LIMIT, _ -> {});
    }
}
