package org.quorate.simulation.world;

import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.agent.AgentCall;
import org.quorate.dc.DcEvent;
import org.quorate.dc.DcState;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.membership.lease.Message;
import org.quorate.node.LocalState;
import org.quorate.node.NodeEvent;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Inheritance;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.environment.Life;
import org.quorate.simulation.world.Entry.Call;
import org.quorate.simulation.world.Entry.Content;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Outcome;

/** One life of a simulated daemon. It wires the product's pure code together as quorated does. */
public final class SimulatedDaemon implements SimulatedReplica.ReplicaHost, Site {

    private static final long TOKEN_LIMIT = 60_000_000_000L;

    private final Machine machine;
    private final Life life;
    private final SimulatedReplica log;
    private final LogSender sender;
    private final SimulatedSubmitter submitter;
    private final SimulatedHeartbeats heartbeats;
    private final EventLoops loops;
    private final SimulatedEffects performer;
    private final SimulatedVoterKeeper keeper = new SimulatedVoterKeeper(this);
    private final SimulatedPlugKeeper plugs = new SimulatedPlugKeeper(this);
    private final SimulatedPairKeeper pair;
    private final SimulatedWitnessKeeper witness;
    private ClusterState state = ClusterState.EMPTY;
    private long commandIndex = -1;
    private long calls;
    private boolean wired;
    private boolean isQuorate;

    SimulatedDaemon(Machine machine, Life life, Inheritance inheritance) {
        this.machine = machine;
        this.life = life;
        var world = machine.world();
        sender = new LogSender(this);
        log = new SimulatedReplica(machine, world, life, this);
        submitter = new SimulatedSubmitter(life, world.agenda(), log::leader, this::send);
        heartbeats = new SimulatedHeartbeats(this,
                new Standings(-1, new java.util.TreeMap<>(), 0, world.voters()), this::onMembershipEvent);
        performer = new SimulatedEffects(this);
        var pausing = world.graces().canPause(machine.name()) && world.power().isGuarded(machine.name())
                ? LocalState.Pausing.POSSIBLE
                : LocalState.Pausing.IMPOSSIBLE;
        loops = new EventLoops(this,
                LocalState.initial(new LocalState.Self(machine.name(), machine.name() + "-" + life.number(),
                        machine.traits(), inheritance, pausing)),
                DcState.initial(machine.name()), performer);
        pair = new SimulatedPairKeeper(this);
        witness = new SimulatedWitnessKeeper(this);
    }

    void begin() {
        log.begin();
        wired = true;
        changed();
        heartbeats.post(new HeartbeatEvent.LogApplied(commandIndex, log.applier().applied()));
        offerWarrant();
        offerToken();
        machine.world().seams().begun(this);
    }

    public Machine machine() {
        return machine;
    }

    @Override
    public NodeName name() {
        return machine.name();
    }

    @Override
    public int lifeNumber() {
        return life.number();
    }

    @Override
    public long boot() {
        return machine.clock().boot();
    }

    @Override
    public Instant wall() {
        return machine.clock().wall();
    }

    @Override
    public Standings standings() {
        return machine.world().log().standings(state);
    }

    @Override
    public Leadership leadership() {
        return log.leadership();
    }

    @Override
    public void post(HeartbeatEvent event) {
        heartbeats.post(event);
    }

    @Override
    public void offer(NodeEvent event) {
        loops.offer(event);
    }

    @Override
    public void propose(Command command) {
        life.in(20_000_000L, () -> submit(command, 1_000_000_000L, _ -> {}));
    }

    @Override
    public void send(NodeName to, Message message) {
        heartbeats.send(to, message);
    }

    @Override
    public GuardOrders orders() {
        return machine.guardian().orders();
    }

    @Override
    public void instruct(GuardOrders orders) {
        machine.guardian().instruct(orders);
    }

    @Override
    public void run(AgentCall call) {
        SimulatedAgentRun.begin(machine, call, SimulatedAgentRun.Purpose.ORDERED, _ -> {});
    }

    public Life life() {
        return life;
    }

    SimulatedReplica log() {
        return log;
    }

    public SimulatedHeartbeats heartbeats() {
        return heartbeats;
    }

    public EventLoops loops() {
        return loops;
    }

    @Override
    public ClusterState state() {
        return state;
    }

    public boolean isQuorate() {
        return isQuorate;
    }

    SimulatedWitnessKeeper witness() {
        return witness;
    }

    SimulatedPairKeeper pair() {
        return pair;
    }

    @Override
    public Optional<Command> pendingWarrant() {
        return Optional.ofNullable(machine.disk().warrant).filter(warrant -> commandIndex <= warrant.index())
                .map(Disk.WarrantRecord::command);
    }

    void offerWarrant() {
        pendingWarrant().ifPresent(command -> submit(command, TOKEN_LIMIT, _ -> offerWarrant()));
    }

    private void offerToken() {
        var call = new Call(machine.name(), life.number(), ++calls);
        submitter.offer(call, new Entry.Token(call), TOKEN_LIMIT, answer -> {
            if (answer instanceof Answer.Agreed(var outcome)
                    && outcome instanceof Outcome.Accepted(var index)) {
                heartbeats.post(new HeartbeatEvent.TokenAgreed(index));
            } else {
                offerToken();
            }
        });
    }

    void submit(Command command, long limit, Consumer<Answer> then) {
        var call = new Call(machine.name(), life.number(), ++calls);
        submitter.offer(call, new Entry.Ordered(call, command), limit, then);
    }

    LogSender sender() {
        return sender;
    }

    @Override
    public void send(NodeName to, LogMessage message) {
        sender.send(to, message);
    }

    void receive(LogMessage.Letter letter) {
        if (!log.admits(letter)) {
            return;
        }
        sender.received(letter);
        if (letter.message() instanceof LogMessage.Offered offered) {
            submitter.answered(offered);
        } else {
            log.receive(letter.from(), letter.message());
        }
    }

    @Override
    public boolean hasContact() {
        return heartbeats.hasContact();
    }

    @Override
    public Outcome apply(long index, Entry.Ordered ordered) {
        var applied = machine.world().log().apply(machine, index, state, ordered);
        state = applied.state();
        commandIndex = index;
        if (wired) {
            changed();
            machine.world().seams().streamed(this, index, ordered.command());
        }
        return applied.outcome();
    }

    @Override
    public void applied(long index, Content content) {
        if (content instanceof Entry.Token(var call) && call.by().equals(machine.name())
                && call.life() == life.number()) {
            heartbeats.post(new HeartbeatEvent.TokenAgreed(index));
        }
        if (wired) {
            heartbeats.post(new HeartbeatEvent.LogApplied(commandIndex, index));
        }
    }

    @Override
    public void leadershipMoved() {
        if (wired) {
            life.in(0, heartbeats::look);
            life.in(0, keeper::look);
            pair.update();
        }
    }

    @Override
    public void restore(ClusterState snapshot) {
        state = snapshot;
        commandIndex = snapshot.position().index();
        if (wired) {
            changed();
            heartbeats.post(new HeartbeatEvent.LogApplied(commandIndex, log.applier().applied()));
        }
    }

    private void changed() {
        heartbeats.post(new HeartbeatEvent.StandingsApplied(standings()));
        heartbeats.post(new HeartbeatEvent.Watch(machine.world().log().members(state)));
        loops.stateChanged();
        keeper.look();
        plugs.update();
        pair.update();
        witness.update();
    }

    private void onMembershipEvent(MembershipEvent event) {
        switch (event) {
            case MembershipEvent.LeaseHeld(var mine, var until, var lease) -> {
                machine.recordLease(mine, until - lease.toNanos(), until);
                witness.renewed(until - lease.toNanos());
                if (!isQuorate) {
                    isQuorate = true;
                    witness.update();
                    pair.update();
                }
                loops.offer(new NodeEvent.LeaseHeld(mine, until, lease));
            }
            case MembershipEvent.LeaseEnded(var mine, var why) -> {
                isQuorate = false;
                pair.update();
                machine.world().happened(FaultEffect.LEASE_ENDED);
                machine.world().trace().add(machine, () -> "lease of " + mine + " ended: " + why);
                loops.offer(new NodeEvent.LeaseEnded(mine, why));
            }
            case MembershipEvent.DeclaredLost(var mine) -> loops.offer(new NodeEvent.DeclaredLost(mine));
            case MembershipEvent.LeadershipChanged(var leadership) -> {
                machine.world().happened(FaultEffect.LEADER_CHANGED);
                machine.world().trace().add(machine, leadership::toString);
                loops.offer(new DcEvent.LeadershipChanged(leadership));
            }
            case MembershipEvent.NodeSilent(var node, var incarnation, var silentFor) ->
                loops.offer(new DcEvent.NodeSilent(node, incarnation, Collections.max(silentFor.values()),
                        "silent for " + silentFor));
            case MembershipEvent.NodeStalled stalled when stalled.node().equals(name()) -> machine.loseLog();
            case MembershipEvent.NodeStalled(var node, var incarnation, var index, var stood) ->
                loops.offer(new DcEvent.NodeSilent(node, incarnation, stood,
                        "its log is stuck at " + index + " for "
                                + stood.toMillis() + " ms"));
            case MembershipEvent.TakeoverCleared(var question) -> {
                performer.takeoverCleared(question);
                witness.takeoverCleared(question);
            }
            case MembershipEvent.ContactLost _,MembershipEvent.Notice _,MembershipEvent.StoodStill _ ->
                machine.world().trace().add(machine, event::toString);
            case MembershipEvent.LogFailed _ ->
                throw new IllegalStateException("log failures must be injected through logFailed");
        }
    }

    /** Simulates a failure to write the log. The daemon gives up its resources and then exits. */
    void logFailed() {
        loops.offer(new NodeEvent.LeaseEnded(loops.local().mine(), "the log cannot be written"));
        life.in(5_000_000_000L, () -> machine.exit("the log failed"));
    }
}
