package org.quorate.state.ownership;

import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.RuleChange;
import org.quorate.state.WatchdogKind;
import org.quorate.state.work.Work.Run;

/**
 * Keeps the owners' terms up to date  (docs/design/terms.md). Terms grow with the
 * entry that asks for it, shrink only with the owner's own entry, and stay as they are once it is lost.
 */
public final class TermsChanges {

    private TermsChanges() {}

    /** Offers each owner that is not lost the terms that the state asks for. */
    public static ClusterState reviewed(ClusterState state, Instant at) {
        if (!RuleChange.GRACES.isInForce(state)
                || state.resources().values().stream().allMatch(s -> s.owners().isEmpty())) {
            return state;
        }
        var rule = new TermsRule(state, at);
        return Owners.after(state, (id, owner) -> owner.isLost()
                ? Optional.empty()
                : Optional.of(new OwnerMachine.TermsOffered(rule.of(id, owner.node(), owner.terms().newest()),
                        !Claims.isExclusive(state, id), state.position().index())));
    }

    /** Whether a command can change the terms that the state asks for. */
    public static boolean areAffectedBy(Command command) {
        return switch (command) {
            case Command.EditConfiguration _,Command.RaiseLevel _,Command.TurnOnGraces _ -> true;
            case Command.NodeJoined _,Command.NodeLost _,Command.NodeLeaving _,Command.NodeLeft _ -> true;
            case Command.NodeRestarting _,Command.ChangeVoters _,Command.VoterAdmitted _ -> true;
            case Command.FormPair _,Command.WentAlone _ -> true;
            case Command.AllowanceAsked _,Command.FreezeAnnounced _ -> true;
            case Command.StallsReported _,Command.CalmReported _ -> true;
            case Command.SetAttributes set -> set.values().containsKey(Maintenance.ATTRIBUTE);
            default -> false;
        };
    }

    /** Applies an owner's confirmation. Terms that changed after the state that it names stay unconfirmed. */
    public static Applied taken(ClusterState before, Command.TermsTaken taken) {
        var node = before.nodes().get(taken.node());
        if (!RuleChange.GRACES.isInForce(before) || node == null || !node.isMember()
                || !node.incarnation().equals(taken.incarnation())) {
            return Applied.duplicate(before);
        }
        boolean hasTrustedWatchdog = RuleChange.EVIDENCE.isInForce(before)
                && Owners.isolationOf(before, node) == Isolation.WATCHDOG
                && node.traits().watchdog() != WatchdogKind.VIRTUAL;
        var state = reviewed(told(before, taken, taken.unguarded(),
                _ -> new OwnerMachine.Unguarded(taken.basedOn(), hasTrustedWatchdog)), taken.at());
        return Applied.noted(told(state, taken, unconfirmed(state, taken.node()),
                id -> new OwnerMachine.TermsConfirmed(taken.basedOn(), !Claims.isExclusive(state, id))));
    }

    private static ClusterState told(ClusterState state, Command.TermsTaken by, Collection<ResourceId> about,
            Function<ResourceId, OwnerMachine.Event> event) {
        return Owners.after(state, (id, owner) -> owner.is(by.node(), by.incarnation()) && about.contains(id)
                ? Optional.of(event.apply(id))
                : Optional.empty());
    }

    /**
     * The resources whose terms a member has to confirm. A restarting daemon confirms nothing, because its
     * guardian has the longer deadline. A claim that may not have asked the voters must end first, or its
     * success would clear lost owners.
     */
    public static SortedSet<ResourceId> unconfirmed(ClusterState state, NodeName node) {
        var open = new TreeSet<ResourceId>();
        var status = state.nodes().get(node);
        if (RuleChange.GRACES.isInForce(state) && status != null && status.isMember()
                && status.presence() != Presence.RESTARTING) {
            state.resources().forEach((id, resource) -> {
                for (var owner : resource.owners()) {
                    if (owner.is(node, status.incarnation()) && owner.terms().isUnconfirmed()
                            && !(owner.terms().mayNotHaveAsked() && isBeingClaimed(state, id, node))) {
                        open.add(id);
                    }
                }
            });
        }
        return open;
    }

    /** The members that have terms to confirm. Planned work waits for them. */
    public static SortedSet<NodeName> awaited(ClusterState state) {
        var nodes = new TreeSet<>(state.nodes().keySet());
        nodes.removeIf(node -> unconfirmed(state, node).isEmpty());
        return nodes;
    }

    /** The members that have not confirmed the terms which the entry at that index changed. */
    public static SortedSet<NodeName> awaited(ClusterState state, long index) {
        var nodes = awaited(state);
        nodes.removeIf(node -> state.resources().values().stream().flatMap(status -> status.owners().stream())
                .noneMatch(owner -> owner.node().equals(node)
                        && owner.terms().changedAt().equals(Optional.of(index))));
        return nodes;
    }

    private static boolean isBeingClaimed(ClusterState state, ResourceId id, NodeName node) {
        return state.progress().transition().with(id).stream()
                .anyMatch(action -> action.work() instanceof Run run && run.node().equals(node)
                        && !state.progress().hasEnded(action) && Claims.isMadeBy(state, run));
    }
}
