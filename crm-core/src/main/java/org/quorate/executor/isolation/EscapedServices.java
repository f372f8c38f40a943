package org.quorate.executor.isolation;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AttributePublisher;
import org.quorate.agent.ExitCode;
import org.quorate.executor.launch.AgentFiles;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.MountTable;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.operations.MountedDevices;
import org.quorate.executor.operations.Operations;
import org.quorate.executor.tracking.Doubt;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.rules.KillableAgents;

/**
 * Finds the services that rest on a kill, but that killing would not end (docs/design/isolation.md). It
 * decides when to look, and {@link RunningInstance} has the evidence. Thread-safe.
 */
public final class EscapedServices implements AutoCloseable {

    /** The pauses between the looks after a start, which may return before its wrapper script has got far. */
    private static final List<Duration> PAUSES = List.of(Duration.ZERO, Duration.ofMillis(500),
            Duration.ofMillis(1500), Duration.ofSeconds(2), Duration.ofSeconds(4));
    /** Up to this look a new mount is the start's. At this look a process that began with it is a service. */
    private static final int SETTLED = 2;
    /** The longest time for the monitor before a start. */
    private static final Duration ASKING = Duration.ofSeconds(10);

    private final RunningInstance.Sources sources;
    private final MountedDevices mounts;
    private final ProcesslessServices processless;
    private final AttributePublisher bulletin;
    private final Map<String, RunningInstance> running = new ConcurrentHashMap<>();
    private final Set<String> published = ConcurrentHashMap.newKeySet();
    private volatile Consumer<String> listener = _ -> {};

    /**
     * Judges services by the processes that the node holds.
     *
     * @param bulletin gets the reason of each doubt, for status
     */
    public EscapedServices(HeldProcesses held, ResourceTraces traces, MountedDevices mounts,
            AgentFiles files, AttributePublisher bulletin) throws IOException {
        var folders = held.settings().folders();
        processless = new ProcesslessServices(files, folders.agentState());
        var notes = new InstanceNotes(folders.run());
        sources = new RunningInstance.Sources(held, traces, notes, this::heldByAll);
        this.mounts = mounts;
        this.bulletin = bulletin;
    }

    /** Sets who is told of a resource each time that there is a doubt. It may then {@link #prove} it. */
    public void tell(Consumer<String> changed) {
        listener = changed;
    }

    /** Runs an agent call, and looks at what it has started or found. */
    public AgentOutcome run(AgentCall call, AgentRun run, Operations agents) {
        if (!KillableAgents.mayRunAProcess(call.agent())) {
            return agents.run(call, run);
        }
        if (call.action() == AgentAction.START) {
            return start(call, run, agents);
        }
        var outcome = agents.run(call, run);
        if (call.action() == AgentAction.MONITOR && outcome.code().isHealthy()) {
            var instance = instance(call);
            if (instance.restsOnAKill()
                    && (instance.look().isPresent() || isUnitLoose(instance))) {
                listener.accept(call.resource());
            }
        } else if (outcome
                .code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
            forget(call.resource());
        }
        return outcome;
    }

    private RunningInstance instance(AgentCall call) {
        var instance = running.computeIfAbsent(call.resource(), _ -> new RunningInstance(call, sources));
        instance.seenBy(call);
        return instance;
    }

    private boolean isUnitLoose(RunningInstance instance) {
        return sources.held().units().isLoose(instance.call());
    }

    /**
     * A start that leaves no process has a service without one, such as a firewall rule. But it may also have
     * found the service running, and only a monitor before it can tell the two apart.
     */
    private AgentOutcome start(AgentCall call, AgentRun run, Operations agents) {
        var resource = call.resource();
        var half = call.timeout().dividedBy(2).plusMillis(1);
        boolean wasStopped = !running.containsKey(resource) && processless.mayInclude(call)
                && agents
                        .run(call.as(AgentAction.MONITOR).within(half.compareTo(ASKING) < 0 ? half : ASKING),
                                run)
                        .code() == ExitCode.NOT_RUNNING;
        var effects = KillableAgents.runsAnyProgram(call.agent())
                ? Optional.of(StartEffects.beginning())
                : Optional.<StartEffects>empty();
        var outcome = agents.run(call, run);
        long endedTicks = ProcessTable.ticksNow();
        // A failed start may leave the service running, so a later look must find a process.
        var instance = instance(call);
        effects.ifPresent(began -> lookForMounts(instance, began));
        if (outcome.code().isHealthy() && instance.restsOnAKill()) {
            if (wasStopped) {
                sources.notes().setProcessless(resource, true);
            }
            if (instance.look().isPresent()) {
                listener.accept(resource);
            }
            effects.ifPresent(began -> Thread.ofVirtual().name("settle-" + resource)
                    .start(() -> settle(instance, began, endedTicks)));
        }
        return outcome;
    }

    private void settle(RunningInstance instance, StartEffects effects, long endedTicks) {
        var resource = instance.call().resource();
        boolean wasHeld = false;
        for (int look = 0; look < PAUSES.size() && instance.doubt().isEmpty(); look++) {
            try {
                Thread.sleep(PAUSES.get(look));
            } catch (InterruptedException e) {
                return;
            }
            if (!instance.equals(running.get(resource))) {
                return;
            }
            if (look <= SETTLED) {
                lookForMounts(instance, effects);
            }
            instance.lookForClients();
            wasHeld |= instance.noteProcesses() && look > 0;
            if (look == SETTLED && !wasHeld && sources.notes().isProcessless(resource)
                    && !sources.held().units().waitsForWork(instance.call())) {
                effects.stranger(endedTicks, heldByAll())
                        .ifPresent(process -> instance.disprove(Doubt.byNature(
                                "its start has left only " + ProcessTable.describe(process.pid())
                                        + ", out of reach")));
            }
            if (instance.doubt().isPresent() || (look == 0 && isUnitLoose(instance))) {
                listener.accept(resource);
            }
        }
    }

    private void lookForMounts(RunningInstance instance, StartEffects effects) {
        effects.mountAmong(MountTable.own(), point -> mounts.isOfAnother(instance.call().resource(), point))
                .ifPresent(
                        mount -> instance.disprove(Doubt.byNature("its start has mounted " + mount.point())));
    }

    private Set<Long> heldByAll() {
        return running.keySet().stream().flatMap(resource -> sources.held().all(resource).stream())
                .map(Stat::pid).collect(Collectors.toSet());
    }

    private void forget(String resource) {
        var instance = running.remove(resource);
        if (instance != null) {
            instance.end();
        }
        sources.notes().forget(resource);
        sources.held().units().forget(resource);
        retract(resource);
    }

    /** Whether killing would not have ended the resource at the last look. */
    public boolean has(String resource) {
        return Optional.ofNullable(running.get(resource)).flatMap(RunningInstance::doubt).isPresent();
    }

    /**
     * Takes hold of a resource that has a deadline: reads its pid files, and forbids systemd to restart its
     * unit. That may take seconds.
     *
     * @param isKillable whether the configuration now says that a kill ends it
     * @return why a kill would not end it all the same
     */
    public Optional<Doubt> prove(String resource, boolean isKillable) {
        var instance = running.get(resource);
        if (instance == null) {
            return Optional.empty();
        }
        instance.setRestsOnAKill(isKillable);
        var doubt = isKillable ? instance.prove() : Optional.<Doubt>empty();
        doubt.ifPresentOrElse(found -> publish(resource, found), () -> retract(resource));
        return doubt;
    }

    private void publish(String resource, Doubt doubt) {
        published.add(resource);
        bulletin.say(KillableAgents.doubtAttribute(resource), doubt.text());
    }

    private void retract(String resource) {
        if (published.remove(resource)) {
            bulletin.say(KillableAgents.doubtAttribute(resource), "");
        }
    }

    /** A process of the resource that only a search has found. */
    Optional<Long> witness(String resource) {
        return Optional.ofNullable(running.get(resource)).flatMap(RunningInstance::searched).map(Stat::pid);
    }

    /** Ends the looks after starts. */
    @Override
    public void close() {
        running.clear();
    }
}
