package org.quorate.node;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.membership.Owner;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.node.LocalState.Asked;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ownership.FormerOwners;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Holds an action back until other possible owners can no longer act (docs/design/leases.md). */
final class TakeoverGate {

    private TakeoverGate() {}

    /** Whether no other possible owner remains, except lost ones that can no longer be active. */
    static boolean isFree(NodeStep step, Action action, Run run) {
        var others = OtherOwner.of(step.cluster(), run).stream().map(OtherOwner::owner)
                .filter(owner -> !hasHandedOver(step, owner, action, run));
        return haveEnded(step, action,
                Stream.concat(others, FormerOwners.before(step.cluster(), run)).toList());
    }

    /**
     * Whether a lost node may still migrate the resource here. The log has abandoned its migrate_to, but the
     * node may not know that. A stop or probe would end this node's ownership before the service arrives.
     * Another target is never a source. Waiting for it would not end, because it would wait for this one.
     */
    static boolean mayArrive(NodeStep step, Action action, Run run) {
        var owners = step.cluster().resource(run.resource()).owners();
        return owners.stream().anyMatch(owner -> owner.isArriving() && owner.node().equals(step.self()))
                && !haveEnded(step, action, owners.stream()
                        .filter(owner -> owner.isLost() && !owner.isArriving())
                        .filter(owner -> !owner.node().equals(step.self())).toList());
    }

    /** Whether the voters have confirmed that these owners are no longer active. If not, it asks them. */
    private static boolean haveEnded(NodeStep step, Action action, List<PossibleOwner> others) {
        if (others.isEmpty()) {
            return true;
        }
        if (others.stream().anyMatch(owner -> !owner.isLost() || owner.requiresFencing())
                || others.size() > TakeoverQuestion.MOST_OWNERS) {
            return false;
        }
        var actions = step.state.actions();
        var cleared = actions.cleared().get(action.id());
        if (cleared != null && cleared.owners().containsAll(others)) {
            return true;
        }
        var asked = actions.questions().get(action.id());
        if (asked == null || !asked.owners().equals(others)) {
            withdraw(step, action.id());
            ask(step, action, others);
        }
        return false;
    }

    /**
     * The source of a migration is no longer active when migrate_from is ready. That holds only for a member
     * without a later grant. A source that was lost and is back is not fenced, so no wait for it would end.
     */
    private static boolean hasHandedOver(NodeStep step, PossibleOwner owner, Action taking, Run run) {
        var source = step.cluster().nodes().get(owner.node());
        boolean isBack = owner.requiresFencing() && source != null && source.isMember();
        return run.task() == Task.MIGRATE_FROM && (!owner.isLost() || isBack)
                && owner.node().value().equals(run.told().get(Run.SOURCE))
                && owner.grantedBy().compareTo(taking.id()) < 0;
    }

    static void withdraw(NodeStep step, ActionId action) {
        var asked = step.state.actions().questions().get(action);
        if (asked != null) {
            step.add(new NodeEffect.Withdraw(asked.question()));
        }
        step.state = step.state.withActions(step.state.actions().withdraw(action));
    }

    private static void ask(NodeStep step, Action action, List<PossibleOwner> others) {
        var ticket = step.ticket();
        long required = others.stream().map(owner -> (PossibleOwner.Standing.Ended) owner.standing())
                .mapToLong(PossibleOwner.Standing.Ended::at).max().orElseThrow();
        var wait = others.stream().map(owner -> owner.takeoverWait().limit().orElseThrow())
                .max(Duration::compareTo).orElseThrow();
        var owners = others.stream()
                .map(owner -> new Owner(owner.node(), owner.incarnation())).distinct()
                .toList();
        step.state = step.state.withActions(step.state.actions().ask(action.id(), new Asked(ticket, others)));
        step.add(new NodeEffect.Ask(action.id(), new TakeoverQuestion(ticket, required, owners, wait)));
    }
}
