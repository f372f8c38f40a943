package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.decision.actions.Draft;
import org.quorate.decision.actions.Drafts;
import org.quorate.decision.ordering.Edge;
import org.quorate.decision.ordering.Edge.Strength;
import org.quorate.decision.situation.Situation;
import org.quorate.membership.NodeName;
import org.quorate.model.CloneFacts;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.ActionId;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/**
 * Adds the orderings that policy's plan lacks. An action in flight comes before any new action of the same
 * resource on its node. If the plan does not contain it, it also comes before new actions of tied resources.
 * Fencing, and every action that ends an ownership, comes before the next claim.
 */
final class Order {

    /** A resource on a node. */
    private record Place(Object resource, NodeName node) {}

    private final Situation situation;
    private final LinkedResources ties;
    private final List<Draft> all;
    private final Steps steps;
    private final List<Edge> edges = new ArrayList<>();

    private Order(Situation situation, LinkedResources ties, List<Draft> all, Steps steps) {
        this.situation = situation;
        this.ties = ties;
        this.all = all;
        this.steps = steps;
    }

    /** @param fences the nodes that must be fenced before a draft */
    static List<Edge> of(Situation situation, LinkedResources ties, List<Draft> all, Steps steps,
            Map<Draft, List<NodeName>> fences) {
        var order = new Order(situation, ties, all, steps);
        order.edges.addAll(steps.edges());
        order.addCarried();
        order.addAfterFlight();
        order.addAfterMigrations();
        order.addClaims(new Drafts(all), fences);
        order.addCancels();
        order.addRemovals();
        return order.edges;
    }

    /** A carried action keeps the prerequisites that have not ended. */
    private void addCarried() {
        var byId = new HashMap<ActionId, Draft>();
        all.stream().filter(Draft::isCarried).forEach(draft -> byId.put(draft.id(), draft));
        for (var action : situation.state().progress().transition().actions()) {
            var then = byId.get(action.id());
            for (var prerequisite : action.after()) {
                var first = byId.get(prerequisite);
                if (first != null && then != null) {
                    edges.add(new Edge(first, then, Strength.SAFETY));
                }
            }
        }
    }

    private void addAfterFlight() {
        var carried = new HashMap<Place, List<Draft>>();
        var changing = new ArrayList<Draft>();
        var migrating = all.stream().filter(Draft::isCarried)
                .filter(draft -> draft.work() instanceof Run run && run.isMigration() && !steps.has(draft))
                .toList();
        for (var draft : all) {
            var place = place(draft.work());
            if (draft.isCarried() && place != null) {
                carried.computeIfAbsent(place, _ -> new ArrayList<>()).add(draft);
                if (Steps.changes(draft.work()) && !steps.has(draft)) {
                    changing.add(draft);
                }
            }
        }
        for (var draft : all) {
            var place = place(draft.work());
            if (draft.isCarried() || place == null) {
                continue;
            }
            carried.getOrDefault(place, List.of()).forEach(first -> add(first, draft, Strength.SAFETY));
            migrating.stream().filter(first -> isOfSameResource(first.work(), draft.work())
                    && !looksBehind(draft.work(), first.work()))
                    .forEach(first -> add(first, draft, Strength.SAFETY));
            if (Steps.changes(draft.work())) {
                changing.stream().filter(first -> isTied(first.work(), draft.work()))
                        .forEach(first -> add(first, draft, Strength.CONSTRAINT));
            }
        }
    }

    /**
     * The target of a running migrate_to is fenced after that has ended. Fenced earlier, the machine could
     * boot and receive the resource when it is no possible owner any more.
     */
    private void addAfterMigrations() {
        for (var first : all) {
            if (first.isCarried() && first.work() instanceof Run run && run.task() == Task.MIGRATE_TO) {
                all.stream().filter(then -> then.work() instanceof Work.Fence fence
                        && fence.target().value().equals(run.told().get(Run.TARGET)))
                        .forEach(then -> add(first, then, Strength.SAFETY));
            }
        }
    }

    private static @org.jspecify.annotations.Nullable Place place(Work work) {
        return switch (work) {
            case Run run -> new Place(run.resource(), run.node());
            case Work.Cancel cancel -> new Place(cancel.resource(), cancel.node());
            case Work.Fence _ -> null;
        };
    }

    private static boolean isOfSameResource(Work one, Work other) {
        return one instanceof Run first && other instanceof Run then
                && first.resource().equals(then.resource());
    }

    /**
     * Whether it probes another node while the resource is being received. If the source's daemon has
     * restarted meanwhile, migrate_from waits until that probe has cleared the old incarnation.
     */
    private static boolean looksBehind(Work work, Work migration) {
        return work instanceof Run probe && probe.isProbe() && migration instanceof Run run
                && run.task() == Task.MIGRATE_FROM && !run.node().equals(probe.node());
    }

    private boolean isTied(Work one, Work other) {
        return one instanceof Run first && other instanceof Run then
                && !first.resource().equals(then.resource())
                && ties.areTied(first.resource(), then.resource());
    }

    private void addClaims(Drafts drafts, Map<Draft, List<NodeName>> fences) {
        for (var draft : all) {
            if (draft.isCarried() || !(draft.work() instanceof Run claim)
                    || !Claims.isExclusiveClaim(situation.state(), claim)) {
                continue;
            }
            drafts.of(claim.resource()).stream().filter(other -> other.work() instanceof Run run
                    && ClaimCheck.ends(run, claim))
                    .forEach(end -> add(end, draft, Strength.SAFETY));
            OtherOwner.of(situation.state(), claim).stream()
                    .filter(other -> !other.resource().equals(claim.resource()))
                    .forEach(other -> drafts.of(other.resource()).stream()
                            .filter(end -> end.work() instanceof Run run && other.isEndedBy(run)
                                    && run.node().equals(other.owner().node()))
                            .forEach(end -> add(end, draft, Strength.SAFETY)));
            for (var target : fences.getOrDefault(draft, List.of())) {
                situation.node(target).ifPresent(node -> drafts.fences(target, node.incarnation())
                        .forEach(fence -> add(fence, draft, Strength.SAFETY)));
            }
        }
    }

    /** A redefined recurring monitor starts after the old one is cancelled. */
    private void addCancels() {
        record Key(Place place, String key) {}
        var cancels = new HashMap<Key, Draft>();
        for (var draft : all) {
            if (draft.work() instanceof Work.Cancel cancel) {
                cancels.put(new Key(new Place(cancel.resource(), cancel.node()), cancel.key()), draft);
            }
        }
        for (var draft : all) {
            if (draft.work() instanceof Run run && run.isRecurring()) {
                var cancel = cancels.get(new Key(new Place(run.resource(), run.node()), run.key()));
                if (cancel != null) {
                    add(cancel, draft, Strength.SAFETY);
                }
            }
        }
    }

    /**
     * Resources that were removed together go down one after the other, the last defined first. Their
     * constraints are gone. Clone instances come last, because the others usually need them: a file system is
     * unmounted before its disk is demoted.
     */
    private void addRemovals() {
        var removed = situation.state().cib().removed().reversed().stream()
                .sorted(Comparator.comparing(CloneFacts::areIn)).toList();
        var last = new HashMap<NodeName, Draft>();
        for (var primitive : removed) {
            for (var draft : all) {
                if (!draft.isCarried() && draft.work() instanceof Run run && run.bringsDown()
                        && run.resource().equals(primitive.id())) {
                    var before = last.put(run.node(), draft);
                    if (before != null) {
                        add(before, draft,
                                isOfSameResource(before.work(), run) ? Strength.SAFETY : Strength.CONSTRAINT);
                    }
                }
            }
        }
    }

    private void add(Draft first, Draft then, Strength strength) {
        if (!then.isCarried() && first != then) {
            edges.add(new Edge(first, then, strength));
        }
    }
}
