package org.quorate.policy.placement;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.policy.cluster.Clone;
import org.quorate.policy.cluster.Colocation;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Options.NoQuorum;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.placement.ColocatedPreferences.Option;
import org.quorate.policy.placement.ColocationLists.End;
import org.quorate.state.work.Reason;

/**
 * Chooses the instances of a promotable clone to promote. The best promotion scores win, after locations and
 * colocations for the promoted role are added.
 */
final class Promotion {

    private static final int NEVER = Score.MINUS_INFINITY.value();
    private static final int ALWAYS = Score.INFINITY.value();

    private final Assigner assigner;
    private final PromotionScores scores;
    private final PrimaryInfluence colocationScores;
    private final Map<ScheduledResource, Integer> order = new HashMap<>();

    Promotion(Assigner assigner, PromotionScores scores) {
        this.assigner = assigner;
        this.scores = scores;
        colocationScores = new PrimaryInfluence(assigner);
    }

    void choose(Clone clone) {
        clone.allowed().values().forEach(weight -> weight.count(0));
        clone.children().forEach(instance -> rank(clone, instance));
        sort(clone);
        var promoted = 0;
        for (var instance : clone.children()) {
            instance.placement().promotionScore(new Score(score(instance)));
            var node = promotedOn(clone, instance, promoted);
            if (node.isPresent()) {
                node.get().count(node.get().count() + 1);
                promote(instance);
                promoted++;
            } else {
                keepUnpromoted(instance);
            }
        }
    }

    private void rank(Clone clone, ScheduledResource instance) {
        var node = ResourceLocator.nextNode(instance);
        if (ResourceLocator.role(instance) == Role.STARTED) {
            wasUnpromoted(instance);
        }
        var next = ResourceLocator.nextRole(instance);
        switch (next == null ? Role.STARTED : next) {
            case STARTED -> assigner.rank(instance, promotionScore(instance, node));
            case STOPPED, UNPROMOTED -> assigner.rank(instance, NEVER);
            case PROMOTED -> {
                // It is promoted and stays promoted.
            }
        }
        applyLocations(instance, instance, node);
        applyLocations(instance, clone, node);
        for (var colocation : assigner.colocations().of(instance, End.DEPENDENT)) {
            colocationScores.apply(instance, colocation.primary(), colocation);
        }
        order.put(instance, next == Role.PROMOTED ? ALWAYS : assigner.rank(instance));
    }

    /**
     * A missing score counts as -1, which a location can outweigh. An instance without a node is never
     * promoted.
     */
    private int promotionScore(ScheduledResource instance, Optional<Node> node) {
        return node.map(there -> scores.score(instance, there).map(Score::value).orElse(-1)).orElse(NEVER);
    }

    private static void wasUnpromoted(ScheduledResource resource) {
        if (resource.status().role() == Role.STARTED) {
            resource.status().role(Role.UNPROMOTED);
        }
        resource.children().forEach(Promotion::wasUnpromoted);
    }

    private void applyLocations(ScheduledResource instance, ScheduledResource named, Optional<Node> node) {
        for (var location : named.constraints().locations()) {
            var score = node.map(location.scores()::get);
            if (location.role() == Role.PROMOTED && score.isPresent()) {
                assigner.rank(instance, new Score(assigner.rank(instance)).plus(score.get()).value());
            }
        }
    }

    private void sort(Clone clone) {
        if (clone.placement().isChoosingRoles()) {
            return;
        }
        clone.placement().markChoosingRoles();
        assigner.colocatedScores().whileSkipping(clone, () -> {
            clone.children().forEach(instance -> addToNode(clone, instance));
            assigner.colocations().of(clone, End.DEPENDENT)
                    .forEach(colocation -> addPrimary(clone, colocation));
            assigner.colocations().of(clone, End.PRIMARY)
                    .forEach(colocation -> addDependent(clone, colocation));
            requireTickets(clone);
            clone.children().forEach(instance -> takeFromNode(clone, instance));
            var byInstance = new InstanceOrder(assigner);
            clone.children().sort((one, other) -> compare(one, other, byInstance));
        });
    }

    /** The higher score first, then the higher role. */
    private int compare(ScheduledResource one, ScheduledResource other,
            Comparator<ScheduledResource> otherwise) {
        var byScore = Integer.compare(score(other), score(one));
        if (byScore != 0) {
            return byScore;
        }
        var byRole = ResourceLocator.role(other).compareTo(ResourceLocator.role(one));
        return byRole != 0 ? byRole : otherwise.compare(one, other);
    }

    private int score(ScheduledResource instance) {
        return order.getOrDefault(instance, NEVER);
    }

    private void addToNode(Clone clone, ScheduledResource instance) {
        if (score(instance) >= 0) {
            ResourceLocator.nextNode(instance).flatMap(clone::weight)
                    .ifPresent(weight -> weight.add(new Score(score(instance)),
                            Reason.of(Reason.Kind.PROMOTION_SCORE, "node", weight.node().name())));
        }
    }

    private void addPrimary(Clone clone, Colocation colocation) {
        if (colocation.dependentRole() == Role.PROMOTED && colocation.score().isInfinite()) {
            add(clone, colocation.primary(), colocation, EnumSet.noneOf(Option.class));
        }
    }

    private void addDependent(Clone clone, Colocation colocation) {
        if (colocation.primaryRole() == Role.PROMOTED
                && ColocatedPreferences.hasInfluence(colocation, colocation.primary())) {
            add(clone, colocation.dependent(), colocation,
                    EnumSet.of(Option.KEEP_ACTIVE, Option.NO_NEGATIVE));
        }
    }

    private void add(Clone clone, ScheduledResource other, Colocation colocation, EnumSet<Option> options) {
        assigner.colocatedScores().add(other, clone, NodeScores.of(clone.allowed()), colocation, options)
                .into(clone.allowed(), PrimaryInfluence.reason(colocation, other));
    }

    private void requireTickets(Clone clone) {
        for (var constraint : clone.constraints().tickets()) {
            if (constraint.role() == Role.PROMOTED && !TicketLoss.isHeld(constraint)) {
                Bans.everywhere(clone, assigner.cluster().nodes(), TicketLoss.reason(constraint));
            }
        }
    }

    private void takeFromNode(Clone clone, ScheduledResource instance) {
        var node = ResourceLocator.nextNode(instance);
        if (!instance.is(Flag.MANAGED) && instance.placement().nextRole() == Role.PROMOTED) {
            order.put(instance, ALWAYS);
        } else if (node.isPresent() && score(instance) >= 0) {
            clone.weight(node.get()).ifPresent(weight -> order.put(instance, weight.score().value()));
        }
    }

    /** The clone's weight on the node where the instance will be promoted; empty if it will not be. */
    private Optional<Weight> promotedOn(Clone clone, ScheduledResource instance, int promoted) {
        var isWanted = score(instance) >= 0
                && (promoted < clone.limits().promotedMax() || !clone.is(Flag.MANAGED));
        var cluster = assigner.cluster();
        var isFrozen = ResourceLocator.role(instance) != Role.PROMOTED && !cluster.hasQuorum()
                && cluster.noQuorum() == NoQuorum.FREEZE;
        return isWanted && !isFrozen ? site(clone, instance) : Optional.empty();
    }

    private Optional<Weight> site(Clone clone, ScheduledResource resource) {
        if (resource.children().stream().anyMatch(member -> site(clone, member).isEmpty())) {
            return Optional.empty();
        }
        var isManaged = resource.is(Flag.MANAGED);
        var canBe = isManaged
                ? assigner.rank(resource) >= 0
                : ResourceLocator.role(resource) == Role.PROMOTED;
        if (!canBe) {
            return Optional.empty();
        }
        return ResourceLocator.nextNode(resource)
                .filter(node -> !isManaged || AvailableNodes.isUsableWithGuest(node))
                .flatMap(clone::weight)
                .filter(weight -> !isManaged || weight.count() < clone.limits().promotedNodeMax());
    }

    private static void promote(ScheduledResource resource) {
        if (!resource.placement().isNextRoleKnown()) {
            resource.placement().nextRole(Role.PROMOTED);
        }
        resource.children().forEach(Promotion::promote);
    }

    private static void keepUnpromoted(ScheduledResource resource) {
        resource.placement()
                .nextRole(ResourceLocator.next(resource).isEmpty() ? Role.STOPPED : Role.UNPROMOTED);
        resource.children().forEach(Promotion::keepUnpromoted);
    }
}
