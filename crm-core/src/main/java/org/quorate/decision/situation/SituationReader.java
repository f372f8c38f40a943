package org.quorate.decision.situation;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.NodeEntry;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.rules.ResourceOptions.MultipleActive;
import org.quorate.rules.ResourceOptions.Recovery;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.Failures;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.Request;
import org.quorate.state.ownership.Locks;
import org.quorate.state.work.Action;
import org.quorate.state.work.Reason;

/** Reads a {@link Situation} from a state. */
final class SituationReader {

    private static final Recovery NOTHING_EXPIRES = new Recovery(Recovery.NO_THRESHOLD,
            java.time.Duration.ZERO, MultipleActive.STOP_ONLY);

    private final ClusterState state;
    private final Instant now;
    private final ClusterOptions options;
    private final EffectiveAttributes attributes;
    private final List<Action> inFlight;

    SituationReader(ClusterState state, Instant now, List<Action> inFlight) {
        this.state = state;
        this.now = now;
        this.inFlight = inFlight;
        this.options = ClusterOptions.of(state.configuration());
        this.attributes = new EffectiveAttributes(state.configuration(), now);
    }

    Situation read(List<Action> counted) {
        var members = state.nodes().entrySet().stream().filter(e -> e.getValue().isMember())
                .filter(e -> e.getValue().traits().kind() == Kind.NODE).map(Map.Entry::getKey).toList();
        var observation = new Observation(state, members, counted, now);
        var resources = new LinkedHashMap<ResourceId, ResourceView>();
        for (var primitive : state.configuration().instances()) {
            resources.put(primitive.id(), view(primitive, observation));
        }
        var removed = state.resources().keySet().stream().filter(id -> !resources.containsKey(id))
                .map(id -> observation.of(id, NOTHING_EXPIRES))
                .filter(h -> !h.activeNodes().isEmpty() || !h.status().owners().isEmpty())
                .toList();
        return OutdatedFailures.forgotten(new Situation(state, now, options, attributes, nodes(resources),
                resources, removed, inFlight));
    }

    private ResourceView view(Primitive primitive, Observation observation) {
        var effective = attributes.options(primitive);
        var history = observation.of(primitive.id(), effective.recovery());
        var onFail = new TreeMap<String, FailureResponse>();
        for (var observed : history.on().values()) {
            for (var key : keysOf(observed)) {
                onFail.computeIfAbsent(key, k -> FailureResponse.of(primitive, k, attributes, options));
            }
        }
        return new ResourceView(primitive,
                UnansweredProbes.sparing(state.configuration(), history, effective),
                history, requests(primitive, history), onFail);
    }

    private static List<String> keysOf(Observed observed) {
        var keys = new ArrayList<>(observed.known().failures().keySet());
        keys.remove(Failures.MANUAL);
        if (observed.activity() instanceof org.quorate.state.Activity.Failing(_, var key)) {
            keys.add(key);
        }
        keys.add("stop_0");
        return keys;
    }

    /**
     * The current requests, one per kind. A request for the resource overrides one for its group. A request
     * for a globally unique clone applies to each instance.
     */
    private List<Request> requests(Primitive primitive, History history) {
        var all = new ArrayList<>(history.status().requests());
        if (primitive.id().isInstance()) {
            all.addAll(state.resource(primitive.id().resource()).requests());
        }
        for (var outer = state.configuration().containerOf(primitive.id()); outer.isPresent(); outer = state
                .configuration().containerOf(outer.get().id())) {
            all.addAll(state.resource(outer.get().id()).requests());
        }
        var kinds = new LinkedHashMap<Class<?>, Request>();
        for (var request : all) {
            var isOver = switch (request) {
                case Request.Move move -> !move.until().isAfter(now);
                case Request.Lock lock -> !Locks.end(state.configuration(), lock).isAfter(now);
                case Request.Stay _,Request.Restart _ -> false;
            };
            if (!isOver) {
                kinds.putIfAbsent(request.getClass(), request);
            }
        }
        return List.copyOf(kinds.values());
    }

    private SortedMap<NodeName, NodeView> nodes(SequencedMap<ResourceId, ResourceView> resources) {
        var failedToStandby = standbyByFailure(resources);
        var views = new TreeMap<NodeName, NodeView>();
        for (var name : state.resourceNodes()) {
            var status = state.nodes().get(name);
            if (status == null) {
                views.put(name, neverJoined(name));
            } else {
                var view = joined(name, status);
                var why = failedToStandby.get(name);
                views.put(name, why != null && view.availability() == Availability.AVAILABLE
                        ? view.unavailable(Availability.STANDBY, why)
                        : view);
            }
        }
        return views;
    }

    private SortedMap<NodeName, Reason> standbyByFailure(SequencedMap<ResourceId, ResourceView> resources) {
        var result = new TreeMap<NodeName, Reason>();
        for (var resource : resources.values()) {
            resource.history().on().forEach((node, observed) -> observed.failures().keySet().stream()
                    .filter(key -> resource.onFail(key) == FailureResponse.STANDBY)
                    .min(Comparator.naturalOrder())
                    .ifPresent(key -> result.putIfAbsent(node, Reason.of(Reason.Kind.NODE_STANDBY,
                            "node", node.value(), "resource", resource.id().value(), "operation", key))));
        }
        return result;
    }

    private NodeView neverJoined(NodeName name) {
        return new NodeView(name, Incarnation.NONE, Availability.NEVER_JOINED,
                reason(Reason.Kind.NODE_ABSENT, name),
                Isolation.NONE, facts(name, new TreeMap<>()));
    }

    private NodeFacts facts(NodeName name, SortedMap<String, String> transients) {
        return NodeFacts.of(name, state.configuration().node(name).map(NodeEntry::attributes)
                .map(set -> set.values()).orElse(new TreeMap<>()), transients);
    }

    private NodeView joined(NodeName name, NodeStatus status) {
        var facts = facts(name, Attributes.inForce(state, name, now));
        var availability = switch (status.presence()) {
            case LOST -> Availability.LOST;
            case FENCED -> Availability.FENCED;
            case LEFT -> Availability.LEFT;
            case MEMBER, LEAVING, RESTARTING -> ofMember(status, facts);
        };
        var kind = switch (availability) {
            case AVAILABLE -> Reason.Kind.NODE_FREE;
            case STANDBY -> Reason.Kind.NODE_STANDBY;
            case MAINTENANCE -> Reason.Kind.UNMANAGED;
            case LEAVING -> Reason.Kind.NODE_LEAVING;
            case LOST -> Reason.Kind.NODE_LOST;
            case LEFT, FENCED, NEVER_JOINED, TO_BE_FENCED -> Reason.Kind.NODE_ABSENT;
        };
        return new NodeView(name, status.incarnation(), availability, reason(kind, name),
                status.traits().isolation(), facts);
    }

    private static Availability ofMember(NodeStatus status, NodeFacts facts) {
        if (facts.isOn("maintenance") || status.presence() == NodeStatus.Presence.RESTARTING) {
            return Availability.MAINTENANCE;
        }
        if (status.presence() == NodeStatus.Presence.LEAVING) {
            return Availability.LEAVING;
        }
        return facts.isOn("standby") ? Availability.STANDBY : Availability.AVAILABLE;
    }

    private static Reason reason(Reason.Kind kind, NodeName node) {
        return Reason.of(kind, "node", node.value());
    }
}
