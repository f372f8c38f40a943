package org.quorate.node;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Guard;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.Allowances;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.work.Work;

/**
 * Confirms changed terms to the log, after the guardian has them and the executor has found that the
 * resources would end as promised. Only then do the others rely on shorter terms (docs/design/terms.md).
 */
final class TermsConfirmation {

    /** An entry that is based on this log index confirms nothing. */
    private static final long BEFORE_ANY_TERMS = 0;

    private TermsConfirmation() {}

    static void advance(NodeStep step) {
        long index = step.cluster().position().index();
        var examined = step.holds().examined();
        if (!step.holdsLease() || examined instanceof Examination.Asked
                || examined.covers(index)
                || step.state.outbox().open().values().stream()
                        .anyMatch(submit -> submit.command() instanceof Command.TermsTaken)) {
            return;
        }
        var open = TermsChanges.unconfirmed(step.cluster(), step.self());
        if (open.stream().anyMatch(id -> isInterrupted(step, id) || isStartingUncovered(step, id))) {
            return;
        }
        var promoting = step.holds().all().entrySet().stream()
                .filter(held -> isPromotionUnproved(step, held.getKey(), held.getValue()))
                .map(Map.Entry::getKey).toList();
        if (open.isEmpty() && promoting.isEmpty()) {
            step.hold(step.holds().examining(new Examination.Done(index)));
            return;
        }
        open.removeIf(id -> !needsProof(step, id));
        open.addAll(promoting);
        step.hold(step.holds().examining(new Examination.Asked(index)));
        step.add(new NodeEffect.Examine(index, open));
    }

    /**
     * It is paused or on its way down, and will soon be running or gone. That also goes for what is held
     * over, unless another possible owner keeps the log from giving it back.
     */
    private static boolean isInterrupted(NodeStep step, ResourceId id) {
        return step.holds().of(id).filter(hold -> hold.stage() != Hold.Stage.RUNNING)
                .filter(hold -> !hold.isHeldOver()
                        || !OtherOwner.isAnyElsewhere(step.cluster(), id, step.self()))
                .isPresent();
    }

    /**
     * Somebody may restart it by hand while no deadline covers it. Its processes can be judged only once the
     * log has the start's result.
     */
    private static boolean isStartingUncovered(NodeStep step, ResourceId id) {
        var progress = step.cluster().progress();
        var own = step.state.actions();
        return step.holds().of(id).filter(hold -> hold.guard().hasDeadline()).isPresent()
                && step.cluster().resource(id).owners().stream()
                        .anyMatch(owner -> owner.is(step.self(), step.mine()) && owner.requiresFencing())
                && progress.transition().with(id).stream()
                        .filter(action -> action.work() instanceof Work.Run run
                                && run.task() == Work.Task.START && !progress.hasEnded(action))
                        .anyMatch(action -> Stream.of(own.begun(), own.succeeded(), own.failed())
                                .anyMatch(ids -> ids.contains(action.id())));
    }

    /**
     * Whether a promotion may run on the terms that it was adopted with. Unlike a start, it claims a process
     * that is there already, and that somebody may have started by hand.
     */
    static boolean allowsPromotion(NodeStep step, ResourceId id) {
        return step.holds().of(id).filter(hold -> isPromotionUnproved(step, id, hold)).isEmpty()
                && step.state.outbox().open().values().stream()
                        .noneMatch(submit -> submit.command() instanceof Command.TermsTaken taken
                                && taken.unguarded().contains(id));
    }

    /** A watchdog needs no proof here, because the executor arms it for the promote. */
    private static boolean isPromotionUnproved(NodeStep step, ResourceId id, Hold hold) {
        boolean isOfPromotion = hold.holding() == Hold.Holding.PROMOTION
                || hold.holding() == Hold.Holding.PROMOTED_INSTANCE;
        return isOfPromotion && hold.guard() == Guard.STOP && !hold.isHeldOver() && mayHaveProcess(step, id)
                && step.cluster().resource(id).owners().stream()
                        .filter(owner -> owner.is(step.self(), step.mine()))
                        .map(owner -> owner.promotion().map(PossibleOwner.Grant::at)
                                .orElse(owner.grantedAt()))
                        .anyMatch(claimedAt -> !step.holds().examined().covers(claimedAt));
    }

    /**
     * A resource that is starting or stopping may have no process, and that is no fault. But one that may run
     * while no deadline covers it, as in maintenance, may have been restarted by hand.
     */
    private static boolean needsProof(NodeStep step, ResourceId id) {
        boolean isAtRest = step.cluster().resource(id).on(step.self()).activity() instanceof Activity.Active
                && step.begun().values().stream()
                        .noneMatch(run -> run.resource().equals(id) && !run.isRecurring());
        var status = step.cluster().resource(id);
        boolean isUncovered = mayHaveProcess(step, id) && !isAtRest && status.owners().stream()
                .anyMatch(owner -> owner.is(step.self(), step.mine()) && owner.requiresFencing());
        return step.holds().of(id).filter(hold -> !hold.isHeldOver())
                .filter(hold -> hold.guard() == Guard.WATCHDOG
                        || (hold.guard().hasDeadline() && (isAtRest || isUncovered)))
                .isPresent();
    }

    /** A refresh makes the log forget that a resource runs, until its probe has ended. */
    private static boolean mayHaveProcess(NodeStep step, ResourceId id) {
        var activity = step.cluster().resource(id).on(step.self()).activity();
        return activity.mayRun() || activity instanceof Activity.Unknown;
    }

    static void askForAllowance(NodeStep step, Duration length) {
        if (step.holdsLease() && !length.equals(Allowances.of(step.cluster(), step.self()))) {
            step.offer(new Command.AllowanceAsked(step.self(), step.mine(), length, step.now.wall()));
        }
    }

    /** Whether the guardian has more to do than the terms give it time for, and longer ones are asked for. */
    static boolean awaitsAllowance(NodeStep step) {
        return step.state.outbox().open().values().stream()
                .anyMatch(submit -> submit.command() instanceof Command.AllowanceAsked asked
                        && asked.length().compareTo(Allowances.of(step.cluster(), step.self())) > 0);
    }

    static void escaped(NodeStep step, ResourceId id) {
        if (step.state.phase() instanceof LocalState.Phase.In) {
            submit(step, BEFORE_ANY_TERMS, Set.of(id));
        }
    }

    static void examined(NodeStep step, NodeEvent.Examined examined) {
        if (step.state.phase() instanceof LocalState.Phase.In
                && step.holds().examined().equals(new Examination.Asked(examined.basedOn()))) {
            step.hold(step.holds().examining(new Examination.Done(examined.basedOn())));
            if (!examined.unguarded().isEmpty()
                    || !TermsChanges.unconfirmed(step.cluster(), step.self()).isEmpty()) {
                submit(step, examined.basedOn(),
                        with(examined.unguarded(), heldOver(step, examined.basedOn())));
            }
        }
    }

    /**
     * What is owned and still held over has deadlines of older terms, so nothing is promised for it. Terms
     * that are newer than the examination are not being confirmed, and their holds may lag by this batch.
     */
    private static Collection<ResourceId> heldOver(NodeStep step, long basedOn) {
        return TermsChanges.unconfirmed(step.cluster(), step.self()).stream()
                .filter(id -> step.cluster().resource(id).owners().stream().anyMatch(
                        owner -> owner.is(step.self(), step.mine())
                                && !owner.terms().hasChangedAfter(basedOn)))
                .filter(id -> step.holds().of(id).filter(Hold::isHeldOver).isPresent()).toList();
    }

    private static Set<ResourceId> with(Set<ResourceId> some, Collection<ResourceId> more) {
        var all = new TreeSet<>(some);
        all.addAll(more);
        return all;
    }

    private static void submit(NodeStep step, long basedOn, Set<ResourceId> unguarded) {
        if (!unguarded.isEmpty()) {
            step.say("only fencing would end resources=" + unguarded);
        }
        step.submit(new Command.TermsTaken(step.self(), step.mine(), basedOn, unguarded.stream().toList(),
                step.now.wall()));
    }
}
