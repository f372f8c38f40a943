package org.quorate.policy.placement;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.policy.placement.AssignmentRecorder.OnFailure;
import org.quorate.policy.placement.ColocatedPreferences.Option;
import org.quorate.policy.placement.ColocationLists.End;
import org.quorate.policy.placement.NodeOrder.Strategy;
import org.quorate.state.work.Reason;

/**
 * Assigns one primitive. It applies the mandatory colocations, then the optional ones, then takes the best
 * node.
 */
final class PrimitiveAssignment {

    private final Assigner assigner;
    private final PrimaryInfluence colocationScores;
    private final Capacity capacity;
    private final boolean hasNoFencing;

    PrimitiveAssignment(Assigner assigner) {
        this.assigner = assigner;
        colocationScores = new PrimaryInfluence(assigner);
        capacity = new Capacity(assigner.colocations());
        var cluster = assigner.cluster();
        hasNoFencing = cluster.options().isFencingEnabled() && !FenceMarks.hasDevices(cluster);
    }

    Optional<Node> assign(Primitive primitive, @Nullable Node preferred, OnFailure onFailure) {
        var parent = primitive.parent();
        if (parent.isPresent() && !parent.get().placement().isBeingAssigned()) {
            assigner.assign(parent.get(), preferred, onFailure);
        }
        if (primitive.placement().isAssigned()) {
            return primitive.placement().assignedTo();
        }
        if (primitive.placement().isBeingAssigned()) {
            return Optional.empty();
        }
        primitive.placement().markBeingAssigned();
        applyColocations(primitive);
        applyRole(primitive);
        choose(primitive, preferred, onFailure);
        primitive.placement().clearBeingAssigned();
        if (primitive.is(Flag.REMOTE_CONNECTION)) {
            connect(primitive);
        }
        return primitive.placement().assignedTo();
    }

    private void applyColocations(Primitive primitive) {
        var asDependent = assigner.colocations().of(primitive, End.DEPENDENT);
        var asPrimary = assigner.colocations().of(primitive, End.PRIMARY);
        for (var which : List.<Predicate<Colocation>>of(Colocation::isMandatory,
                colocation -> !colocation.isMandatory())) {
            asDependent.stream().filter(which).forEach(colocation -> follow(primitive, colocation));
            asPrimary.stream().filter(which).forEach(colocation -> addDependents(primitive, colocation));
        }
    }

    /** Assigns the primary first, then applies the colocation to the dependent's weights. */
    private void follow(Primitive primitive, Colocation colocation) {
        var isRevocable = colocation.dependentRole() == Role.PROMOTED
                || (colocation.score().value() < 0 && !colocation.isMandatory());
        var before = isRevocable ? primitive.allowed().copy() : null;
        if (!colocation.primary().placement().isAssigned()) {
            assigner.assign(colocation.primary(), null, OnFailure.STOP);
        }
        colocationScores.apply(primitive, colocation.primary(), colocation);
        if (before != null && !AvailableNodes.isAnyOpen(primitive.allowed())) {
            primitive.allowed().clear();
            primitive.allowed().putAll(before);
        }
    }

    private void addDependents(Primitive primitive, Colocation colocation) {
        if (ColocatedPreferences.hasInfluence(colocation, colocation.primary())) {
            assigner.colocatedScores()
                    .add(colocation.dependent(), primitive, NodeScores.of(primitive.allowed()),
                            colocation, EnumSet.of(Option.KEEP_ACTIVE))
                    .into(primitive.allowed(), PrimaryInfluence.reason(colocation, colocation.dependent()));
        }
    }

    private void applyRole(Primitive primitive) {
        if (!primitive.placement().isNextRoleKnown()) {
            return;
        }
        if (primitive.placement().nextRole() == Role.STOPPED) {
            Bans.everywhere(primitive, assigner.cluster().nodes(),
                    Reason.of(Reason.Kind.TARGET_ROLE, "resource", primitive.id()));
        } else if (primitive.placement().nextRole().compareTo(primitive.status().role()) > 0
                && !assigner.cluster().hasQuorum()
                && assigner.cluster().noQuorum() == NoQuorum.FREEZE) {
            primitive.placement().nextRole(primitive.status().role());
        }
    }

    private void choose(Primitive primitive, @Nullable Node preferred, OnFailure onFailure) {
        if (hasNoFencing) {
            primitive.clear(Flag.MANAGED);
        }
        if (!primitive.is(Flag.MANAGED)) {
            primitive.placement().nextRole(primitive.status().role());
            AssignmentRecorder.force(primitive, ResourceLocator.current(primitive).orElse(null), onFailure);
        } else if (assigner.cluster().options().isOn("stop-all-resources")) {
            AssignmentRecorder.force(primitive, null, onFailure);
        } else {
            assignBest(primitive, preferred, onFailure);
        }
    }

    private void assignBest(Primitive primitive, @Nullable Node preferred, OnFailure onFailure) {
        var roomiest = assigner.strategy() == Strategy.DEFAULT
                ? Optional.<Node>empty()
                : capacity.banShort(primitive);
        var wanted = preferred != null ? preferred : roomiest.orElse(null);
        var current = ResourceLocator.current(primitive);
        var best = assigner.nodeOrder().best(primitive.allowed().values(), current)
                .map(first -> best(primitive, first, wanted, current));
        AssignmentRecorder.force(primitive,
                best.filter(PrimitiveAssignment::canRun).map(Weight::node).orElse(null),
                onFailure);
    }

    /** @param best the best weight according to {@link NodeOrder} */
    private static Weight best(Primitive primitive, Weight best, @Nullable Node wanted,
            Optional<Node> current) {
        var favored = wanted == null ? null : primitive.allowed().get(wanted);
        if (favored != null && favored.score().compareTo(best.score()) >= 0
                && AvailableNodes.isOpen(favored)) {
            return favored;
        }
        var isUniqueInstance = primitive.parent().filter(Clone.class::isInstance).isPresent()
                && primitive.is(Flag.UNIQUE);
        if (isUniqueInstance || best.score().value() <= 0 || !AvailableNodes.isUsable(best.node())) {
            return best;
        }
        return current.filter(node -> AvailableNodes.isUsable(node) && node.score().value() >= 0)
                .map(primitive.allowed()::get).filter(weight -> weight.score().equals(best.score()))
                .orElse(best);
    }

    /** A guest node need not be online yet. Its actions are ordered after the start of its connection. */
    private static boolean canRun(Weight weight) {
        return weight.score().value() >= 0
                && (AvailableNodes.isUsable(weight.node()) || weight.node().kind() == Node.Kind.GUEST);
    }

    /** Marks the remote node as online or shutting down, depending on whether its connection will run. */
    private static void connect(Primitive connection) {
        connection.remoteNode().ifPresent(node -> {
            var isStopping = connection.placement().isNextRoleKnown()
                    && connection.placement().nextRole() == Role.STOPPED;
            if (connection.placement().assignedTo().isEmpty() || isStopping) {
                node.set(Node.Flag.SHUTDOWN);
                return;
            }
            node.set(Node.Flag.ONLINE);
            if (node.is(Node.Flag.UNSEEN)) {
                node.clear(Node.Flag.UNCLEAN);
            }
        });
    }
}
