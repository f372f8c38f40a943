package org.quorate.executor.operations;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.agent.NearTimeout;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.Posix;
import org.quorate.model.OperationTimes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies {@link OperationTimes} to operations. Until a monitor's first run is due, it reports the result of
 * the preceding start or promotion, so no transition waits for that run. Thread-safe.
 */
public final class TimedOperations implements Operations {

    private static final Logger LOG = LoggerFactory.getLogger(TimedOperations.class);

    /** The longest run that was warned of, by resource and action. */
    private final Map<String, Duration> longest = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private final Operations operations;
    private final Map<String, BroughtUp> broughtUp = new ConcurrentHashMap<>();

    /** When a resource's last action succeeded, and the code that a monitor would return. */
    private record BroughtUp(Instant at, Duration bootTime, ExitCode state) {}

    public TimedOperations(InstantSource clock, Operations operations) {
        this.clock = clock;
        this.operations = operations;
    }

    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        if (call.isRecurring()) {
            var up = broughtUp.get(call.resource());
            return up != null && untilFirst(call).isPositive()
                    ? new AgentOutcome.Exited(up.state(), "", "")
                    : measured(call, run);
        }
        var delay = OperationTimes.told(call.meta()).delay();
        if (delay.isPositive() && !run.pause(delay)) {
            return new AgentOutcome.CouldNotRun("cancelled");
        }
        var outcome = measured(call, run);
        switch (call.action()) {
            case START, MIGRATE_FROM, DEMOTE -> note(call, outcome, ExitCode.OK);
            case PROMOTE -> note(call, outcome, ExitCode.PROMOTED);
            case STOP, MIGRATE_TO, MONITOR -> broughtUp.remove(call.resource());
            case NOTIFY, RELOAD, RELOAD_AGENT, META_DATA, VALIDATE_ALL -> {
                // These do not change the state.
            }
        }
        return outcome;
    }

    /** Warns if a run comes close to its timeout and is the longest so far. */
    private AgentOutcome measured(AgentCall call, AgentRun run) {
        long began = System.nanoTime();
        var outcome = operations.run(call, run);
        var took = Duration.ofNanos(System.nanoTime() - began);
        NearTimeout.warning(call.action().word(), took, call.timeout()).ifPresent(warning -> {
            var key = call.resource() + " " + call.action();
            if (outcome.code().isHealthy() && took.compareTo(longest.getOrDefault(key, Duration.ZERO)) > 0) {
                longest.put(key, took);
                LOG.warn("{}: {}", call.resource(), warning);
            }
        });
        return outcome;
    }

    private void note(AgentCall call, AgentOutcome outcome, ExitCode state) {
        if (outcome.code() == ExitCode.OK) {
            broughtUp.put(call.resource(), new BroughtUp(clock.instant(), Posix.bootTime(), state));
        } else {
            broughtUp.remove(call.resource());
        }
    }

    /** The time until the next run of a recurring monitor. */
    public Duration rest(AgentCall call) {
        var first = untilFirst(call);
        return first.isPositive()
                ? first
                : OperationTimes.told(call.meta()).rest(clock.instant(), interval(call));
    }

    private Duration untilFirst(AgentCall call) {
        var up = broughtUp.get(call.resource());
        return up == null
                ? Duration.ZERO
                : OperationTimes.told(call.meta()).untilFirst(up.at(), interval(call)).plus(up.bootTime())
                        .minus(Posix.bootTime());
    }

    private static Duration interval(AgentCall call) {
        return Duration.ofMillis(Math.max(1, Long.parseLong(call.meta().getOrDefault("interval", "0"))));
    }
}
