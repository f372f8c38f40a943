package org.quorate.node;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.dc.Controller;
import org.quorate.dc.DcEffect;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcState;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState.Phase;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.ActionId;

/** One machine of a {@link TinyCluster}, with its daemon, active resources and guardian. */
final class TinyNode {

    private static final Duration AGENT = Duration.ofMillis(10);
    private static final Duration LOOK = Duration.ofMillis(50);

    private record Watch(AgentCall call, ExitCode last) {}

    private final TinyCluster cluster;
    private final NodeName name;
    private final SortedSet<ResourceId> active = new TreeSet<>();
    private final List<String> failing = new ArrayList<>();
    private final SortedMap<Long, Watch> watches = new TreeMap<>();
    private final SortedMap<ActionId, TakeoverQuestion> questions = new TreeMap<>();
    private final Set<ActionId> running = new HashSet<>();
    private LocalState local;
    private DcState dc;
    private Incarnation incarnation = Incarnation.NONE;
    private GuardOrders orders = GuardOrders.NONE;
    private boolean isUp = true;
    private boolean isCut;
    private int life;
    final List<String> said = new ArrayList<>();

    TinyNode(TinyCluster cluster, NodeName name) {
        this.cluster = cluster;
        this.name = name;
        local = LocalState.initial(self());
        dc = DcState.initial(name);
    }

    private LocalState.Self self() {
        return new LocalState.Self(name, name + "-" + ++life, Story.TRAITS,
                new Inheritance.Listed(orders, Set.of()), LocalState.Pausing.IMPOSSIBLE);
    }

    void begin() {
        cluster.in(Duration.ZERO, this::catchUp);
        follow();
        look(life);
    }

    /** Tells the node who leads. */
    private void follow() {
        lead(cluster.leader().equals(name)
                ? new Leadership.Leads(1)
                : new Leadership.Follows(cluster.leader(), 1));
    }

    NodeName name() {
        return name;
    }

    SortedSet<ResourceId> active() {
        return active;
    }

    Incarnation incarnation() {
        return incarnation;
    }

    boolean isConnected() {
        return isUp && !isCut;
    }

    Phase phase() {
        return local.phase();
    }

    /** The machine loses its power. */
    void crash() {
        isUp = false;
        active.clear();
        orders = GuardOrders.NONE;
        life++;
    }

    /** Kills the daemon. Its resources keep running until the guardian's deadline. */
    void killDaemon() {
        isUp = false;
        life++;
    }

    void startDaemon() {
        isUp = true;
        watches.clear();
        questions.clear();
        running.clear();
        incarnation = Incarnation.NONE;
        local = LocalState.initial(self());
        dc = DcState.initial(name);
        begin();
    }

    void startDaemonIfDown() {
        if (!isUp) {
            startDaemon();
        }
    }

    void cut() {
        isCut = true;
        lead(new Leadership.NoLeader());
    }

    void heal() {
        isCut = false;
        follow();
        catchUp();
    }

    /** Makes an action fail from now on, such as {@code start web}. */
    void fail(String what) {
        failing.add(what);
    }

    /** Simulates a crash of the service. */
    void kill(String resource) {
        active.remove(Story.r(resource));
    }

    void catchUp() {
        if (isConnected()) {
            local(new NodeEvent.Applied(cluster.state()));
            dc(new DcEvent.Applied(cluster.state()));
        }
    }

    void lead(Leadership leadership) {
        dc(new DcEvent.LeadershipChanged(isConnected() ? leadership : new Leadership.NoLeader()));
    }

    void local(NodeEvent event) {
        if (!isUp) {
            return;
        }
        var mine = life;
        var step = NodeController.step(local, event, new Now(cluster.wall(), cluster.now()));
        local = step.state();
        step.effects().forEach(effect -> perform(effect, mine));
    }

    void dc(DcEvent event) {
        if (!isUp) {
            return;
        }
        var mine = life;
        var step = Controller.step(dc, event, cluster.wall());
        dc = step.state();
        for (var effect : step.effects()) {
            switch (effect) {
                case DcEffect.Propose(var number, var command) -> cluster.offer(this, command,
                        outcome -> dc(new DcEvent.ProposalEnded(number, outcome instanceof Outcome.Refused
                                ? DcEvent.Answer.CAME_TO_NOTHING
                                : DcEvent.Answer.TOOK_EFFECT)),
                        () -> dc(new DcEvent.ProposalEnded(number, DcEvent.Answer.CAME_TO_NOTHING)));
                case DcEffect.WakeAt(var when) -> cluster.in(
                        Duration.ofMillis(
                                Math.clamp(Duration.between(cluster.wall(), when).toMillis(), 1, 60_000)),
                        () -> alive(mine, () -> dc(new DcEvent.Woken())));
                case DcEffect.TransferLeadership(var to) -> cluster.in(AGENT, () -> cluster.lead(to));
                case DcEffect.Say(var line) -> said.add(line);
            }
        }
    }

    private void alive(int mine, Runnable what) {
        if (life == mine && isUp) {
            what.run();
        }
    }

    private void perform(NodeEffect effect, int mine) {
        switch (effect) {
            case NodeEffect.RunAction(var action, var call) -> {
                running.add(action);
                cluster.in(AGENT, () -> alive(mine, () -> runEnded(action, call)));
            }
            case NodeEffect.KillAction(var action) -> running.remove(action);
            case NodeEffect.RunFence _ -> throw new AssertionError("nothing to fence with");
            case NodeEffect.StartMonitor(var ticket, var call, _) -> {
                var exit = run(call);
                watches.put(ticket, new Watch(call, exit));
                cluster.in(AGENT, () -> alive(mine, () -> report(ticket, exit)));
            }
            case NodeEffect.CancelMonitor(var ticket) -> watches.remove(ticket);
            case NodeEffect.Submit submit -> cluster.offer(this, submit.command(),
                    outcome -> alive(mine, () -> local(new NodeEvent.Answered(submit, outcome))),
                    () -> alive(mine, () -> local(new NodeEvent.NotAnswered(submit, "cut off"))));
            case NodeEffect.Ask(var action, var question) -> questions.put(action, question);
            case NodeEffect.Withdraw(var question) -> questions.values().removeIf(q -> q.id() == question);
            case NodeEffect.TakeIncarnation(var taken) -> incarnation = taken;
            case NodeEffect.Instruct(var changed) -> {
                orders = changed;
                changed.holds().values().stream().mapToLong(hold -> hold.guardianAt(changed.base()))
                        .filter(at -> at != Hold.NEVER).distinct().forEach(at -> cluster.at(at, this::guard));
            }
            case NodeEffect.Isolate(var chains, _) -> chains.forEach(chain -> isolate(chain, mine));
            case NodeEffect.WakeAt(var when) ->
                cluster.at(when, () -> alive(mine, () -> local(new NodeEvent.Woken())));
            case NodeEffect.Pause _,NodeEffect.Resume _,NodeEffect.Kill _,NodeEffect.Examine _ ->
                throw new AssertionError("not without graces: " + effect);
            case NodeEffect.Postpone _ -> throw new AssertionError("no stop is that slow here: " + effect);
            case NodeEffect.Decide _ -> throw new AssertionError("not without graces: " + effect);
            case NodeEffect.AskPower(var question, _) ->
                said.add("asks for the power of " + question.target());
            case NodeEffect.Announce(var resource) -> said.add("announces " + resource);
            case NodeEffect.Exit _ -> isUp = false;
            case NodeEffect.Say(var line) -> said.add(line);
        }
    }

    private void isolate(List<AgentCall> chain, int mine) {
        var delay = Duration.ZERO;
        for (var call : chain) {
            delay = delay.plus(AGENT);
            cluster.in(delay, () -> alive(mine, () -> {
                var id = new ResourceId(call.resource());
                active.remove(id);
                local(new NodeEvent.Isolated(id, "stopped"));
            }));
        }
    }

    private void runEnded(ActionId action, AgentCall call) {
        var outcome = running.remove(action)
                ? new AgentOutcome.Exited(run(call), "", "")
                : new AgentOutcome.CouldNotRun("killed");
        local(new NodeEvent.ActionEnded(action, outcome, AGENT));
    }

    private ExitCode run(AgentCall call) {
        var id = new ResourceId(call.resource());
        var isFailing = failing.contains(call.action().name().toLowerCase(java.util.Locale.ROOT) + " " + id);
        if (isFailing) {
            return ExitCode.ERROR;
        }
        if (call.action() == AgentAction.START) {
            active.add(id);
        } else if (call.action() == AgentAction.STOP) {
            active.remove(id);
        } else if (!active.contains(id)) {
            return ExitCode.NOT_RUNNING;
        }
        return ExitCode.OK;
    }

    private void report(long ticket, ExitCode exit) {
        if (watches.containsKey(ticket)) {
            local(new NodeEvent.MonitorReported(ticket, new AgentOutcome.Exited(exit, "", ""), AGENT));
        }
    }

    /** Simulates the guardian, which kills the daemon first and then its resources. */
    private void guard() {
        var late = active.stream().filter(id -> orders.isTooLateFor(id, cluster.now())).toList();
        if (isUp && !late.isEmpty()) {
            killDaemon();
        }
        active.removeAll(late);
    }

    /** Runs the recurring monitors. */
    private void look(int mine) {
        alive(mine, () -> {
            List.copyOf(watches.keySet()).forEach(this::watch);
            cluster.in(LOOK, () -> look(mine));
        });
    }

    private void watch(long ticket) {
        var watch = watches.get(ticket);
        if (watch == null) {
            return;
        }
        var exit = run(watch.call());
        if (exit != watch.last()) {
            watches.put(ticket, new Watch(watch.call(), exit));
            report(ticket, exit);
        }
    }

    void clearQuestions(Predicate<TakeoverQuestion> mayGo) {
        for (var entry : List.copyOf(questions.entrySet())) {
            if (isConnected() && mayGo.test(entry.getValue())) {
                questions.remove(entry.getKey());
                local(new NodeEvent.TakeoverCleared(entry.getKey(), entry.getValue().id()));
            }
        }
    }

    @Override
    public String toString() {
        return name + " " + (isUp ? isCut ? "cut" : "up" : "down") + " active=" + active + " " + phase()
                + " " + local.lease() + " " + local.actions() + " " + said;
    }
}
