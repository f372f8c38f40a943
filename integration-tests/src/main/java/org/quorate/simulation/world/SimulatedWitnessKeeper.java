package org.quorate.simulation.world;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.quorate.agent.FenceOutcome;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.membership.lease.HeartbeatEvent;
import org.quorate.state.Command;
import org.quorate.witness.Duty;
import org.quorate.witness.Leases;
import org.quorate.witness.WitnessController;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEvent;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessState;

/** Steps the {@link WitnessController} of one life, and performs its effects as the daemon does. */
final class SimulatedWitnessKeeper {

    private static final long FIRST_TICKET = 1L << 62;
    private static final long SUBMIT_LIMIT = 1_000_000_000L;

    private final SimulatedDaemon daemon;
    private final Machine machine;
    private final World world;
    private final Map<Long, Consumer<FenceOutcome>> orderers = new HashMap<>();
    private WitnessState state;
    private WitnessInputs inputs;
    private long askedAt = Duty.LONG_AGO;
    private long wakeAt = Long.MAX_VALUE;
    private long lastTicket = FIRST_TICKET;

    SimulatedWitnessKeeper(SimulatedDaemon daemon) {
        this.daemon = daemon;
        machine = daemon.machine();
        world = machine.world();
        state = WitnessState.initial(world.witness().duty(machine), daemon.boot());
        var self = daemon.loops().local().self();
        inputs = WitnessInputs.of(daemon.state(), new WitnessInputs.Self(self.name(), self.life(),
                self.traits().boot().id(), self.traits().resetTakes()), daemon.wall());
    }

    void update() {
        if (WitnessController.isConcerned(state, daemon.state())) {
            offer(new WitnessEvent.Looked());
        }
    }

    void renewed(long at) {
        askedAt = at;
        state.duty().ifPresent(_ -> offer(new WitnessEvent.Looked()));
    }

    void takeoverCleared(long question) {
        if (question > FIRST_TICKET) {
            offer(new WitnessEvent.Cleared(question));
        }
    }

    /** Returns what cancels it. */
    Runnable fence(WitnessOrder order, Consumer<FenceOutcome> then) {
        long ticket = ++lastTicket;
        orderers.put(ticket, then);
        offer(new WitnessEvent.Ordered(ticket, order));
        return () -> offer(new WitnessEvent.Cancelled(ticket));
    }

    void close() {
        world.witness().keep(machine, decide(new WitnessEvent.Looked()).state().duty());
    }

    private void offer(WitnessEvent event) {
        daemon.life().in(0, () -> {
            var step = decide(event);
            step.effects().forEach(this::perform);
            if (step.wakeAt() != wakeAt && step.wakeAt() != Long.MAX_VALUE) {
                wakeAt = step.wakeAt();
                daemon.life().at(machine.clock().worldAt(wakeAt), this::update);
            }
        });
    }

    private WitnessController.Step decide(WitnessEvent event) {
        if (!daemon.state().position().equals(inputs.state().position())) {
            inputs = WitnessInputs.of(daemon.state(), inputs.self(), daemon.wall());
        }
        var heartbeats = daemon.heartbeats().state();
        long now = daemon.boot();
        var step = world.seams().step(state, event, inputs,
                new Leases(now < heartbeats.leaseUntil(), askedAt, node -> heartbeats.grantedAt(node, now)),
                now);
        state = step.state();
        if (!state.attempts().isEmpty()) {
            world.disturbedUntil(world.agenda().now());
        }
        return step;
    }

    private void perform(WitnessEffect effect) {
        if (!(effect instanceof WitnessEffect.Keep || effect instanceof WitnessEffect.Read)) {
            world.trace().add(machine, () -> "witness: " + effect);
        }
        switch (effect) {
            case WitnessEffect.Keep(var duty) -> world.witness().keep(machine, duty);
            case WitnessEffect.AwaitArming() ->
                daemon.life().in(world.dice().millis(1, 50), () -> offer(new WitnessEvent.Armed("")));
            case WitnessEffect.Read _ ->
                world.witness().ask(effect, inputs.self(), reading -> offer(new WitnessEvent.Found(reading)));
            case WitnessEffect.Write _ ->
                world.witness().ask(effect, inputs.self(), _ -> offer(new WitnessEvent.Wrote()));
            case WitnessEffect.Report(var incarnation, var standing) -> daemon.submit(
                    new Command.WitnessReported(machine.name(), incarnation, standing, daemon.wall()),
                    SUBMIT_LIMIT, _ -> update());
            case WitnessEffect.Vouch() -> daemon.pair().vouch();
            case WitnessEffect.Ask(var question) -> daemon.post(new HeartbeatEvent.Asked(question));
            case WitnessEffect.Ended(var ticket, _, var outcome) -> {
                daemon.post(new HeartbeatEvent.Withdrawn(ticket));
                Objects.requireNonNull(orderers.remove(ticket)).accept(outcome);
            }
        }
    }
}
