package org.quorate.simulation.world;

import java.util.TreeMap;
import org.quorate.agent.ExitCode;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.node.JoinConditions;
import org.quorate.node.NodeEvent;
import org.quorate.pair.ForcedQuorum;
import org.quorate.pair.LoneStart;
import org.quorate.pair.PairController;
import org.quorate.pair.PairEffect;
import org.quorate.pair.PairEvent;
import org.quorate.pair.PairInputs;
import org.quorate.pair.PairState;
import org.quorate.state.Warrant;
import org.quorate.state.ownership.Pairs;

/** Steps the {@link PairController} of one life, and performs its effects as the daemon does. */
final class SimulatedPairKeeper {

    /** How long closing or opening a replica takes at most, in ms. */
    private static final long SLOWEST_REPLICA = 300;
    private static final long SUBMIT_LIMIT = 1_000_000_000L;

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final World world;
    private PairState state;
    private boolean lookWaits;
    private long steps;
    private boolean isVouchedFor;
    /** The number of the shot whose answer is awaited; 0 for none. */
    private long shot;
    private Runnable holdFire = () -> {};

    SimulatedPairKeeper(SimulatedDaemon daemon) {
        this.daemon = daemon;
        machine = daemon.machine();
        world = machine.world();
        state = PairState.initial(machine.name(), daemon.boot());
    }

    void update() {
        if (!lookWaits && PairController.isConcerned(daemon.state())) {
            lookWaits = true;
            daemon.life().in(0, () -> {
                lookWaits = false;
                step(new PairEvent.Looked());
            });
        }
    }

    /** The operator types force-quorum, and gives up if it says that something may be lost. */
    void force() {
        if (ForcedQuorum.of(inputs(), machine.name(), daemon.wall()).warrant() == Warrant.CONFIRMED) {
            step(new PairEvent.ForceAsked("root"));
        }
    }

    boolean awaitsPeer() {
        return LoneStart.of(inputs(), machine.name(), daemon.wall()).isPresent();
    }

    void vouch() {
        isVouchedFor = true;
    }

    private PairInputs inputs() {
        var own = daemon.state().nodes().get(machine.name());
        if (own != null && own.life().equals(daemon.loops().local().self().life())) {
            machine.noteJoin();
        }
        var heartbeats = daemon.heartbeats().state();
        var detection = daemon.standings().timings().failureDetection();
        boolean hearsPeer = Pairs.peer(daemon.state(), machine.name())
                .filter(peer -> JoinConditions.isRejoining(peer, heartbeats.view(daemon.boot()), detection))
                .isPresent();
        return world.seams().seen(daemon, new PairInputs(daemon.state(), world.voterAdmin().atSetUp(),
                heartbeats.view(daemon.boot()), daemon.boot() < heartbeats.leaseUntil(), daemon.leadership(),
                machine.disk().peers().keySet(), new TreeMap<>(),
                new PairInputs.Own(machine.hasJoined(), daemon.loops().local().isLeaving(),
                        isVouchedFor || machine.hasJoined() || hearsPeer)));
    }

    private void step(PairEvent event) {
        var step = PairController.step(state, world.seams().heard(daemon, event), inputs(), daemon.wall(),
                daemon.boot());
        state = step.state();
        steps++;
        step.effects().stream().flatMap(effect -> world.seams().wanted(daemon, effect).stream())
                .forEach(this::perform);
    }

    private void perform(PairEffect effect) {
        switch (effect) {
            case PairEffect.Close() -> close();
            case PairEffect.Reopen() -> later(this::open);
            case PairEffect.GoAlone(var command, _) when command.warrant() == Warrant.FORCED ->
                later(this::open);
            case PairEffect.GoAlone(var command, _) -> later(() -> {
                world.happened(command.warrant());
                machine.disk().goAlone(machine.name(),
                        world.seams().takenAlong(daemon, machine.disk().lastIndex()),
                        command);
                later(this::open);
            });
            case PairEffect.Shoot(var order) -> shoot(order);
            case PairEffect.AskPower(var question, var askedAt) -> world.powerSwitch().askPower(question,
                    () -> daemon.life().in(0, () -> step(new PairEvent.FoundOff(askedAt))));
            case PairEffect.Condemn(var order) -> {
                world.shoots(machine, world.machine(order.target()));
                holdFire = daemon.witness().fence(order, outcome -> daemon.life().in(0,
                        () -> step(new PairEvent.ShotEnded(outcome instanceof FenceOutcome.Done))));
            }
            case PairEffect.HoldFire() -> holdFire.run();
            case PairEffect.PowerOn(var order) ->
                world.powerSwitch().turnOn(world.machine(new NodeName(order.target())));
            case PairEffect.Propose(var command) -> daemon.submit(command, SUBMIT_LIMIT, _ -> update());
            case PairEffect.Report(var isCutOff, var attributes) ->
                daemon.offer(new NodeEvent.Unheard(isCutOff, attributes));
            case PairEffect.Vouch() -> vouch();
            case PairEffect.Answer(var outcome) -> world.trace().add("op", outcome::toString);
            case PairEffect.LookAgain(var after) -> {
                long mine = steps;
                daemon.life().in(after.toNanos(), () -> {
                    if (steps == mine) {
                        step(new PairEvent.Looked());
                    }
                });
            }
            case PairEffect.Say(var line) -> world.trace().add(machine, () -> line);
        }
    }

    private void close() {
        world.trace().add(machine, () -> "closes its replica");
        if (!world.seams().replicaStaysOpen()) {
            daemon.log().close();
        }
        later(() -> step(new PairEvent.Closed(machine.disk().commandsAfter(daemon.log().applier().applied()),
                machine.disk().peers().keySet(), world.dice().seed() | 1)));
    }

    private void open() {
        world.trace().add(machine, () -> "opens its replica");
        daemon.log().open();
        daemon.offerWarrant();
        step(new PairEvent.Opened());
    }

    private void later(Runnable what) {
        long takes = world.dice().millis(10, SLOWEST_REPLICA);
        world.disturbedUntil(world.agenda().now() + takes);
        daemon.life().in(takes, what);
    }

    private void shoot(FenceOrder order) {
        var target = world.machine(new NodeName(order.target()));
        world.shoots(machine, target);
        long mine = steps;
        shot = mine;
        holdFire = () -> shotEnded(mine, false);
        if (world.powerSwitch().lacksProof(order)) {
            shotEnded(mine, false);
            return;
        }
        world.powerSwitch().turnOff(new ResourceId(order.devices().getFirst().id()), target, order.timeout(),
                outcome -> shotEnded(mine, outcome.code() == ExitCode.OK));
    }

    private void shotEnded(long which, boolean isOff) {
        if (which != 0 && which == shot) {
            shot = 0;
            daemon.life().in(0, () -> step(new PairEvent.ShotEnded(isOff)));
        }
    }
}
