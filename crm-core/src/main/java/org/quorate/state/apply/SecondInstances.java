package org.quorate.state.apply;

import java.util.List;
import java.util.Objects;
import org.quorate.membership.NodeName;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.OpRecord;
import org.quorate.state.PossibleOwner;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Work.Run;

/** Chooses who keeps a resource that a probe finds running while another node may have it too. */
final class SecondInstances {

    private SecondInstances() {}

    /** Why the instance that was found stays, or is recovered. */
    enum Case {

        /** No other owner stands in its way. */
        UNCONTESTED,
        /**
         * It ran before the other owners came, and none of them is known to run the resource. A probe after a
         * refresh then finds only what the log had accepted, so a healthy service is not restarted for it.
         */
        FIRST_OWNER,
        /**
         * Two nodes have served an at-least-one resource while they were apart, and this one had it before.
         * Both probe when they meet, and the other's result may be the first in the log. The former owner
         * keeps its instance all the same, so that the order of two results moves no client.
         */
        RETURNING_OWNER,
        /** Another node may own the resource. */
        FOUND_SECOND,
        /** Another instance of a globally unique clone may have the one promotion. */
        PROMOTED_SECOND,
        /** A claim elsewhere or a fencing was adopted while the node was away, so the instance is stale. */
        GIVEN_AWAY;

        boolean stays() {
            return switch (this) {
                case UNCONTESTED, FIRST_OWNER, RETURNING_OWNER -> true;
                case FOUND_SECOND, PROMOTED_SECOND, GIVEN_AWAY -> false;
            };
        }
    }

    /** @param displaced the nodes whose instances are recovered, because a returning owner has precedence */
    record Choice(Case why, List<NodeName> displaced) {}

    static Choice choose(ClusterState state, Run probe, Role role, OpRecord finding) {
        var displaced = overtakers(state, probe);
        boolean isClaimed = isClaimed(state, probe, role);
        var rivals = state.resource(probe.resource()).owners().stream()
                .filter(other -> isClaimed && isRival(state, probe, other)
                        && !displaced.contains(other.node()))
                .toList();
        Case why;
        if (!rivals.stream().allMatch(other -> isLatecomer(state, probe, other))) {
            why = Case.FOUND_SECOND;
        } else if (role == Role.PROMOTED && isAnotherPromoted(state, probe.resource())) {
            why = Case.PROMOTED_SECOND;
        } else if (isClaimed && isGivenAway(state, probe, finding)) {
            why = Case.GIVEN_AWAY;
        } else if (!displaced.isEmpty()) {
            why = Case.RETURNING_OWNER;
        } else {
            why = rivals.isEmpty() ? Case.UNCONTESTED : Case.FIRST_OWNER;
        }
        return new Choice(why, displaced);
    }

    /** Whether an instance in that role makes its node an owner. */
    static boolean isClaimed(ClusterState state, Run probe, Role role) {
        return switch (Claim.of(state.configuration(), probe.resource())) {
            case START -> true;
            case PROMOTE -> role == Role.PROMOTED;
            case NOTHING -> false;
        };
    }

    /** The nodes that reported the resource between the return of its former owner and this probe. */
    private static List<NodeName> overtakers(ClusterState state, Run probe) {
        var status = state.resource(probe.resource());
        boolean isReturningOwner = !Claims.isExclusive(state, probe.resource())
                && Graces.mayGiveBack(state, probe.resource(), probe.node())
                && status.owners().stream().noneMatch(owner -> owner.is(probe.node(), probe.incarnation()));
        if (!isReturningOwner || !RuleChange.GRACES.isInForce(state)
                || !RuleChange.RETURNING_OWNERS.isInForce(state)) {
            return List.of();
        }
        long returned = Objects.requireNonNull(state.nodes().get(probe.node())).changedAt();
        return status.owners().stream().filter(owner -> owner.grantedAt() > returned).map(PossibleOwner::node)
                .filter(node -> status.on(node).activity().equals(new Activity.Active(Role.STARTED)))
                .toList();
    }

    /** An at-least-one resource keeps its lost owners, and they are no reason to stop it after a hiccup. */
    private static boolean isRival(ClusterState state, Run probe, PossibleOwner other) {
        boolean isHarmless = other.isLost() && !Claims.isExclusive(state, probe.resource())
                && RuleChange.GRACES.isInForce(state);
        return !other.node().equals(probe.node()) && !isHarmless;
    }

    private static boolean isLatecomer(ClusterState state, Run probe, PossibleOwner other) {
        var status = state.resource(probe.resource());
        boolean isKnownToRunIt = status.on(other.node()).activity() instanceof Activity.Active;
        return RuleChange.ENDING_FORFEITURES.isInForce(state) && !isKnownToRunIt && status.owners().stream()
                .anyMatch(own -> own.is(probe.node(), probe.incarnation())
                        && own.grantedAt() < other.grantedAt());
    }

    /** A paused resource has no address and may have slept through another owner, so it needs a record. */
    private static boolean isGivenAway(ClusterState state, Run probe, OpRecord finding) {
        return finding.status() == OpRecord.Status.PAUSED
                ? !Graces.mayGiveBack(state, probe.resource(), probe.node())
                : Graces.isForfeited(state, probe.resource(), probe.node());
    }

    private static boolean isAnotherPromoted(ClusterState state, ResourceId instance) {
        return Claims.hasExclusivePromotion(state, instance)
                && !OtherOwner.promoted(state, instance).isEmpty();
    }
}
