package org.quorate.executor;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.AgentOutcome;
import org.quorate.model.AgentName;

/** Adds reload support to operations, based on the agents' metadata. */
final class Reloads implements Operations {

    /** How long a finished start waits for the metadata. */
    private static final Duration METADATA_WAIT = Duration.ofSeconds(1);

    private final Operations operations;
    private final AgentCatalog catalog;
    private final Map<AgentName, CompletableFuture<Optional<AgentMetadata>>> asked;

    Reloads(Operations operations, AgentCatalog catalog) {
        asked = new ConcurrentHashMap<>();
        this.operations = operations;
        this.catalog = catalog;
    }

    /**
     * Fetches the reloadable parameters while the agent runs. A start waits for them. The preceding probe has
     * usually fetched them already.
     */
    Supplier<SortedSet<String>> ask(AgentCall call) {
        boolean isStarted = switch (call.action()) {
            case START, MIGRATE_FROM, RELOAD_AGENT -> true;
            default -> false;
        };
        boolean isProbe = call.action() == AgentAction.MONITOR && !call.isRecurring();
        if (!call.agent().isOcf() || !(isStarted || isProbe)) {
            return Collections::emptySortedSet;
        }
        var answer = metadata(call.agent());
        return isProbe
                ? Collections::emptySortedSet
                : () -> answer.copy()
                        .completeOnTimeout(Optional.empty(), METADATA_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                        .join().map(AgentMetadata::reloadable).orElse(Collections.emptySortedSet());
    }

    /** Runs the call. A reload uses the action name that the agent supports. */
    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        return operations.run(call.action() == AgentAction.RELOAD_AGENT
                ? call.as(metadata(call.agent()).join().flatMap(AgentMetadata::reload).orElse(call.action()))
                : call, run);
    }

    /** Concurrent requests for one agent share a single meta-data call. */
    private CompletableFuture<Optional<AgentMetadata>> metadata(AgentName agent) {
        return asked.computeIfAbsent(agent, _ -> {
            var answer = new CompletableFuture<Optional<AgentMetadata>>();
            Thread.ofVirtual().name("metadata").start(() -> {
                answer.complete(catalog.metadata(agent) instanceof AgentCatalog.Lookup.Found(var metadata)
                        ? Optional.of(metadata)
                        : Optional.empty());
                asked.remove(agent, answer);
            });
            return answer;
        });
    }
}
