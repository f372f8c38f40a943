package org.quorate.state.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Durations;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.Frozen;
import org.quorate.state.Guard;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Presence;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.ResourceStatus;
import org.quorate.state.RuleChange;
import org.quorate.state.work.Work.Run;

/**
 * Keeps the owners' terms up to date in a cluster with graces (docs/design/terms.md). Terms grow with the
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
        return changed(state, (id, owner) -> owner.isLost()
                ? owner
                : owner.on(owner.terms().offering(rule.of(id, owner.node(), owner.terms().newest()),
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
        var state = reviewed(changed(before,
                (id, owner) -> owner.is(taken.node(), taken.incarnation()) && taken.unguarded().contains(id)
                        && owner.isolation() != Isolation.ARRIVING
                                ? UnprovedKills.reported(before, node, owner, taken.basedOn())
                                : owner),
                taken.at());
        var open = unconfirmed(state, taken.node());
        return Applied.noted(changed(state,
                (id, owner) -> owner.is(taken.node(), taken.incarnation()) && open.contains(id)
                        && owner.terms().changedAt() <= taken.basedOn()
                                ? confirmed(state, id, owner)
                                : owner));
    }

    /** The owner has armed its watchdog, if the terms need it. */
    private static PossibleOwner confirmed(ClusterState state, ResourceId id, PossibleOwner owner) {
        var terms = owner.terms().newest().orElseThrow();
        var after = owner.on(OwnerTerms.agreed(terms, !Claims.isExclusive(state, id)));
        return terms.guard() == Guard.WATCHDOG && owner.isolation() == Isolation.GUARDIAN
                ? after.isolatedBy(Isolation.WATCHDOG)
                : after;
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
                .noneMatch(owner -> owner.node().equals(node) && owner.terms().changedAt() == index));
        return nodes;
    }

    private static boolean isBeingClaimed(ClusterState state, ResourceId id, NodeName node) {
        return state.progress().transition().with(id).stream()
                .anyMatch(action -> action.work() instanceof Run run && run.node().equals(node)
                        && !state.progress().hasEnded(action) && Claims.isMadeBy(state, run));
    }

    /**
     * The owner that a node becomes when it finds a resource running. Until it confirms new terms it obeys
     * those of its last incarnation, timed by any lease since it joined. If there are none, it obeys none.
     */
    public static PossibleOwner found(ClusterState state, Run run, PossibleOwner owner) {
        var earlier = state.resource(run.resource()).owners().stream()
                .filter(known -> known.node().equals(run.node())).toList();
        var node = state.nodes().get(run.node());
        if (earlier.isEmpty() || node == null) {
            return owner.waiting(PossibleOwner.FOR_EVER)
                    .isolatedBy(weaker(Isolation.GUARDIAN, owner.isolation()));
        }
        var last = earlier.stream().max(Comparator.comparing(PossibleOwner::incarnation)).orElseThrow();
        var isolation = weaker(last.isolation(), owner.isolation());
        if (last.incarnation().equals(run.incarnation())) {
            return owner.on(last.terms()).isolatedBy(isolation);
        }
        var wait = earlier.stream().map(PossibleOwner::takeoverWait).reduce(Duration.ZERO,
                Durations::longer);
        var heir = owner.on(last.terms().inherited(wait.plus(node.longestHold()), state.position().index()))
                .isolatedBy(isolation);
        return Claims.isExclusive(state, run.resource()) ? heir : Graces.unforfeited(state, heir);
    }

    /** A resource that has arrived is covered by the guardian, and by a watchdog once that is confirmed. */
    private static Isolation weaker(Isolation earlier, Isolation now) {
        if (earlier == Isolation.RESET) {
            return now == Isolation.WATCHDOG ? earlier : Isolation.NONE;
        }
        var was = earlier == Isolation.ARRIVING ? Isolation.GUARDIAN : earlier;
        return was.compareTo(now) < 0 ? was : now;
    }

    /** Changes owners, and shares what stays the same. */
    static ClusterState changed(ClusterState state,
            BiFunction<ResourceId, PossibleOwner, PossibleOwner> change) {
        var changed = new TreeMap<ResourceId, ResourceStatus>();
        state.resources().forEach((id, status) -> {
            if (!status.owners().isEmpty()) {
                var owners = status.owners().stream().map(owner -> change.apply(id, owner)).toList();
                if (!owners.equals(status.owners())) {
                    changed.put(id, status.withOwners(owners));
                }
            }
        });
        return changed.isEmpty()
                ? state
                : state.withResources(Frozen.shared(state.resources()).plusAll(changed));
    }
}
