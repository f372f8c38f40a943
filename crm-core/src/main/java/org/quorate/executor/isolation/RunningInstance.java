package org.quorate.executor.isolation;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.quorate.agent.AgentCall;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.tracking.Doubt;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.rules.KillableAgents;

/**
 * One life of a service on this node, and the evidence on whether a kill would end it
 * (docs/design/isolation.md). Thread-safe.
 */
final class RunningInstance {

    /** A younger process may only be finishing the start, as one that announces an address does. */
    private static final Duration SERVICE_AGE = Duration.ofSeconds(7);
    /** The limit of top-level processes that are remembered. */
    private static final int MOST_LEADERS = 8;

    /**
     * Where the evidence comes from.
     *
     * @param ofResources the held processes of all resources
     */
    record Sources(HeldProcesses held, ResourceTraces traces, InstanceNotes notes,
            Supplier<Set<Long>> ofResources) {}

    private final String resource;
    private final Sources sources;
    /** The last call that showed that it may run. */
    private volatile AgentCall call;
    private volatile boolean restsOnAKill;
    /** What lasts as long as the instance. */
    private volatile Optional<Doubt> lasting;
    /** The result of the last look. */
    private volatile Optional<Doubt> latest = Optional.empty();
    /** A process that only a search has found. */
    private volatile Optional<Stat> searched = Optional.empty();
    private volatile boolean areClientsKnown;
    /** Guards the note. A look holds the other lock, and may hang on a pid file's disk. */
    private final Object noting = new Object();
    private boolean hasEnded;
    /** The held top-level processes, with their command lines. While all of them live, nothing is new. */
    private final Map<Stat, List<String>> leaders = new HashMap<>();

    RunningInstance(AgentCall call, Sources sources) {
        this.call = call;
        this.sources = sources;
        resource = call.resource();
        restsOnAKill = KillableAgents.hasProcessesToKill(call.agent(), call.meta());
        lasting = sources.notes().doubt(resource);
    }

    AgentCall call() {
        return call;
    }

    void seenBy(AgentCall later) {
        call = later;
    }

    boolean restsOnAKill() {
        return restsOnAKill;
    }

    /** The configuration may have changed since the start. */
    void setRestsOnAKill(boolean does) {
        restsOnAKill = does;
    }

    Optional<Doubt> doubt() {
        return lasting.or(() -> latest);
    }

    Optional<Stat> searched() {
        return searched.filter(OrphanAgents::isThere);
    }

    /** Keeps the first such evidence. */
    void disprove(Doubt doubt) {
        synchronized (noting) {
            if (lasting.isEmpty() && !hasEnded) {
                lasting = Optional.of(doubt);
                sources.notes().note(resource, doubt);
            }
        }
    }

    /** A look that is still under way must leave no note for the next instance. */
    void end() {
        synchronized (noting) {
            hasEnded = true;
        }
    }

    /** Returns why a kill would not end it. Call it only while it should be running. */
    synchronized Optional<Doubt> look() {
        if (lasting.isEmpty() && ProcessTable.isReadable()) {
            // A shortage of descriptors may come and go within one look, so a doubt needs two.
            var found = lookAtProcesses();
            if (found.isPresent() && latest.isEmpty()) {
                found = lookAtProcesses();
            }
            latest = ProcessTable.isReadable() ? found : latest;
        }
        return doubt();
    }

    /** Like {@link #look}, but first takes hold of its unit. */
    Optional<Doubt> prove() {
        if (lasting.isEmpty()) {
            sources.held().units().takeHold(call).ifPresent(this::disprove);
        }
        if (look().isEmpty() && !areClientsKnown) {
            lookForClients();
        }
        return doubt();
    }

    /** Notes its present processes, and judges nothing. Returns whether it has any. */
    synchronized boolean noteProcesses() {
        var found = sources.held().leaders(resource);
        remember(found);
        noteAge(found);
        return !found.isEmpty();
    }

    private void noteAge(Collection<Stat> living) {
        long youngest = ProcessTable.ticksNow() - ProcessTable.ticks(SERVICE_AGE);
        if (sources.notes().isProcessless(resource)
                && living.stream().anyMatch(leader -> leader.startTicks() <= youngest)) {
            sources.notes().setProcessless(resource, false);
        }
    }

    private Optional<Doubt> lookAtProcesses() {
        sources.traces().readPidFiles(call);
        var ended = new HashMap<>(leaders);
        ended.keySet().removeIf(OrphanAgents::isThere);
        if (leaders.isEmpty() || !ended.isEmpty()) {
            leaders.clear();
            findLeaders(!ended.isEmpty());
            ended.forEach(this::lookForSuccessor);
        } else {
            remember(List.copyOf(leaders.keySet()));
        }
        noteAge(leaders.keySet());
        return leaders.isEmpty() && needsAProcess()
                ? Optional.of(Doubt.untilRestarted("the node holds none of its processes", resource))
                : Optional.empty();
    }

    private boolean needsAProcess() {
        return !sources.notes().isProcessless(resource) && !sources.held().units().waitsForWork(call);
    }

    private void findLeaders(boolean hasOneEnded) {
        var found = sources.held().leaders(resource);
        if ((hasOneEnded || (found.isEmpty() && needsAProcess()))
                && sources.held().units().members(resource).isEmpty()) {
            sources.traces().guessPidFiles(call, pid -> !sources.ofResources().get().contains(pid));
            found = sources.held().leaders(resource);
        }
        if (found.isEmpty() && needsAProcess()) {
            searched = sources.held().search(resource);
            found = searched.stream().toList();
        }
        remember(found);
        found.stream().limit(MOST_LEADERS).forEach(this::lookForSupervisor);
    }

    /** The command lines are read again each time, because a new process soon runs another program. */
    private void remember(List<Stat> found) {
        found.stream().limit(MOST_LEADERS).forEach(leader -> leaders.merge(leader,
                ProcessTable.arguments(leader.pid()), (last, now) -> now.isEmpty() ? last : now));
    }

    /** A process in a pid file may be anybody's. This must be seen before it is moved out of its group. */
    private void lookForSupervisor(Stat leader) {
        if (sources.traces().detached(resource).contains(leader.pid())
                && !sources.held().units().members(resource).contains(leader.pid())) {
            sources.held().units().restarterOf(leader.pid())
                    .map(unit -> new Doubt("systemd would start it again, as " + unit,
                            "let the cluster start it: systemctl disable --now " + unit))
                    .or(() -> OtherSupervisors.above(leader)
                            .map(name -> Doubt.byNature(name + " runs it, and would start it again")))
                    .ifPresent(this::disprove);
        }
    }

    /** A helper that is still held must not hide that the server itself was restarted by hand. */
    private void lookForSuccessor(Stat ended, List<String> command) {
        boolean isDoubted = leaders.isEmpty() && needsAProcess();
        if (isDoubted || sources.held().units().waitsForWork(call) || command.isEmpty()
                || leaders.containsValue(command)) {
            return;
        }
        var held = sources.ofResources().get();
        ProcessTable.among(pid -> !held.contains(pid)).stream()
                .filter(process -> process.startTicks() > ended.startTicks())
                .filter(process -> process.parent() <= 1 || process.session() == process.pid())
                .filter(process -> ProcessTable.arguments(process.pid()).equals(command)).findFirst()
                .ifPresent(successor -> disprove(Doubt.untilRestarted(
                        "somebody else has started its " + ProcessTable.describe(successor.pid()),
                        resource)));
    }

    /** Looks for a client of another supervisor among its processes, and for one that has left its unit. */
    void lookForClients() {
        if (KillableAgents.runsAnyProgram(call.agent())) {
            OtherSupervisors.clientAmong(sources.held().all(resource), sources.held().leaders(resource))
                    .ifPresent(client -> disprove(Doubt.byNature("its " + ProcessTable.describe(client.pid())
                            + " has another program run the service")));
        }
        if (!sources.held().units().members(resource).isEmpty()) {
            LoginOrphans.beside(sources.held().leaders(resource), sources.ofResources().get())
                    .ifPresent(orphan -> disprove(
                            new Doubt(ProcessTable.describe(orphan.pid()) + " has left its unit through su",
                                    "change the user with User= in the unit, and run: crm resource restart "
                                            + resource)));
        }
        areClientsKnown = true;
    }
}
