package org.quorate.state.apply;

import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Applied;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.ResourceOnNode;
import org.quorate.state.RuleChange;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.Owners;

/**
 * Applies the changes that recurring monitors report after their first result. Each counts once, in sequence
 * order.
 */
final class MonitorResults {

    private static final int OK = 0;
    private static final int RUNNING_PROMOTED = 8;
    private static final int DEGRADED = 190;
    private static final int DEGRADED_PROMOTED = 191;
    /** The operations that set or find an instance's role. */
    private static final Set<String> ROLE_OPERATIONS = Set.of("start_0", "promote_0", "demote_0",
            "monitor_0");

    private MonitorResults() {}

    static Applied changed(ClusterState state, Command.MonitorChanged changed) {
        var node = state.nodes().get(changed.node());
        var status = state.resource(changed.resource());
        var known = status.on(changed.node());
        if (node == null || !node.isMember() || !node.incarnation().equals(changed.incarnation())
                || !isOfRecurring(known, changed)
                || changed.sequence() <= lastSequence(state, changed.node(), changed.resource(),
                        changed.operation())) {
            return Applied.duplicate(state);
        }
        var isPromotedByOthers = isUnexpectedlyPromoted(state, known, changed);
        var next = next(state, known, changed,
                isPromotedByOthers ? Role.PROMOTED : role(state, known, changed));
        var owned = isPromotedByOthers
                ? Owners.foundPromoted(state, changed, node.traits().isolation())
                : status;
        return Applied.relevant(RuleChange.EVIDENCE.isInForce(state)
                ? state.with(changed.resource(),
                        owned.with(changed.node(),
                                next.withSequence(changed.operation(), changed.sequence())))
                : SequenceKeys.with(state, changed).with(changed.resource(),
                        owned.with(changed.node(), next)));
    }

    /**
     * Whether the resource was promoted outside the cluster's control. Its node is then an owner, and it must
     * be recovered.
     */
    private static boolean isUnexpectedlyPromoted(ClusterState state, ResourceOnNode known,
            Command.MonitorChanged changed) {
        return Claims.isOwnedWherePromoted(state, changed.resource()) && Results.isPromoted(changed.result())
                && role(state, known, changed) != Role.PROMOTED;
    }

    /**
     * The role that a monitor expects. Between a refresh and its probe, only its own last result tells. A
     * resource without roles is expected started, even if its agent told a probe that it was promoted.
     */
    private static Role role(ClusterState state, ResourceOnNode known, Command.MonitorChanged changed) {
        if (RuleChange.GRACES.isInForce(state) && Results.roleBefore(known) == Role.PROMOTED
                && !ProbeResults.isPromotable(state, changed.resource())) {
            return Role.STARTED;
        }
        var last = known.operations().get(changed.operation());
        return RuleChange.GRACES.isInForce(state) && known.activity() instanceof Activity.Unknown
                && last != null
                && Results.isPromoted(last) ? Role.PROMOTED : Results.roleBefore(known);
    }

    /**
     * Whether the change is from the current monitor. A monitor that was started again after a stop has
     * another action id.
     */
    private static boolean isOfRecurring(ResourceOnNode known, Command.MonitorChanged changed) {
        var last = known.operations().get(changed.operation());
        return last != null && last.action().equals(changed.result().action());
    }

    /** The number of the monitor's last change. An older change that arrives late is ignored. */
    static long lastSequence(ClusterState state, NodeName node, ResourceId resource, String operation) {
        return RuleChange.EVIDENCE.isInForce(state)
                ? state.resource(resource).on(node).sequences().getOrDefault(operation, 0L)
                : SequenceKeys.last(state, node, resource, operation);
    }

    /** The failure that a recurring monitor reported, if that is still its last result. */
    static Optional<Activity> standing(ResourceOnNode known) {
        return known.activity() instanceof Activity.Failing(var role, var operation) && isRecurring(operation)
                && known.operations().containsKey(operation)
                && !isFine(role, known.operations().get(operation).exit())
                        ? Optional.of(known.activity())
                        : Optional.empty();
    }

    private static ResourceOnNode next(ClusterState state, ResourceOnNode known,
            Command.MonitorChanged changed, Role found) {
        var role = role(state, known, changed);
        var operation = changed.operation();
        var recorded = known.withOperation(operation, withDigestOf(known, changed));
        // With its digest, a failure stops counting when the definition changes.
        var failure = RuleChange.GRACES.isInForce(state) ? withDigestOf(known, changed) : changed.result();
        if (wasFoundPromoted(known)) {
            return isFine(Role.UNPROMOTED, changed.result().exit())
                    ? recorded
                    : Results.counted(state, recorded, operation, failure);
        }
        if (!isFine(role, changed.result().exit())) {
            var counted = Results.counted(state, recorded, operation, failure);
            return known.activity() instanceof Activity.StopFailed
                    ? counted
                    : counted.withActivity(new Activity.Failing(found, operation));
        }
        if (!(known.activity() instanceof Activity.Failing(_, var failed)) || !failed.equals(operation)) {
            return recorded;
        }
        return recorded.withActivity(otherFailure(recorded, role)
                .<Activity>map(other -> new Activity.Failing(role, other))
                .orElse(new Activity.Active(role)));
    }

    /**
     * Whether a monitor found an instance promoted that the cluster left unpromoted. Its monitors still
     * expect it unpromoted. It is recovered whatever they report next.
     */
    private static boolean wasFoundPromoted(ResourceOnNode known) {
        return known.activity() instanceof Activity.Failing(var role, var failed) && role == Role.PROMOTED
                && isRecurring(failed) && known.operations().entrySet().stream()
                        .filter(entry -> ROLE_OPERATIONS.contains(entry.getKey()))
                        .max(Comparator.comparing(entry -> entry.getValue().action()))
                        .filter(last -> !last.getKey().equals("promote_0")
                                && isFine(Role.UNPROMOTED, last.getValue().exit()))
                        .isPresent();
    }

    /** A change has no digest, so it takes that of the monitor's last record. */
    private static OpRecord withDigestOf(ResourceOnNode known, Command.MonitorChanged changed) {
        var result = changed.result();
        var last = known.operations().get(changed.operation());
        return last == null || !result.digest().isEmpty()
                ? result
                : result.with(last.digest(), last.reloadable());
    }

    /** A recurring monitor whose last result was a failure. */
    private static Optional<String> otherFailure(ResourceOnNode known, Role role) {
        return known.operations().entrySet().stream()
                .filter(entry -> isRecurring(entry.getKey()))
                .filter(entry -> !isFine(role, entry.getValue().exit())).map(entry -> entry.getKey())
                .findFirst();
    }

    static boolean isRecurring(String operation) {
        return operation.startsWith("monitor_") && !operation.equals("monitor_0");
    }

    static boolean isFine(Role role, int exit) {
        return role == Role.PROMOTED
                ? exit == RUNNING_PROMOTED || exit == DEGRADED_PROMOTED
                : exit == OK || exit == DEGRADED;
    }
}
