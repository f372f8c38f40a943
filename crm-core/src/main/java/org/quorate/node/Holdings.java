package org.quorate.node;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.model.QuorumLoss;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.Claims;
import org.quorate.state.Work.Run;
import org.quorate.state.Work.Task;

/** The resources that a node runs or may run, according to the log and to its own actions. */
final class Holdings {

    private Holdings() {}

    static SortedSet<ResourceId> here(LocalState state) {
        var held = new TreeSet<ResourceId>();
        state.cluster().resources().forEach((id, status) -> {
            var known = status.nodes().get(state.self().name());
            if (known != null && mayRun(known.activity())) {
                held.add(id);
            }
        });
        held.addAll(state.actions().started().keySet());
        held.addAll(arriving(state));
        return Collections.unmodifiableSortedSet(held);
    }

    /** The resources that may be migrating to this node. They can be active here before this node acts. */
    private static SortedSet<ResourceId> arriving(LocalState state) {
        var arriving = new TreeSet<ResourceId>();
        var progress = state.cluster().progress();
        for (var action : progress.transition().actions()) {
            if (action.work() instanceof Run run && run.task() == Task.MIGRATE_FROM
                    && run.node().equals(state.self().name()) && run.incarnation().equals(state.mine())
                    && !progress.hasEnded(action)) {
                arriving.add(run.resource());
            }
        }
        return arriving;
    }

    /** The at-most-one resources that it owns. */
    static SortedSet<ResourceId> owned(LocalState state) {
        var held = new TreeSet<>(here(state));
        held.removeIf(id -> !isOwned(state, id));
        return Collections.unmodifiableSortedSet(held);
    }

    /** Like {@link #owned}, plus those that an earlier daemon may have left running. */
    static SortedSet<ResourceId> ownedByAnyLife(LocalState state) {
        var held = new TreeSet<>(here(state));
        held.addAll(LeftoverProbes.unseen(state));
        held.removeIf(id -> !isOwned(state, id) && !mayHaveBeenOwned(state, id));
        return Collections.unmodifiableSortedSet(held);
    }

    /** Whether the node holds a resource that it must release when its lease ends (no-quorum-policy). */
    static boolean endsWithTheLease(LocalState state) {
        if (QuorumLoss.of(state.cluster().configuration()).isKeeping()) {
            return false;
        }
        if (state.actions().started().keySet().stream().anyMatch(id -> isOwned(state, id))
                || arriving(state).stream().anyMatch(id -> isOwned(state, id))) {
            return true;
        }
        for (var entry : state.cluster().resources().entrySet()) {
            if (mayRun(entry.getValue().on(state.self().name()).activity())
                    && isOwned(state, entry.getKey())) {
                return true;
            }
        }
        return false;
    }

    /** Whether a resource that runs here must not run, or be promoted, anywhere else. */
    static boolean isOwned(LocalState state, ResourceId id) {
        return Claims.isSole(state.cluster(), id)
                && (!Claims.isOfPromotion(state.cluster(), id) || mayBePromoted(state, id));
    }

    /** The log names this node an owner before it begins to promote. */
    private static boolean mayBePromoted(LocalState state, ResourceId id) {
        var status = state.cluster().resource(id);
        return roleOf(status.on(state.self().name()).activity()) == Role.PROMOTED
                || status.owners().stream().anyMatch(owner -> owner.is(state.self().name(), state.mine()));
    }

    /** Whether any incarnation of this node may have this globally unique instance promoted. */
    static boolean isPromotedInstance(LocalState state, ResourceId id) {
        var status = state.cluster().resource(id);
        return id.isInstance() && status.owners().stream().anyMatch(
                owner -> owner.node().equals(state.self().name()) && owner.promotion().isPresent());
    }

    private static boolean mayHaveBeenOwned(LocalState state, ResourceId id) {
        return Claims.isSole(state.cluster(), id) && state.cluster().resource(id).owners().stream()
                .anyMatch(owner -> owner.node().equals(state.self().name()));
    }

    /** The highest role that it may have. */
    static Role roleOf(Activity activity) {
        return switch (activity) {
            case Activity.Active(var role) -> role;
            case Activity.Failing(var role, _) -> role;
            case Activity.StopFailed(var role) -> role;
            case Activity.Unknown _,Activity.Inactive _ -> Role.STOPPED;
        };
    }

    private static boolean mayRun(Activity activity) {
        return switch (activity) {
            case Activity.Active _,Activity.Failing _,Activity.StopFailed _ -> true;
            case Activity.Unknown _,Activity.Inactive _ -> false;
        };
    }
}
