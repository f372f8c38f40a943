package org.quorate.decision.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.decision.cib.Restraints;
import org.quorate.decision.plan.Planner.Denied;
import org.quorate.decision.plan.Planner.Round;
import org.quorate.decision.plan.Replicas.Gap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ownership.Claims;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/**
 * Steers a promotion to the node that lacks the least data (docs/operate/replication.md). Only policy knows
 * which nodes can be promoted at all. So a node that lacks data is ruled out and the plan is made again, at
 * most once per node.
 */
final class FreshestReplica {

    private final Function<Restraints, Round> plan;
    private final List<Denied> denials = new ArrayList<>();
    private final Map<ResourceId, Reason> risks = new TreeMap<>();
    private Restraints restraints;
    private Round look;

    FreshestReplica(Function<Restraints, Round> plan, Restraints restraints) {
        this.plan = plan;
        this.restraints = restraints;
        look = plan.apply(restraints);
        var situation = look.situation();
        promotions().map(Work.Run::resource)
                .filter(id -> !id.isInstance() && Claims.isExclusive(situation.state(), id))
                .flatMap(id -> situation.resource(id).stream()).toList()
                .forEach(resource -> choose(resource.id(), new Replicas(situation, resource)));
    }

    Round look() {
        return look;
    }

    /** The promotions that are denied because they would lose data. */
    List<Denied> denials() {
        return denials;
    }

    /** The promotions that go ahead despite a loss of data, each with that loss. */
    Map<ResourceId, Reason> risks() {
        return risks;
    }

    private Stream<Work.Run> planned(Work.Task task) {
        return Restarts.runs(look.steps().drafts().stream().filter(draft -> !draft.isCarried()), task);
    }

    private Stream<Work.Run> promotions() {
        return planned(Work.Task.PROMOTE);
    }

    /** No data is given up while a promoted instance can stay promoted. */
    private boolean staysPromoted(ResourceId id) {
        return planned(Work.Task.DEMOTE).noneMatch(run -> run.resource().equals(id))
                && look.situation().resource(id).stream()
                        .flatMap(view -> view.history().on().values().stream())
                        .anyMatch(observed -> observed.activity().equals(new Activity.Active(Role.PROMOTED)));
    }

    private Optional<NodeName> promoted(ResourceId id) {
        return promotions().filter(run -> run.resource().equals(id)).map(Work.Run::node).findFirst();
    }

    private void choose(ResourceId id, Replicas replicas) {
        var nodes = look.situation().nodes().keySet();
        var tried = new ArrayList<Gap>();
        for (var node = promoted(id); node.isPresent() && tried.size() < nodes.size(); node = promoted(id)) {
            var gap = replicas.gap(node.get());
            if (gap.isEmpty() || replicas.isAgreed(node.get())) {
                gap.ifPresent(agreed -> risks.put(id, agreed.reason()));
                return;
            }
            if (replicas.areCatchingUp()) {
                ruleOut(id, nodes);
                denials.add(new Denied(id, List.of(gap.get().reason()), true));
                return;
            }
            tried.add(gap.get());
            ruleOut(id, tried.stream().map(Gap::node).toList());
        }
        tried.stream().min(Comparator.comparingLong(Gap::transactions)).ifPresent(least -> {
            if (replicas.mayLoseData() && !staysPromoted(id)) {
                ruleOut(id, tried.subList(0, tried.indexOf(least)).stream().map(Gap::node).toList());
                risks.put(id, least.reason());
            } else {
                denials.add(new Denied(id, List.of(least.reason()), false));
            }
        });
    }

    private void ruleOut(ResourceId id, Collection<NodeName> nodes) {
        restraints = restraints.notPromoting(id, nodes);
        look = plan.apply(restraints);
    }
}
