package org.quorate.decision.situation;

import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Action;
import org.quorate.state.work.Reason;
import org.quorate.transition.Readiness;

/**
 * The input of a decision, indexed once.
 *
 * @param nodes by name, without arbiters
 * @param resources the configured primitives, in order of definition
 * @param removed resources that may run somewhere and are no longer configured
 * @param inFlight the actions that may be running now, by id
 */
public record Situation(ClusterState state, Instant now, ClusterOptions options,
        EffectiveAttributes attributes,
        SortedMap<NodeName, NodeView> nodes, SequencedMap<ResourceId, ResourceView> resources,
        List<History> removed, List<Action> inFlight) {

    public Situation {
        nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
        resources = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(resources));
        removed = List.copyOf(removed);
        inFlight = List.copyOf(inFlight);
    }

    public static Situation of(ClusterState state, Instant now) {
        var inFlight = Readiness.inFlight(state);
        return of(state, now, inFlight, inFlight);
    }

    /**
     * The situation after some of the actions in flight have succeeded.
     *
     * @param inFlight the actions that may be running now
     * @param counted those that count as done; the rest count as not started
     */
    public static Situation of(ClusterState state, Instant now, List<Action> inFlight,
            List<Action> counted) {
        return new SituationReader(state, now, inFlight).read(counted);
    }

    public Configuration configuration() {
        return state.configuration();
    }

    public Optional<NodeView> node(NodeName name) {
        return Optional.ofNullable(nodes.get(name));
    }

    public Optional<ResourceView> resource(ResourceId id) {
        return Optional.ofNullable(resources.get(id));
    }

    public List<NodeView> members() {
        return nodes.values().stream().filter(NodeView::isMember).toList();
    }

    /** A copy with other resources or histories. */
    public Situation with(SequencedMap<ResourceId, ResourceView> changed) {
        return new Situation(state, now, options, attributes, nodes, changed, removed, inFlight);
    }

    /** A copy in which these members are about to be fenced, each for the given reason. */
    public Situation condemning(Map<NodeName, Reason> condemned) {
        var changed = new TreeMap<>(nodes);
        condemned.forEach((name, why) -> changed.computeIfPresent(name,
                (_, node) -> node.unavailable(Availability.TO_BE_FENCED, why)));
        return new Situation(state, now, options, attributes, changed, resources, removed, inFlight);
    }
}
