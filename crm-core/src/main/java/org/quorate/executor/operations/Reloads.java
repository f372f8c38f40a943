package org.quorate.executor.operations;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.AgentOutcome;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.launch.InstalledAgents;
import org.quorate.model.AgentName;

/** Adds reload support to operations, based on the agents' metadata. */
public final class Reloads implements Operations {

    /** How long a finished start waits for the metadata. */
    private static final Duration METADATA_WAIT = Duration.ofSeconds(1);
    /** How long after a probe the metadata is fetched for a takeover. The first starts go before that. */
    private static final Duration AFTER_PROBE = Duration.ofSeconds(2);

    private final Operations operations;
    private final InstalledAgents catalog;
    private final ScheduledExecutorService timer;
    private final Map<AgentName, CompletableFuture<Optional<AgentMetadata>>> asked;
    private final Set<AgentName> planned = ConcurrentHashMap.newKeySet();

    public Reloads(Operations operations, InstalledAgents catalog, ScheduledExecutorService timer) {
        this.timer = timer;
        asked = new ConcurrentHashMap<>();
        this.operations = operations;
        this.catalog = catalog;
    }

    /** Fetches the reloadable parameters while the agent runs. A start waits for them. */
    public Supplier<SortedSet<String>> ask(AgentCall call) {
        boolean isStarted = switch (call.action()) {
            case START, MIGRATE_FROM, RELOAD_AGENT -> true;
            default -> false;
        };
        boolean isProbe = call.action() == AgentAction.MONITOR && !call.isRecurring();
        if (!call.agent().isOcf() || !(isStarted || isProbe)) {
            return Collections::emptySortedSet;
        }
        if (isProbe) {
            fetchSoon(call.agent());
            return Collections::emptySortedSet;
        }
        var answer = metadata(call.agent());
        return () -> answer.copy()
                .completeOnTimeout(Optional.empty(), METADATA_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join().map(AgentMetadata::reloadable).orElse(Collections.emptySortedSet());
    }

    private void fetchSoon(AgentName agent) {
        if (planned.add(agent)) {
            try {
                var _ = timer.schedule(() -> {
                    planned.remove(agent);
                    var _ = fetch(agent);
                }, AFTER_PROBE.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException _) {
                // The executor has closed.
            }
        }
    }

    /** Runs the call. A reload uses the action name that the agent supports. */
    @Override
    public AgentOutcome run(AgentCall call, AgentRun run) {
        return operations.run(call.action() == AgentAction.RELOAD_AGENT
                ? call.as(metadata(call.agent()).join().flatMap(AgentMetadata::reload).orElse(call.action()))
                : call, run);
    }

    private CompletableFuture<Optional<AgentMetadata>> metadata(AgentName agent) {
        var cached = catalog.cached(agent);
        return cached.isPresent() ? CompletableFuture.completedFuture(cached) : fetch(agent);
    }

    /** Concurrent requests for one agent share a single meta-data call. */
    private CompletableFuture<Optional<AgentMetadata>> fetch(AgentName agent) {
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
