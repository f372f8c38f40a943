package org.quorate.daemon;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.ExitCode;
import org.quorate.executor.LocalExecutor;
import org.quorate.membership.BootClock;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Isolates resources without the cluster: stops them, and kills what has not stopped by the deadline. */
final class Isolator {

    private static final Logger LOG = LoggerFactory.getLogger(Isolator.class);
    private static final Duration SHORTEST = Duration.ofMillis(1);

    private final LocalExecutor executor;
    private final BootClock clock;
    private final Inbox inbox;
    /** The isolator uses negative tickets, and actions use positive ones. */
    private final AtomicLong lastTicket = new AtomicLong();
    private final ConcurrentMap<Long, CompletableFuture<AgentOutcome>> stops = new ConcurrentHashMap<>();

    Isolator(LocalExecutor executor, BootClock clock, Inbox inbox) {
        this.executor = executor;
        this.clock = clock;
        this.inbox = inbox;
    }

    void isolate(NodeEffect.Isolate isolate) {
        for (var chain : isolate.chains()) {
            Thread.ofVirtual().name("isolate").start(() -> isolate(chain, isolate.deadlineBootNanos()));
        }
    }

    void stopEnded(AgentResult result) {
        var waiting = stops.remove(result.ticket());
        if (waiting != null) {
            waiting.complete(result.outcome());
        }
    }

    private void isolate(List<AgentCall> chain, long deadline) {
        for (int i = 0; i < chain.size(); i++) {
            var call = chain.get(i);
            boolean isLast = i + 1 == chain.size()
                    || !chain.get(i + 1).resource().equals(call.resource());
            long begun = clock.nanos();
            var how = stop(call, deadline)
                    ? call.action() == AgentAction.DEMOTE ? QuorumLossRecord.DEMOTED : "stopped"
                    : kill(call, Duration.ofNanos(clock.nanos() - begun));
            if (isLast) {
                inbox.accept(
                        new NodeEvent.Isolated(new ResourceId(call.resource()), how));
            }
        }
    }

    /**
     * Kills the resource and describes the result. Other nodes take over soon, however long a stop would
     * take.
     */
    private String kill(AgentCall call, Duration waited) {
        int processes = executor.processes().kill(call.resource());
        int addresses = executor.removeAddresses(call.resource());
        var how = "killed, as its " + call.action().word() + " had not succeeded after " + waited.toMillis()
                + " ms: " + processes + " processes ended, " + addresses + " addresses removed"
                + (processes + addresses == 0
                        ? "; nothing of it was found, check whether it still runs"
                        : "");
        LOG.warn("without quorum {} was {}", call.resource(), how);
        return how;
    }

    /** Whether the stop succeeded in time. */
    private boolean stop(AgentCall call, long deadline) {
        var left = Duration.ofNanos(deadline - clock.nanos());
        if (left.compareTo(SHORTEST) < 0) {
            return false;
        }
        var ticket = lastTicket.decrementAndGet();
        var ended = new CompletableFuture<AgentOutcome>();
        stops.put(ticket, ended);
        executor.runner().run(ticket,
                call.within(left.compareTo(call.timeout()) < 0 ? left : call.timeout()));
        try {
            var outcome = ended.get(left.toNanos(), TimeUnit.NANOSECONDS);
            return outcome instanceof AgentOutcome.Exited(var code, _, _) && code == ExitCode.OK;
        } catch (TimeoutException | ExecutionException e) {
            executor.runner().cancel(ticket);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
