package org.quorate.executor.operations;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Shortage;
import org.quorate.executor.launch.AgentRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a probe, stop, demotion or reload whose agent never ran, until its timeout. Its failure would
 * restart a healthy service, or get the node fenced. Thread-safe.
 */
final class RepeatedOperations implements Operations {

    private static final Logger LOG = LoggerFactory.getLogger(RepeatedOperations.class);
    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final Set<AgentAction> REPEATED = EnumSet.of(AgentAction.MONITOR, AgentAction.STOP,
            AgentAction.DEMOTE, AgentAction.RELOAD, AgentAction.RELOAD_AGENT);

    private final Operations agents;
    /** The resources that were seen running. Their agents work here, so one that is gone may come back. */
    private final Set<String> running = ConcurrentHashMap.newKeySet();

    RepeatedOperations(Operations agents) {
        this.agents = agents;
    }

    /** The last attempt gets the whole timeout too, because a stop that is cut short fails for certain. */
    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        long end = System.nanoTime() + call.timeout().toNanos();
        var outcome = agents.run(call, run);
        if (mayBeRepeated(call, outcome) && !run.isCancelled()) {
            LOG.warn("the {} of {} could not be run, and is repeated: {}", call.action().word(),
                    call.resource(), outcome.whyNotRun().orElseThrow());
        }
        while (mayBeRepeated(call, outcome) && end - System.nanoTime() > 0 && run.pause(PAUSE)) {
            outcome = agents.run(call, run);
        }
        if (outcome.code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)
                && !call.isRecurring()) {
            running.remove(call.resource());
        } else if (outcome.code().isHealthy()
                && (call.action().activates() || call.action() == AgentAction.MONITOR)) {
            running.add(call.resource());
        }
        return outcome;
    }

    private boolean mayBeRepeated(AgentCall call, AgentOutcome outcome) {
        return REPEATED.contains(call.action()) && !call.isRecurring() && outcome.whyNotRun()
                .filter(why -> Shortage.explains(why) || running.contains(call.resource())).isPresent();
    }
}
