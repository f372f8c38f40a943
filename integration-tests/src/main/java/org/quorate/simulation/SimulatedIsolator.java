package org.quorate.simulation;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.Hold;
import org.quorate.simulation.SimulatedAgentRun.Purpose;
import org.quorate.state.Guard;

/** Releases, pauses and resumes resources for one life of a daemon, like the daemon's {@code Isolator}. */
final class SimulatedIsolator {

    /** With less time than this until the deadline, no agent is started. */
    private static final long LEAST_TIME = 1_000_000;

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final Executor executor;
    private final SimulatedClosings closings;
    /** Identifies the resume of each resource that no pause has overtaken. */
    private final Map<ResourceId, Object> resumes = new HashMap<>();
    private final Map<String, Long> postponed = new HashMap<>();

    SimulatedIsolator(SimulatedDaemon daemon, Executor executor) {
        this.daemon = daemon;
        this.machine = daemon.machine();
        this.executor = executor;
        this.closings = machine.guardian().closings();
    }

    void pause(ResourceId resource) {
        resumes.remove(resource);
        executor.suspend(resource);
        closings.awaitEnd(resource);
        boolean isCertain = closings.has(resource)
                ? machine.services().isPaused(resource)
                : machine.processes().pause(resource);
        if (!isCertain) {
            closings.noteKilled(resource);
        }
        answerSoon(new NodeEvent.Paused(resource, isCertain));
    }

    /** @param isTooLate whether the guardian's deadline for the resource has passed */
    void resume(AgentCall start, Predicate<ResourceId> isTooLate) {
        var resource = new ResourceId(start.resource());
        closings.awaitEnd(resource);
        if (!machine.services().isPaused(resource)) {
            machine.world().excuses().broke(machine, resource);
            answerSoon(new NodeEvent.Resumed(resource, false));
            return;
        }
        if (!closings.reopen(resource) || isTooLate.test(resource)) {
            daemon.offer(new NodeEvent.Closed(resource));
            return;
        }
        var key = new Object();
        resumes.put(resource, key);
        machine.processes().thaw(resource);
        Consumer<Boolean> done = runs -> {
            if (resumes.remove(resource, key)) {
                executor.monitorAtOnce(resource);
                daemon.offer(new NodeEvent.Resumed(resource, runs));
            }
        };
        if (SimulatedCib.hasAddress(resource)) {
            executor.run(key, start, Purpose.ORDERED,
                    (outcome, _) -> {
                        if (!outcome.equals(Executor.STRUCK)) {
                            machine.world().excuses().ended(machine, start, outcome);
                            done.accept(outcome.code() == ExitCode.OK);
                        }
                    });
        } else {
            soon(() -> done.accept(true));
        }
    }

    void kill(ResourceId resource) {
        resumes.remove(resource);
        executor.suspend(resource);
        killNow(resource);
        answerSoon(new NodeEvent.Isolated(resource, "killed"));
    }

    private void killNow(ResourceId resource) {
        closings.awaitEnd(resource);
        machine.processes().kill(resource);
        closings.noteKilled(resource);
    }

    void examine(long basedOn, Set<ResourceId> resources) {
        soon(() -> daemon.offer(new NodeEvent.Examined(basedOn,
                resources.stream().filter(this::isUnguarded)
                        .collect(Collectors.toCollection(TreeSet::new)))));
    }

    private boolean isUnguarded(ResourceId resource) {
        var hold = machine.guardian().orders().holds().get(resource);
        return machine.services().hasEscaped(resource) && (hold == null || hold.guard() != Guard.WATCHDOG);
    }

    private void answerSoon(NodeEvent event) {
        soon(() -> daemon.offer(event));
    }

    private void soon(Runnable what) {
        daemon.life().in(machine.world().dice().millis(1, 12), what);
    }

    /** Runs the chain's demotions and stops in sequence. At the deadline, kills what is left first. */
    void isolate(List<AgentCall> calls, long deadline) {
        calls.forEach(call -> machine.world().harms(machine, new ResourceId(call.resource()), Harm.RELEASED));
        calls.forEach(call -> postponed.remove(call.resource()));
        var chain = new Chain(calls);
        if (deadline != Hold.NEVER && deadline - machine.clock().boot() < LEAST_TIME) {
            chain.expire();
            return;
        }
        chain.runNext();
        chain.expireAt(deadline);
    }

    void postpone(ResourceId resource, long deadline) {
        postponed.put(resource.value(), deadline);
    }

    /** The calls of one chain that have not ended. */
    private final class Chain {

        private final ArrayDeque<AgentCall> left;
        /** Identifies the running call. */
        private Object running = new Object();

        Chain(List<AgentCall> calls) {
            left = new ArrayDeque<>(calls);
        }

        void runNext() {
            var call = left.peek();
            if (call == null) {
                return;
            }
            var key = new Object();
            running = key;
            executor.run(key, call, Purpose.LETTING_GO, (outcome, _) -> {
                if (running.equals(key) && outcome.equals(Executor.STRUCK)) {
                    expire();
                } else if (running.equals(key)) {
                    ended(left.remove(), outcome);
                    runNext();
                }
            });
        }

        private void ended(AgentCall call, AgentOutcome outcome) {
            var resource = new ResourceId(call.resource());
            boolean isDown = outcome.code() == ExitCode.OK;
            if (isDown) {
                machine.world().ended(machine, call, outcome);
            } else {
                killNow(resource);
            }
            if (left.stream().noneMatch(later -> later.resource().equals(call.resource()))) {
                daemon.offer(new NodeEvent.Isolated(resource, isDown ? "let go" : "killed"));
            }
        }

        void expireAt(long deadline) {
            if (deadline == Hold.NEVER) {
                return;
            }
            daemon.life().at(machine.clock().worldAt(deadline), () -> {
                long later = left.stream()
                        .mapToLong(call -> postponed.getOrDefault(call.resource(), deadline))
                        .min().orElse(deadline);
                if (later > deadline) {
                    expireAt(later);
                } else {
                    expire();
                }
            });
        }

        void expire() {
            var late = running;
            running = new Object();
            executor.cancel(late);
            for (var resource : left.stream().map(AgentCall::resource).distinct().map(ResourceId::new)
                    .toList()) {
                killNow(resource);
                daemon.offer(new NodeEvent.Killed(resource));
            }
            runNext();
        }
    }
}
