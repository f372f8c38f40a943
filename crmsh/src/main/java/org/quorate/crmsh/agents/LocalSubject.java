package org.quorate.crmsh.agents;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.trial.TriedAgent;
import org.quorate.executor.AgentBench;

/** Runs a local agent as a one-node cluster would. */
final class LocalSubject implements TriedAgent {

    /** The resource id that the agent sees. */
    private static final String RESOURCE = "trial";
    /** The timeout if the agent advises none. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final String INTERVAL_MS = "10000";

    private final AgentBench bench;
    private final ConfiguredAgent candidate;
    private boolean isStarted;

    LocalSubject(AgentBench bench, ConfiguredAgent candidate) {
        this.bench = bench;
        this.candidate = candidate;
    }

    @Override
    public Answer ask(AgentAction action) {
        if (action == AgentAction.START || action == AgentAction.STOP) {
            isStarted = action == AgentAction.START;
        }
        var metadata = candidate.metadata();
        return bench.ask(new AgentCall(RESOURCE, metadata.name(), action, candidate.parameters(),
                meta(action), metadata.timeout(action).orElse(TIMEOUT)));
    }

    /** A monitor before the start is a probe, so it has no interval. */
    private SortedMap<String, String> meta(AgentAction action) {
        var meta = new TreeMap<>(candidate.meta());
        if (candidate.isPromotable()) {
            for (var name : List.of("clone-max", "clone-node-max", "promoted-max", "promoted-node-max",
                    "master-max", "master-node-max")) {
                meta.putIfAbsent(name, "1");
            }
            meta.putIfAbsent("clone", "0");
        }
        if (action == AgentAction.MONITOR && isStarted) {
            meta.put("interval", INTERVAL_MS);
        }
        return meta;
    }

    @Override
    public int kill() {
        return bench.kill(RESOURCE);
    }

    @Override
    public List<String> running() {
        return bench.running(RESOURCE);
    }
}
