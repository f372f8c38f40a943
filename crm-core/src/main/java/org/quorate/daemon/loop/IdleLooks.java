package org.quorate.daemon.loop;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.AgentRunner;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.model.ResourceId;
import org.quorate.node.IdleResources;
import org.quorate.node.LocalState;
import org.quorate.state.Command;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes this node's {@link IdleResources}, one at a time. Only a probe that finds its resource running has
 * any effect. Methods run on the loop's thread unless they say otherwise.
 */
final class IdleLooks {

    private static final Logger LOG = LoggerFactory.getLogger(IdleLooks.class);
    /** The time from the end of one round to the next. */
    static final Duration BETWEEN_ROUNDS = Duration.ofMinutes(3);
    /** A round through a thousand resources must not load the machine. */
    static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private record Look(long ticket, ResourceId resource, CompletableFuture<AgentOutcome> outcome) {}

    private final AgentRunner runner;
    private final LongSupplier tickets;
    private final Consumer<Command> log;
    private final Queue<ResourceId> round = new ArrayDeque<>();
    private volatile Optional<Look> open = Optional.empty();
    private long nextAt = Long.MIN_VALUE;

    IdleLooks(AgentRunner runner, LongSupplier tickets, Consumer<Command> log) {
        this.runner = runner;
        this.tickets = tickets;
        this.log = log;
    }

    /** Call after each step. A node that has a lease takes several a second. */
    void advance(LocalState local, long now) {
        if (nextAt == Long.MIN_VALUE) {
            // A daemon that has just started probes everything anyway.
            nextAt = now + BETWEEN_ROUNDS.toNanos();
        }
        if (open.isPresent()) {
            open.filter(look -> look.outcome().isDone()).ifPresent(look -> ended(local, look));
        } else if (now >= nextAt) {
            if (round.isEmpty()) {
                round.addAll(local.cluster().resources().keySet());
            }
            Optional.ofNullable(round.poll()).ifPresent(id -> begin(local, id));
            nextAt = now + (round.isEmpty() ? BETWEEN_ROUNDS : BETWEEN_LOOKS).toNanos();
        }
    }

    private void begin(LocalState local, ResourceId id) {
        IdleResources.probe(local, id).ifPresent(call -> {
            var look = new Look(tickets.getAsLong(), id, new CompletableFuture<>());
            open = Optional.of(look);
            runner.run(look.ticket(), call);
        });
    }

    private void ended(LocalState local, Look look) {
        open = Optional.empty();
        if (ResourceTraces.isActive(look.outcome().join().code())
                && IdleResources.probe(local, look.resource()).isPresent()) {
            LOG.warn("{} runs on this node, though the cluster has not started it here", look.resource());
            log.accept(IdleResources.refresh(local, look.resource(), Instant.now()));
        }
    }

    /** Call before any action. A start must not wait behind a look that hangs. */
    void giveWay() {
        open.ifPresent(look -> runner.cancel(look.ticket()));
    }

    /** Returns whether the result is that of a look. Thread-safe. */
    boolean take(AgentResult result) {
        return open.filter(look -> look.ticket() == result.ticket())
                .map(look -> look.outcome().complete(result.outcome())).isPresent();
    }
}
