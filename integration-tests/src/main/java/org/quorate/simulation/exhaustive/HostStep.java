package org.quorate.simulation.exhaustive;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.lease.HeartbeatCore;
import org.quorate.membership.lease.HeartbeatEffect;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.HeartbeatState;
import org.quorate.membership.lease.LogEnd;
import org.quorate.membership.lease.Message;
import org.quorate.model.ResourceId;
import org.quorate.node.LocalState;
import org.quorate.node.NodeController;
import org.quorate.node.NodeEffect;
import org.quorate.node.NodeEvent;
import org.quorate.node.Now;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Inheritance;
import org.quorate.simulation.exhaustive.Host.DaemonState;
import org.quorate.simulation.exhaustive.Host.Health;
import org.quorate.simulation.exhaustive.Host.Post;
import org.quorate.simulation.exhaustive.HostStepCache.Sent;
import org.quorate.simulation.world.Seams;
import org.quorate.state.Boot;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.ActionId;

/** Processes one event on one host, with the minimal wiring of a daemon. */
final class HostStep extends HostSite {

    private final Instance instance;
    private final Seams seams;
    private final HeartbeatCore core;
    private final Queue<NodeEvent> events = new ArrayDeque<>();
    private final List<Sent> replies = new ArrayList<>();
    private Health health;
    private MachineState machine;
    private HeartbeatState heartbeats;
    private long heartbeatsWake;
    private LocalState local;
    private long nodeWake;
    private Message.@Nullable Renew renew;
    private final SortedMap<NodeName, Message.TakeoverAsk> asks;
    private final SortedMap<NodeName, Message.Answer> late;
    private final List<NodeEffect.Submit> offers;

    HostStep(Instance instance, Seams seams, Host host, int time) {
        super(host, instance.boot(host.name, time));
        this.instance = instance;
        this.seams = seams;
        this.core = new HeartbeatCore(name, Timings.DEFAULT);
        this.health = host.health;
        this.machine = host.machine;
        this.heartbeats = host.daemon.heartbeats();
        this.heartbeatsWake = host.daemon.heartbeatsWake();
        this.local = host.daemon.local();
        this.nodeWake = host.daemon.nodeWake();
        this.renew = host.post.renew();
        this.asks = new TreeMap<>(host.post.asks());
        this.late = new TreeMap<>(host.post.late());
        this.offers = new ArrayList<>(host.post.offers());
    }

    Host host() {
        if (local.actions().questions().isEmpty()) {
            asks.clear();
        }
        // Outside a pair every daemon restarts from the same entry, so what it had applied does not matter.
        var kept = health == Health.UP || instance.isPair() ? applied : applied.upTo(0);
        return new Host(new Host.Identity(name, health, life), machine, kept,
                new DaemonState(heartbeats, heartbeatsWake, local, nodeWake),
                new Post(renew, new TreeMap<>(asks), new TreeMap<>(late), List.copyOf(offers)));
    }

    List<Sent> replies() {
        return replies;
    }

    void take(LocalEvent event) {
        switch (event) {
            case LocalEvent.Look() -> look();
            case LocalEvent.Receive(var from, var message) ->
                post(new HeartbeatEvent.Received(from, seams.received(this, from, message)));
            case LocalEvent.Delay(var voter, var answer) -> late.put(voter, answer);
            case LocalEvent.ReceiveLate(var voter) -> {
                var answer = late.remove(voter);
                if (answer != null) {
                    post(new HeartbeatEvent.Received(voter, seams.received(this, voter, answer)));
                }
            }
            case LocalEvent.CatchUp(var to) -> catchUp(to);
            case LocalEvent.Answered(var offer, var outcome) ->
                offer(new NodeEvent.Answered(offers.remove(offer), outcome));
            case LocalEvent.Restart(var from) -> restart(from);
            case LocalEvent.RestartAsked() -> offer(new NodeEvent.RestartAsked());
            case LocalEvent.LeaveAsked() -> offer(new NodeEvent.LeaveAsked());
            case LocalEvent.PowerLost() -> {
                health = Health.DOWN;
                machine = MachineState.BARE;
            }
            case LocalEvent.Copied() -> {
                machine = machine.copied();
                restart(applied);
            }
            case LocalEvent.AgentEnds(var agent, var ending) -> ends(agent, ending);
            case LocalEvent.TimePassed() -> timePassed();
        }
        drainEvents();
    }

    private void look() {
        if (heartbeatsWake <= now) {
            post(new HeartbeatEvent.Tick());
        }
        if (nodeWake <= now) {
            offer(new NodeEvent.Woken());
        }
    }

    private void catchUp(Agreed to) {
        var entries = new ArrayList<Agreed>();
        for (var entry = to; entry != null && entry.index() > applied.index(); entry = entry.before()) {
            entries.addFirst(entry);
        }
        boolean known = false;
        for (var entry : entries) {
            applied = entry;
            switch (entry.content()) {
                case Agreed.Ordered _ -> {
                    post(new HeartbeatEvent.StandingsApplied(entry.standings()));
                    known = true;
                }
                case Agreed.Token(var node, var number) -> {
                    if (node.equals(name) && number == life) {
                        post(new HeartbeatEvent.TokenAgreed(entry.index()));
                    }
                }
                case Agreed.Nothing() -> {
                }
            }
            post(new HeartbeatEvent.LogApplied(entry.commandIndex(), entry.index()));
        }
        if (known) {
            offer(new NodeEvent.Applied(seams.shown(this, applied.state())));
        }
    }

    private void restart(Agreed from) {
        health = Health.UP;
        life++;
        if (!seams.newLifeSparesAgents()) {
            machine = machine.with(List.of());
        }
        enforce(now);
        machine = machine.opened();
        applied = from;
        renew = null;
        asks.clear();
        late.clear();
        offers.clear();
        heartbeats = seams.begin(from.standings(), now);
        heartbeatsWake = now;
        nodeWake = Long.MAX_VALUE;
        local = LocalState.initial(new LocalState.Self(name, name + "-" + life,
                new NodeStatus.Traits(instance.kind(name), NodeStatus.Isolation.GUARDIAN,
                        FeatureLevel.NEWEST, instance.opening() == Instance.Opening.COPIED
                                ? new Boot(name.value(), name + (machine.original().exists() ? " again" : ""))
                                : Boot.UNKNOWN),
                inheritance(), LocalState.Pausing.POSSIBLE));
        post(new HeartbeatEvent.LogGrew(new LogEnd(1, 1)));
        post(new HeartbeatEvent.LogApplied(from.commandIndex(), from.index()));
        offer(new NodeEvent.Applied(seams.shown(this, from.state())));
        seams.begun(this);
    }

    /** The guardian's kill takes effect at the end of the budget, whose last tenth is for killing. */
    private void timePassed() {
        renew = null;
        long killing = Timings.DEFAULT.isolationBudget().toNanos() / 10;
        enforce(now - killing);
    }

    /** Does what the guardian does for the deadlines up to that time. */
    private void enforce(long passed) {
        machine = machine.withOriginalAt(passed);
        var orders = machine.orders();
        for (var hold : orders.holds().values()) {
            if (hold.guardianAt(orders.base()) <= passed) {
                machine = hold.isToBePaused()
                        ? machine.paused(instance.owned()).closed()
                        : machine.killed(instance.owned()).closed();
            }
        }
    }

    private Inheritance inheritance() {
        return new Inheritance(machine.orders(), machine.service() == MachineState.Service.PAUSED
                ? Set.of(NextSteps.DB)
                : Set.of());
    }

    private void drainEvents() {
        for (var event = events.poll(); event != null; event = events.poll()) {
            var step = NodeController.step(local, event, new Now(WALL, now));
            local = step.state();
            nodeWake = Long.MAX_VALUE;
            step.effects().forEach(effect -> perform(seams.wanted(this, effect)));
        }
    }

    @Override
    public void post(HeartbeatEvent event) {
        if (instance.isPair()) {
            grant(event);
            return;
        }
        var step = seams.step(this, core, heartbeats, event, now);
        heartbeats = step.state();
        heartbeatsWake = step.wakeAt();
        step.effects().forEach(this::perform);
    }

    /** A pair must be safe although no lease ever ends, and every takeover is cleared at once. */
    private void grant(HeartbeatEvent event) {
        if (event instanceof HeartbeatEvent.IncarnationTaken(var mine)) {
            offer(new NodeEvent.LeaseHeld(mine, now + Timings.DEFAULT.lease().toNanos()));
        } else if (event instanceof HeartbeatEvent.Asked(var question)) {
            onMembershipEvent(new MembershipEvent.TakeoverCleared(question.id()));
        }
    }

    private void perform(HeartbeatEffect effect) {
        switch (effect) {
            case HeartbeatEffect.Send(var to, var message) -> send(to, seams.sent(this, to, message));
            case HeartbeatEffect.Tell(var event) -> onMembershipEvent(seams.told(this, event));
            case HeartbeatEffect.StandForElection _,HeartbeatEffect.Resign _,HeartbeatEffect.HandOver _ -> {
            }
        }
    }

    /** Normalizes each Renew, because its applied index and hearing do not matter in this search. */
    @Override
    public void send(NodeName to, Message message) {
        switch (message) {
            case Message.Renew(var incarnation, var sentAt, var _, var _) ->
                renew = new Message.Renew(incarnation, sentAt, 0, Message.Hearing.ONE_WAY);
            case Message.TakeoverAsk ask -> asks.put(to, ask);
            case Message.Reply reply -> replies.add(new Sent(to, reply));
            case Message.SilenceAsk _ -> {
            }
        }
    }

    private void onMembershipEvent(MembershipEvent event) {
        switch (event) {
            case MembershipEvent.LeaseHeld(var mine, var until, var lease) ->
                offer(new NodeEvent.LeaseHeld(mine, until, lease));
            case MembershipEvent.LeaseEnded(var mine, var why) -> offer(new NodeEvent.LeaseEnded(mine, why));
            case MembershipEvent.DeclaredLost(var mine) -> offer(new NodeEvent.DeclaredLost(mine));
            case MembershipEvent.TakeoverCleared(var question) ->
                local.actions().questions().forEach((action, asked) -> {
                    if (asked.question() == question) {
                        offer(new NodeEvent.TakeoverCleared(action, question));
                    }
                });
            case MembershipEvent.LeadershipChanged _,MembershipEvent.NodeSilent _ -> {
            }
            case MembershipEvent.NodeStalled _,MembershipEvent.ContactLost _ -> {
            }
            case MembershipEvent.Notice _,MembershipEvent.LogFailed _,MembershipEvent.StoodStill _ -> {
            }
        }
    }

    private void perform(NodeEffect effect) {
        switch (effect) {
            case NodeEffect.RunAction(var action, var call) -> begin(action, call);
            case NodeEffect.KillAction(var action) -> machine = machine.without(action);
            case NodeEffect.Submit submit -> offers.add(submit);
            case NodeEffect.Ask(var _, var question) ->
                post(new HeartbeatEvent.Asked(seams.asked(this, question)));
            case NodeEffect.Withdraw(var question) -> post(new HeartbeatEvent.Withdrawn(question));
            case NodeEffect.TakeIncarnation(var incarnation) ->
                post(new HeartbeatEvent.IncarnationTaken(incarnation));
            case NodeEffect.Isolate(var chains, var _) -> chains.forEach(this::isolate);
            case NodeEffect.WakeAt(var when) -> nodeWake = when;
            case NodeEffect.Instruct(var orders) -> instruct(orders);
            case NodeEffect.Pause(var resource) -> {
                machine = machine.paused(instance.owned()).opened();
                offer(new NodeEvent.Paused(resource, machine.service() == MachineState.Service.PAUSED));
            }
            case NodeEffect.Resume(var starts) -> starts.forEach(this::resume);
            case NodeEffect.Kill(var resource) -> {
                machine = machine.killed(instance.owned()).opened();
                offer(new NodeEvent.Isolated(resource, "killed"));
            }
            case NodeEffect.Decide _ -> {
                // No service crashes here, so a pair's stopgap has nothing to restart.
            }
            case NodeEffect.AskPower _,NodeEffect.Announce _ ->
                throw new IllegalStateException("no resource is at-least-one here: " + effect);
            case NodeEffect.Examine(var basedOn, var _) -> offer(new NodeEvent.Examined(basedOn, Set.of()));
            case NodeEffect.Exit _ -> health = Health.DOWN;
            case NodeEffect.RunFence _,NodeEffect.Say _,NodeEffect.Postpone _ -> {
            }
            case NodeEffect.StartMonitor _,NodeEffect.CancelMonitor _ -> {
            }
        }
    }

    private void isolate(List<AgentCall> chain) {
        machine = machine.opened();
        chain.forEach(this::runInstantly);
        chain.stream().map(AgentCall::resource).distinct()
                .forEach(resource -> offer(new NodeEvent.Isolated(new ResourceId(resource), "stopped")));
    }

    private void resume(AgentCall start) {
        boolean runs = machine.service() == MachineState.Service.PAUSED && !isTooLate(start);
        if (runs) {
            machine = machine.with(MachineState.Service.OWNED);
        }
        offer(new NodeEvent.Resumed(new ResourceId(start.resource()), runs));
    }

    /** Promotions and demotions take time and may overlap. All other actions are instant. */
    private void begin(ActionId action, AgentCall call) {
        boolean takesTime = call.action() == AgentAction.PROMOTE || call.action() == AgentAction.DEMOTE;
        if (takesTime && !isTooLate(call)) {
            machine = machine.with(new MachineState.Agent(action, call.action(), life));
        } else {
            ended(action, runInstantly(call));
        }
    }

    private void ended(ActionId action, ExitCode code) {
        offer(new NodeEvent.ActionEnded(action, new AgentOutcome.Exited(code, "", ""), Duration.ZERO));
    }

    /** Only the life that started the agent receives its result. */
    private void ends(MachineState.Agent agent, LocalEvent.Ending ending) {
        boolean isHealthy = ending == LocalEvent.Ending.WELL;
        machine = machine.without(agent.action());
        if (isHealthy || agent.does() == AgentAction.PROMOTE) {
            machine = machine.after(agent.does(), instance.owned());
        }
        if (health == Health.UP && agent.life() == life) {
            ended(agent.action(), isHealthy ? ExitCode.OK : ExitCode.ERROR);
        }
    }

    /** Nothing is started or promoted that is closed, or whose deadline has passed. */
    private boolean isTooLate(AgentCall call) {
        return call.action().activates()
                && (machine.isClosed()
                        || machine.orders().isTooLateFor(new ResourceId(call.resource()), now));
    }

    /** Runs an instant, truthful agent. */
    private ExitCode runInstantly(AgentCall call) {
        if (isTooLate(call)) {
            return ExitCode.ERROR;
        }
        if (call.resource().equals(NextSteps.DEVICE.value())) {
            return call.action() == AgentAction.MONITOR ? ExitCode.NOT_RUNNING : ExitCode.OK;
        }
        machine = machine.called();
        if (call.action() == AgentAction.MONITOR) {
            return machine.seen(instance.owned());
        }
        machine = machine.after(call.action(), instance.owned());
        return ExitCode.OK;
    }

    @Override
    public void offer(NodeEvent event) {
        events.add(event);
    }

    @Override
    public GuardOrders orders() {
        return machine.orders();
    }

    @Override
    public void instruct(GuardOrders orders) {
        machine = machine.instructed(orders);
        if (machine.isClosed() && orders.holds().containsKey(NextSteps.DB)) {
            offer(new NodeEvent.Closed(NextSteps.DB));
        } else {
            machine = machine.opened();
        }
    }

    @Override
    public void run(AgentCall call) {
        runInstantly(call);
    }
}
