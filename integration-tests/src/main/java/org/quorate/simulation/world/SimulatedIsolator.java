package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.ReleaseChain;
import org.quorate.node.isolation.ReleaseChain.Ending;
import org.quorate.simulation.scenario.SimulatedCib;
import org.quorate.simulation.world.SimulatedAgentRun.Purpose;
import org.quorate.state.Guard;

/** Releases, pauses and resumes resources for one life of a daemon, like the daemon's {@code Isolator}. */
final class SimulatedIsolator {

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

    /** A start that finds its service running leaves no process that the guardian can find. */
    void ended(AgentCall call, AgentOutcome outcome) {
        var resource = new ResourceId(call.resource());
        if (call.action() == AgentAction.START && outcome.code().isHealthy() && isUnguarded(resource)) {
            daemon.offer(new NodeEvent.Escaped(resource));
        }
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

    void isolate(List<AgentCall> calls, long deadline) {
        calls.forEach(call -> machine.world().harms(machine, new ResourceId(call.resource()), Harm.RELEASED));
        calls.forEach(call -> postponed.remove(call.resource()));
        run(ReleaseChain.of(calls, deadline));
    }

    void postpone(ResourceId resource, long deadline) {
        postponed.put(resource.value(), deadline);
    }

    private void run(ReleaseChain chain) {
        if (!chain.left().isEmpty()) {
            new FirstCall(chain).begin();
        }
    }

    /** The running call of a chain. */
    private final class FirstCall {

        private final ReleaseChain chain;
        private boolean hasEnded;

        FirstCall(ReleaseChain chain) {
            this.chain = chain;
        }

        void begin() {
            long deadline = chain.deadline(postponed);
            if (deadline <= machine.clock().boot()) {
                end(Ending.LATE);
                return;
            }
            var call = chain.left().getFirst();
            executor.run(this, call, Purpose.LETTING_GO, (outcome, _) -> {
                if (!hasEnded && outcome.code() == ExitCode.OK) {
                    machine.world().ended(machine, call, outcome);
                    end(Ending.SUCCEEDED);
                } else {
                    end(outcome.equals(Executor.STRUCK) ? Ending.LATE : Ending.FAILED);
                }
            });
            expireAt(deadline);
        }

        private void expireAt(long deadline) {
            if (deadline == Hold.NEVER || hasEnded) {
                return;
            }
            daemon.life().at(machine.clock().worldAt(deadline), () -> {
                if (chain.deadline(postponed) > deadline) {
                    expireAt(chain.deadline(postponed));
                } else {
                    end(Ending.LATE);
                }
            });
        }

        private void end(Ending ending) {
            if (hasEnded) {
                return;
            }
            hasEnded = true;
            executor.cancel(this);
            var step = chain.after(ending);
            for (var call : step.toKill()) {
                killNow(new ResourceId(call.resource()));
                daemon.offer(new NodeEvent.Killed(new ResourceId(call.resource())));
            }
            step.finished().ifPresent(call -> daemon.offer(new NodeEvent.Isolated(
                    new ResourceId(call.resource()), ending == Ending.SUCCEEDED ? "let go" : "killed")));
            run(step.rest());
        }
    }
}
