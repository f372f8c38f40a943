package org.quorate.executor.isolation;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.rules.KillableAgents;

/**
 * Finds services that run although none of their processes is tracked, as after a restart by hand. Killing
 * would not end them. Thread-safe.
 */
public final class EscapedServices {

    private final ResourceProcesses processes;
    private final ResourceTraces traces;
    private final Path operations;
    /** For each resource whose service is a process and may run, the last call that showed that. */
    private final Map<String, AgentCall> running = new ConcurrentHashMap<>();
    /** A tracked process of each. While it lives, no search is needed. */
    private final Map<String, Stat> witnesses = new ConcurrentHashMap<>();
    private final Set<String> escaped = ConcurrentHashMap.newKeySet();
    private volatile Consumer<String> listener = _ -> {};

    /**
     * Judges services by their tracked processes.
     *
     * @param operations the records of running agents
     */
    public EscapedServices(ResourceProcesses processes, ResourceTraces traces, Path operations) {
        this.processes = processes;
        this.traces = traces;
        this.operations = operations;
    }

    /** Sets who is told of a resource each time that a start or monitor finds it escaped. */
    public void tell(Consumer<String> changed) {
        listener = changed;
    }

    /** Call after each agent call. */
    public void ended(AgentCall call, AgentOutcome outcome) {
        var resource = call.resource();
        if (!KillableAgents.runsAProcess(call.agent())) {
            return;
        }
        boolean looks = call.action() == AgentAction.START || call.action() == AgentAction.MONITOR;
        if (looks && outcome.code().isHealthy()) {
            running.put(resource, call);
            if (look(resource)) {
                listener.accept(resource);
            }
        } else if (call.action() == AgentAction.START) {
            // A failed start may leave the service running, so a later look must find a process.
            running.put(resource, call);
        } else if (outcome
                .code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
            running.remove(resource);
            witnesses.remove(resource);
            escaped.remove(resource);
        }
    }

    /** Whether the resource had escaped at the last look. */
    public boolean has(String resource) {
        return escaped.contains(resource);
    }

    /** Looks now, and may read a pid file. Returns whether the resource has escaped. */
    public boolean look(String resource) {
        var call = running.get(resource);
        if (call == null) {
            return false;
        }
        traces.readPidFiles(call);
        if (hasWitness(resource)) {
            escaped.remove(resource);
            return false;
        }
        escaped.add(resource);
        return true;
    }

    /** The process that showed at the last look that the resource is tracked. */
    Optional<Long> witness(String resource) {
        return Optional.ofNullable(witnesses.get(resource)).filter(OrphanAgents::isThere).map(Stat::pid);
    }

    private boolean hasWitness(String resource) {
        var known = witnesses.get(resource);
        if (known != null && OrphanAgents.isThere(known)) {
            return true;
        }
        // A running monitor is a process of the resource too, but proves nothing.
        var found = processes.any(resource, stat -> !OrphanAgents.isOfAnAgent(stat, operations));
        found.ifPresent(stat -> witnesses.put(resource, stat));
        return found.isPresent();
    }
}
