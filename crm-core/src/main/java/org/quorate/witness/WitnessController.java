package org.quorate.witness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.agent.FenceOutcome;
import org.quorate.model.WitnessAgents;
import org.quorate.state.ClusterState;
import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.state.ownership.Witnesses;
import org.quorate.witness.PillDelivery.Stage;
import org.quorate.witness.WitnessEffect.Upkeep;
import org.quorate.witness.WitnessState.Arming;
import org.quorate.witness.WitnessState.Polling;
import org.quorate.witness.WitnessState.Proposal;

/**
 * Submits a node to the witness, turns its reads into the watchdog's deadline, and fences other nodes
 * (docs/design/witness.md).
 */
public final class WitnessController {

    private static final Duration READ_EVERY = Duration.ofSeconds(1);
    private static final Duration PROPOSE_EVERY = Duration.ofSeconds(1);
    /** A fault is reported when it has lasted this long. */
    private static final Duration LASTING = Duration.ofSeconds(3);
    /** How often the log learns that a fault has other words. */
    private static final Duration REWORD_EVERY = Duration.ofMinutes(1);
    private static final WitnessReading UNREAD = WitnessReading.failed("");

    private final WitnessInputs inputs;
    private final Leases leases;
    private final long now;
    private final List<WitnessEffect> effects = new ArrayList<>();
    private final List<PillDelivery> attempts;
    private Optional<Duty> duty;
    private Arming arming;
    private String refusal;
    private Polling polling;
    private long owed;
    private Proposal proposal;

    private WitnessController(WitnessState state, WitnessInputs inputs, Leases leases, long now) {
        this.inputs = inputs;
        this.leases = leases;
        this.now = now;
        attempts = new ArrayList<>(state.attempts());
        duty = state.duty().map(known -> known.following(inputs, leases.askedAt()));
        arming = state.arming();
        refusal = state.refusal();
        polling = state.polling();
        owed = state.owed();
        proposal = state.proposal();
    }

    /**
     * The next {@link WitnessEvent.Looked} is due at {@code wakeAt}, unless that is {@link Long#MAX_VALUE}.
     */
    public record Step(WitnessState state, List<WitnessEffect> effects, long wakeAt) {

        public Step {
            effects = List.copyOf(effects);
        }
    }

    /** Whether a change of that state needs a step. A cluster that has never had a witness needs none. */
    public static boolean isConcerned(WitnessState own, ClusterState state) {
        return own.duty().isPresent() || Witnesses.areInUse(state)
                || !WitnessAgents.in(state.configuration()).isEmpty();
    }

    public static Step step(WitnessState state, WitnessEvent event, WitnessInputs inputs, Leases leases,
            long now) {
        var step = new WitnessController(state, inputs, leases, now);
        step.disarm();
        step.take(event);
        step.endAttempts();
        step.arm();
        step.report();
        long wakeAt = step.poll();
        if (!step.duty.equals(state.duty())) {
            step.effects.addFirst(new WitnessEffect.Keep(step.duty));
        }
        return new Step(new WitnessState(step.duty, step.arming, step.refusal, step.polling, step.attempts,
                step.owed, step.proposal), step.effects, wakeAt);
    }

    private void take(WitnessEvent event) {
        switch (event) {
            case WitnessEvent.Looked() -> {
            }
            case WitnessEvent.Found(var reading) -> found(reading);
            case WitnessEvent.Wrote() -> polling = polling.busy(false);
            case WitnessEvent.Armed(var why) -> {
                arming = why.isEmpty() ? Arming.ARMED : Arming.REFUSED;
                refusal = why;
            }
            case WitnessEvent.Ordered(var ticket, var order) -> {
                attempts.replaceAll(old -> old.order().target().equals(order.target())
                        ? old.failed("another attempt has begun")
                        : old);
                attempts.add(PillDelivery.begin(ticket, order, inputs.self().life(), now));
                order.question(ticket).map(WitnessEffect.Ask::new).ifPresent(effects::add);
            }
            case WitnessEvent.Cancelled(var ticket) ->
                attempts.replaceAll(one -> one.ticket() == ticket ? one.failed("cancelled") : one);
            case WitnessEvent.Cleared(var ticket) ->
                attempts.replaceAll(one -> one.ticket() == ticket ? one.cleared(now) : one);
        }
    }

    private void found(WitnessReading reading) {
        long began = polling.began();
        var self = inputs.self().node();
        polling = new Polling(false, began, Optional.of(reading),
                inputs.fault(reading).isEmpty() ? now : polling.wellAt());
        duty = duty.map(known -> known.after(reading, self, began)).or(() -> inputs.offer(reading)
                .filter(_ -> mayReport() && !inputs.standing().hasSubmitted() && arming == Arming.UNKNOWN)
                .map(terms -> Duty.begin(terms, inputs, now).after(reading, self, began))
                .filter(first -> first.hasReadCleanlyAt(began)));
        if (inputs.startsAlone() && inputs.knowsAllOf(reading)) {
            effects.add(new WitnessEffect.Vouch());
        }
        boolean isFree = duty.stream().allMatch(known -> known.hasReadCleanlyAt(began));
        attempts.replaceAll(one -> one.after(reading, isFree, began >= one.dueAt(leases), now));
        attempts.stream().filter(one -> one.stage() instanceof Stage.Looking).findFirst().ifPresent(first -> {
            attempts.set(attempts.indexOf(first), first.at(new Stage.Written()));
            polling = polling.busy(true);
            effects.add(new WitnessEffect.Write(first.order().target(), first.pill(), reading.version()));
        });
    }

    private void endAttempts() {
        attempts.replaceAll(one -> inputs.device().isEmpty()
                ? one.failed("this node reads no witness")
                : one.following(inputs.state(), now));
        for (var one : List.copyOf(attempts)) {
            if (one.stage() instanceof Stage.Ended(var outcome)) {
                attempts.remove(one);
                owed = outcome instanceof FenceOutcome.Done ? owed : Math.max(owed, one.order().index());
                effects.add(new WitnessEffect.Ended(one.ticket(), one.order().target(), outcome));
            }
        }
    }

    private Optional<WitnessTerms> wanted() {
        return duty.map(Duty::terms).filter(
                terms -> arming != Arming.REFUSED && inputs.keeps(terms, polling.last().orElse(UNREAD)));
    }

    private void disarm() {
        if (wanted().isEmpty()) {
            duty = duty.filter(known -> !known.isReleasedBy(inputs));
        }
        // An answer that is still awaited must not count for the next duty.
        if (duty.isEmpty() && arming != Arming.AWAITED) {
            arming = Arming.UNKNOWN;
        }
    }

    private void arm() {
        if (duty.isPresent() && arming == Arming.UNKNOWN) {
            arming = Arming.AWAITED;
            effects.add(new WitnessEffect.AwaitArming());
        }
    }

    private boolean mayReport() {
        return inputs.hasJoined() && inputs.isMember() && leases.isHeld();
    }

    private void report() {
        var known = inputs.standing();
        boolean isUnderWay = proposal.number() > known.number()
                && now - proposal.at() < PROPOSE_EVERY.toNanos();
        if (!mayReport() || arming == Arming.AWAITED || isUnderWay) {
            return;
        }
        var next = nextStanding(known);
        if (isWorthReporting(known, next)) {
            proposal = new Proposal(next.number(), now);
            duty = duty.map(mine -> mine.proposing(next.number()));
            effects.add(new WitnessEffect.Report(inputs.state().incarnation(inputs.self().node()), next));
        }
    }

    private WitnessStanding nextStanding(WitnessStanding known) {
        var reading = polling.last().filter(_ -> inputs.device().isPresent()).orElse(UNREAD);
        var fault = inputs.device().isEmpty() ? "" : inputs.fault(reading);
        boolean isUncertain = inputs.device().isPresent() && (polling.last().isEmpty()
                || (!fault.isEmpty() && now - polling.wellAt() < LASTING.toNanos()));
        return new WitnessStanding(known.number() + 1, wanted(), Duration.ZERO,
                inputs.reaches(reading) || (isUncertain && known.reaches()),
                isUncertain
                        ? known.fault()
                        : fault.isEmpty() && inputs.patience().isPresent() ? refusal : fault);
    }

    /** Each report costs the node the window of a restart until it is agreed, so mere news waits. */
    private boolean isWorthReporting(WitnessStanding known, WitnessStanding next) {
        if (!next.terms().equals(known.terms()) || inputs.index() <= owed
                || duty.filter(mine -> mine.number() > known.number()).isPresent()) {
            return true;
        }
        boolean isReworded = !next.fault().equals(known.fault())
                && now - proposal.at() >= REWORD_EVERY.toNanos();
        return (known.window().isPositive() || next.reaches() != known.reaches()
                || next.fault().isEmpty() != known.fault().isEmpty() || isReworded)
                && !Witnesses.awaitsRestart(inputs.state(), inputs.self().node());
    }

    /** Begins a read if one is due, and returns when the next is. */
    private long poll() {
        if (polling.isBusy()) {
            return Long.MAX_VALUE;
        }
        boolean isNeeded = duty.isPresent() || !attempts.isEmpty() || mayReport() || inputs.startsAlone();
        if (inputs.device().isEmpty() || !isNeeded) {
            polling = Polling.idle(now);
            return Long.MAX_VALUE;
        }
        long due = polling.began() + READ_EVERY.toNanos();
        for (var one : attempts) {
            if (!(one.stage() instanceof Stage.Waiting)) {
                due = now;
            } else if (one.dueAt(leases) > polling.began()) {
                due = Math.min(due, one.dueAt(leases));
            }
        }
        if (now < due) {
            return due;
        }
        polling = new Polling(true, now, polling.last(), polling.wellAt());
        effects.add(new WitnessEffect.Read(inputs.device().get(),
                !mayReport()
                        ? Upkeep.NONE
                        : duty.isPresent() || inputs.patience().isEmpty()
                                ? Upkeep.SIGN
                                : Upkeep.SIGN_AND_EMPTY));
        return Long.MAX_VALUE;
    }
}
