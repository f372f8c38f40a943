package org.quorate.decision.situation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;
import org.quorate.model.Constraint;
import org.quorate.model.Constraint.OrderedAction;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.state.Failures;
import org.quorate.state.OpRecord;
import org.quorate.state.Refusals;
import org.quorate.state.work.Reason;
import org.quorate.state.work.Work;

/**
 * Keeps a resource off the nodes where its probe said "not installed" or "invalid parameter". The exception
 * is software that a prerequisite brings along, such as a program on a shared disk.
 */
public final class RefusedProbes {

    private static final String PROBE = "monitor_0";
    private static final int NOT_INSTALLED = 5;

    private final Situation situation;
    /** For each primitive, those that start directly before it. */
    private final Map<ResourceId, List<ResourceId>> before = new HashMap<>();
    /** The outermost resources that a colocation names. */
    private final Set<ResourceId> colocated = new HashSet<>();

    private RefusedProbes(Situation situation) {
        this.situation = situation;
        var configuration = situation.configuration();
        for (var resource : configuration.resources()) {
            if (resource instanceof Resource.Group group) {
                chain(group.members());
            }
        }
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Order order) {
                var first = order.first().action();
                chain(first == OrderedAction.START || first == OrderedAction.PROMOTE
                        ? order.resources()
                        : order.resources().reversed());
            } else if (constraint instanceof Constraint.OrderOfSets) {
                chain(constraint.resources());
            } else if (constraint instanceof Constraint.Colocation
                    || constraint instanceof Constraint.ColocationOfSets) {
                constraint.resources().stream().flatMap(id -> configuration.primitivesNamedBy(id).stream())
                        .forEach(id -> colocated.add(configuration.topOf(id)));
            }
        }
    }

    /** The nodes on which each resource must not start. */
    public static Map<ResourceId, List<NodeName>> bans(Situation situation) {
        var refused = situation.resources().values().stream().filter(resource -> resource.history().on()
                .keySet().stream().anyMatch(node -> counting(situation, resource, node).isPresent()))
                .toList();
        var bans = new LinkedHashMap<ResourceId, List<NodeName>>();
        if (!refused.isEmpty()) {
            var probes = new RefusedProbes(situation);
            refused.forEach(resource -> bans.put(resource.id(), probes.banned(resource)));
        }
        return bans;
    }

    /** The reason for a ban. A member of a cloned group may have no probe of its own to show. */
    public static Reason reason(ResourceView resource, NodeName node) {
        var probe = resource.history().on(node).flatMap(observed -> Refusals.ofProbe(observed.known()));
        return reason(resource, node, probe.map(OpRecord::exit).orElse(NOT_INSTALLED),
                probe.map(OpRecord::exitReason).orElse(""));
    }

    /** The same reason for a start that said "not installed". */
    public static Optional<Reason> ofStart(ResourceView resource, NodeName node) {
        return resource.history().on(node).map(observed -> observed.failures().get("start_0"))
                .map(Failures::last).filter(start -> start.exit() == NOT_INSTALLED)
                .map(start -> reason(resource, node, NOT_INSTALLED, start.exitReason()));
    }

    private static Reason reason(ResourceView resource, NodeName node, int exit, String why) {
        return Reason.of(Reason.Kind.FAILED, "node", node.value(), "resource",
                resource.id().resource().value(),
                "refused", Integer.toString(exit), "why", why);
    }

    /** When the refusal stops counting by failure-timeout; {@link Instant#MAX} if never. */
    static Instant expiry(ResourceView resource, OpRecord probe) {
        var timeout = resource.options().recovery().failureTimeout();
        return timeout.isPositive() ? probe.at().plus(timeout) : Instant.MAX;
    }

    /** The refusal, unless it has expired or the definition has changed since. */
    private static Optional<OpRecord> counting(Situation situation, ResourceView resource, NodeName node) {
        return resource.history().on(node).filter(observed -> !observed.isActive())
                .flatMap(observed -> Refusals.ofProbe(observed.known()))
                .filter(probe -> expiry(resource, probe).isAfter(situation.now()))
                .filter(_ -> situation.node(node)
                        .filter(view -> Definitions.isMonitorStale(situation, resource, view, PROBE))
                        .isEmpty());
    }

    /**
     * A node is given the benefit of the doubt while a prerequisite could still start there. That ends when
     * another node lacks the software although its prerequisites run. Otherwise a healthy group would move
     * only to find that out again.
     */
    private List<NodeName> banned(ResourceView resource) {
        var prerequisites = prerequisites(resource.id());
        var local = prerequisites.stream().filter(first -> mayShareNode(first.id(), resource.id())).toList();
        var banned = new ArrayList<NodeName>();
        var doubtful = new ArrayList<NodeName>();
        for (var node : resource.history().on().keySet()) {
            counting(situation, resource, node)
                    .filter(probe -> prerequisites.stream().noneMatch(first -> first.history().on(node)
                            .filter(observed -> hasStartedSince(observed, probe)).isPresent()))
                    .ifPresent(_ -> (local.stream().allMatch(first -> first.history().isActiveOn(node))
                            ? banned
                            : doubtful).add(node));
        }
        if (!banned.isEmpty()) {
            banned.addAll(doubtful);
        }
        return banned;
    }

    private static boolean hasStartedSince(Observed first, OpRecord probe) {
        return first.inFlight().stream().anyMatch(action -> action.work() instanceof Work.Run run
                && (run.isStart() || run.task() == Work.Task.PROMOTE))
                || Stream.of("start_0", "promote_0")
                        .flatMap(key -> Stream.ofNullable(first.known().operations().get(key)))
                        .anyMatch(start -> start.action().transition() >= probe.action().transition()
                                || start.at().isAfter(probe.at().minus(probe.took())));
    }

    private boolean mayShareNode(ResourceId first, ResourceId then) {
        var configuration = situation.configuration();
        return configuration.cloneOf(first).isPresent()
                || configuration.topOf(first).equals(configuration.topOf(then))
                || (colocated.contains(configuration.topOf(first))
                        && colocated.contains(configuration.topOf(then)));
    }

    private void chain(List<ResourceId> ids) {
        var configuration = situation.configuration();
        for (int i = 1; i < ids.size(); i++) {
            var firsts = configuration.primitivesNamedBy(ids.get(i - 1));
            configuration.primitivesNamedBy(ids.get(i))
                    .forEach(then -> before.computeIfAbsent(then, _ -> new ArrayList<>()).addAll(firsts));
        }
    }

    /** The resources that start before this one, directly or indirectly. */
    private List<ResourceView> prerequisites(ResourceId id) {
        var seen = new HashSet<>(Set.of(id));
        var found = new ArrayList<ResourceView>();
        var open = new ArrayList<>(List.of(id));
        while (!open.isEmpty()) {
            for (var first : before.getOrDefault(open.removeLast(), List.of())) {
                if (seen.add(first)) {
                    open.add(first);
                    situation.resource(first).ifPresent(found::add);
                }
            }
        }
        return found;
    }
}
