package org.quorate.daemon.loop;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.ExitCode;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.isolation.Pauses;
import org.quorate.membership.BootClock;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.ReleaseChain;
import org.quorate.node.isolation.ReleaseChain.Ending;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Isolates resources without the cluster: stops them, and kills what has not stopped by the deadline. */
public final class Isolator {

    private static final Logger LOG = LoggerFactory.getLogger(Isolator.class);

    private final LocalExecutor executor;
    private final BootClock clock;
    private final Inbox inbox;
    /** The isolator uses negative tickets, and actions use positive ones. */
    private final AtomicLong lastTicket = new AtomicLong();
    private final ConcurrentMap<Long, CompletableFuture<AgentOutcome>> stops = new ConcurrentHashMap<>();
    /** The later deadlines of the resources that are being released. */
    private final ConcurrentMap<String, Long> postponed = new ConcurrentHashMap<>();

    public Isolator(LocalExecutor executor, BootClock clock, Inbox inbox) {
        this.executor = executor;
        this.clock = clock;
        this.inbox = inbox;
    }

    void isolate(NodeEffect.Isolate isolate) {
        if (isolate.deadlineBootNanos() != Hold.NEVER) {
            executor.pauses().wakeGuardian();
        }
        // Such a start would make this node an owner after it has learned that it must be none.
        executor.runner().cancelQueuedClaims(isolate.chains().stream().flatMap(List::stream)
                .map(AgentCall::resource).collect(Collectors.toSet()));
        for (var calls : isolate.chains()) {
            calls.forEach(call -> postponed.remove(call.resource()));
            var chain = ReleaseChain.of(calls, isolate.deadlineBootNanos());
            var runner = new Runner();
            Thread.ofVirtual().name("isolate").start(() -> runner.run(chain));
        }
    }

    void postpone(NodeEffect.Postpone postpone) {
        postponed.put(postpone.resource().value(), postpone.deadlineBootNanos());
    }

    /** Kills a resource whose agent cannot be called. */
    void kill(ResourceId resource) {
        executor.endMonitors(resource.value());
        var _ = executor.pauses().kill(resource.value()).thenAccept(killed -> inbox.accept(
                new NodeEvent.Isolated(resource,
                        told(resource.value(), "its agent cannot be called", killed))));
    }

    void stopEnded(AgentResult result) {
        var waiting = stops.remove(result.ticket());
        if (waiting != null) {
            waiting.complete(result.outcome());
        }
    }

    /** The guardian begins earlier if it has much to do, and may then cut a stop short. */
    private static Ending ending(AgentOutcome outcome) {
        if (outcome.equals(Pauses.STRUCK)) {
            return Ending.LATE;
        }
        return outcome instanceof AgentOutcome.Exited(var code, _, _) && code == ExitCode.OK
                ? Ending.SUCCEEDED
                : Ending.FAILED;
    }

    private static String told(String resource, String why, Pauses.Killed killed) {
        var how = "killed, as " + why + ": " + killed.processes() + " processes ended, " + killed.addresses()
                + " addresses removed";
        LOG.warn("{} was {}", resource, how);
        return how;
    }

    /** Runs one chain. Only its own thread uses it. */
    private final class Runner {

        private final long begun = clock.nanos();
        /** For each resource that was killed, the description of that. */
        private final Map<String, String> killed = new HashMap<>();

        void run(ReleaseChain whole) {
            var chain = whole;
            while (!chain.left().isEmpty()) {
                var step = chain.after(perform(chain));
                kill(step.toKill());
                step.finished().ifPresent(this::finish);
                chain = step.rest();
            }
        }

        private void finish(AgentCall last) {
            inbox.accept(new NodeEvent.Isolated(new ResourceId(last.resource()), killed.getOrDefault(
                    last.resource(),
                    last.action() == AgentAction.DEMOTE ? QuorumLossRecord.DEMOTED : "stopped")));
        }

        /** Kills the resources of these calls, all at once. */
        private void kill(List<AgentCall> left) {
            long waitedMs = Duration.ofNanos(clock.nanos() - begun).toMillis();
            var kills = new HashMap<String, CompletableFuture<String>>();
            for (var call : left) {
                var why = "its " + call.action().word() + " had not succeeded after " + waitedMs + " ms";
                kills.put(call.resource(), kill(call.resource(), why));
            }
            kills.forEach((resource, how) -> killed.putIfAbsent(resource, how.join()));
        }

        private CompletableFuture<String> kill(String resource, String why) {
            boolean isFirst = !killed.containsKey(resource);
            executor.endMonitors(resource);
            return executor.pauses().kill(resource).thenApply(found -> {
                if (isFirst) {
                    inbox.accept(new NodeEvent.Killed(new ResourceId(resource)));
                }
                return told(resource, why, found);
            });
        }

        /** The time that the chain has left, in nanoseconds. */
        private long timeFor(ReleaseChain chain) {
            long earliest = chain.deadline(postponed);
            return earliest == Hold.NEVER ? Long.MAX_VALUE : earliest - clock.nanos();
        }

        /**
         * Runs the chain's first call. Without a deadline, its timeout and those of the calls that it
         * queues behind limit the wait.
         */
        private Ending perform(ReleaseChain chain) {
            long left = timeFor(chain);
            if (left <= 0) {
                return Ending.LATE;
            }
            var ticket = lastTicket.decrementAndGet();
            var ended = new CompletableFuture<AgentOutcome>();
            stops.put(ticket, ended);
            executor.runner().run(ticket, chain.left().getFirst());
            for (; left > 0; left = timeFor(chain)) {
                try {
                    return ending(ended.get(left, TimeUnit.NANOSECONDS));
                } catch (TimeoutException _) {
                    // The deadline may have been postponed.
                } catch (ExecutionException _) {
                    break;
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    return Ending.FAILED;
                }
            }
            executor.runner().cancel(ticket);
            return Ending.LATE;
        }
    }
}
