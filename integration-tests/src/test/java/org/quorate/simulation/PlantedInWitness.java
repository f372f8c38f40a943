package org.quorate.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import org.quorate.decision.fencing.WitnessOrder;
import org.quorate.simulation.world.Seams;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Progress;
import org.quorate.state.ownership.Witnesses;
import org.quorate.witness.Duty;
import org.quorate.witness.Leases;
import org.quorate.witness.Mail;
import org.quorate.witness.WitnessController;
import org.quorate.witness.WitnessEffect;
import org.quorate.witness.WitnessEvent;
import org.quorate.witness.WitnessInputs;
import org.quorate.witness.WitnessReading;
import org.quorate.witness.WitnessState;

/** Planted bugs in the rules of the witness. The numbers are those of docs/design/witness.md. */
enum PlantedInWitness {

    /** 1: the node reports its terms, and arms nothing. */
    NEVER_ARMS,
    /** 1: it disarms as soon as it wishes to withdraw. */
    DISARMS_EARLY,
    /** 2: a read that fails counts as clean. */
    ERROR_IS_CLEAN,
    /** 2: the timeout counts from the end of a read. */
    CLEAN_FROM_THE_END,
    /** 3: the writer does not wait for the last lease. */
    NO_LEASE_WAIT,
    /** 3: it leaves the window of a restart out. */
    NO_WINDOW,
    /** 3: it takes any poison pill in the mailbox for its own. */
    NO_LAST_READ,
    /** 4: the store ignores conditions. */
    NO_CONDITION,
    /** 4: a node that fences does not obey a poison pill. */
    WRITER_IS_EXEMPT,
    /** 5: a poison pill ends with the incarnation, which a silent node gives up. */
    NAMES_AN_INCARNATION,
    /** 7: the target may join while it is fenced. */
    TARGET_REJOINS,
    /** 7: the writer does not ask a majority. */
    NO_MAJORITY;

    Seams seams() {
        var bug = this;
        return new Seams() {

            @Override
            public WitnessController.Step step(WitnessState state, WitnessEvent event, WitnessInputs inputs,
                    Leases leases, long now) {
                var step = super.step(state,
                        event instanceof WitnessEvent.Found(var reading)
                                ? new WitnessEvent.Found(misread(reading, state, inputs, leases))
                                : misheard(event),
                        inputs, leases, now);
                var effects = new ArrayList<>(step.effects());
                if (bug == NEVER_ARMS || (bug == DISARMS_EARLY && inputs.patience().isEmpty())) {
                    effects.add(new WitnessEffect.Keep(Optional.empty()));
                }
                step.state().duty()
                        .filter(duty -> bug == CLEAN_FROM_THE_END
                                && duty.cleanAt() > state.duty().map(Duty::cleanAt).orElse(now))
                        .ifPresent(duty -> effects.add(new WitnessEffect.Keep(
                                Optional.of(new Duty(duty.terms(), duty.number(), duty.since(),
                                        duty.renewedAt(), now, duty.memberAt(), duty.window(), false)))));
                return new WitnessController.Step(step.state(), effects, step.wakeAt());
            }

            @Override
            public Applied apply(ClusterState before, long index, Command command) {
                if (bug != TARGET_REJOINS || !(command instanceof Command.NodeJoined joined)
                        || !Witnesses.isBarred(before, joined.node(), joined.traits().boot())) {
                    return super.apply(before, index, command);
                }
                return Applied.relevant(super.apply(before.withProgress(Progress.NONE), index, command)
                        .state().withProgress(before.progress()));
            }

            @Override
            public boolean storeIgnoresConditions() {
                return bug == NO_CONDITION;
            }
        };
    }

    private WitnessEvent misheard(WitnessEvent event) {
        if (!(event instanceof WitnessEvent.Ordered(var ticket, var order))) {
            return event;
        }
        var wait = switch (this) {
            case NO_LEASE_WAIT, NO_MAJORITY -> Duration.ZERO;
            case NO_WINDOW -> order.terms().afterLease(Duration.ZERO);
            default -> order.leaseWait();
        };
        return new WitnessEvent.Ordered(ticket, new WitnessOrder(order.target(), order.boot(), order.terms(),
                order.index(), wait, order.lost()));
    }

    private WitnessReading misread(WitnessReading reading, WitnessState state, WitnessInputs inputs,
            Leases leases) {
        var self = inputs.self();
        var boxes = new ArrayList<>(reading.mailboxes());
        if (this == ERROR_IS_CLEAN && boxes.isEmpty()) {
            state.duty().ifPresent(duty -> duty.terms().mailboxes().forEach(id -> boxes
                    .add(new WitnessReading.Mailbox(self.node(), self.boot(), id, new Mail.Empty()))));
        }
        boolean fences = !state.attempts().isEmpty();
        boolean disobeys = (this == WRITER_IS_EXEMPT && fences)
                || (this == NAMES_AN_INCARNATION && !leases.isHeld());
        boxes.replaceAll(box -> new WitnessReading.Mailbox(box.node(), box.boot(), box.id(),
                box.node().equals(self.node())
                        ? (disobeys ? new Mail.Empty() : box.mail())
                        : this == NO_LAST_READ && fences && box.mail() instanceof Mail.PoisonPill
                                ? state.attempts().getFirst().pill()
                                : box.mail()));
        return new WitnessReading(boxes, reading.needed(), reading.timeout(), reading.version(),
                reading.fault());
    }
}
