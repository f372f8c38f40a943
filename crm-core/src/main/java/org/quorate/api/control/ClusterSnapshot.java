package org.quorate.api.control;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.quorate.agent.ExitCode;
import org.quorate.agent.NearTimeout;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.decision.fencing.WitnessUse;
import org.quorate.membership.NodeName;
import org.quorate.model.NodeEntry;
import org.quorate.model.OptionKind;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Suggestion;
import org.quorate.rules.DefaultMonitors;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.Activity;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.OpRecord;
import org.quorate.state.ownership.Families;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Serving;
import org.quorate.state.ownership.TermsChanges;
import org.quorate.state.work.Action;
import org.quorate.status.Places;
import org.quorate.status.ResourceLine;
import org.quorate.status.Touch;
import org.quorate.transition.Readiness;

/** The state, the local view and the decision, read together for one API call. */
public record ClusterSnapshot(LocalView view, ClusterState state, DecisionView decision,
        Optional<NoQuorumView> alone, Touch touch, Instant at) {

    /**
     * Reads the state last. Neither the revision nor the word that this node is in touch may be newer than
     * the state shown with them.
     */
    public static ClusterSnapshot of(ClusterView control) {
        var view = control.view();
        var touch = control.inTouch();
        var alone = view.quorum().isQuorate() ? Optional.<NoQuorumView>empty() : Optional.of(control.alone());
        var state = alone.map(NoQuorumView::state).orElseGet(control::state);
        return new ClusterSnapshot(view, state, control.decision(state), alone, touch, control.at());
    }

    /** Whether the information about a node may be out of date. */
    boolean isLastKnown(NodeName node) {
        if (touch.silences(node.value())) {
            return true;
        }
        return alone.isPresent()
                && (!node.equals(view.node()) || alone.get().itself() == NoQuorumView.Itself.AS_LAST_KNOWN);
    }

    public List<ResourceLine.Place> running(ResourceId primitive) {
        return Places.of(state, primitive, this::isLastKnown);
    }

    /** A problem of a resource that is still running. */
    public record Warning(NodeName node, String why) {}

    public List<Warning> warnings(ResourceId primitive, List<ResourceLine.Place> running) {
        var found = new LinkedHashSet<Warning>();
        if (WitnessAgents.isWitness(state.configuration(), primitive)) {
            WitnessUse.troubles(state, at()).forEach((node, why) -> found.add(new Warning(node, why)));
        }
        for (var place : running) {
            var node = new NodeName(place.node());
            state.resource(primitive).on(node).operations()
                    .forEach((key, last) -> warning(primitive, key, last)
                            .ifPresent(why -> found.add(new Warning(node, why))));
            if (state.configuration().primitive(primitive).filter(one -> DefaultMonitors.areTurnedOff(
                    state.configuration(), one, place.role(),
                    new EffectiveAttributes(state.configuration(), at)))
                    .isPresent()) {
                found.add(new Warning(node, "its monitor is turned off, so a failure would go unnoticed"));
            } else if (lacksItsMonitor(primitive, node)) {
                found.add(
                        new Warning(node, "its monitor has not run yet, so a failure would go unnoticed"));
            }
        }
        return List.copyOf(found);
    }

    /**
     * Whether nothing vouches for the resource, because its monitor is wanted and has given no result. A busy
     * DC can be slow to order it. Meanwhile an action such as a start vouches for as long as that monitor
     * would need to notice a failure. A probe does not: it follows a time without any monitor. Nor does
     * the start or promotion of a replicating server: only its monitor tells whether the replicas have their
     * copies.
     */
    private boolean lacksItsMonitor(ResourceId id, NodeName node) {
        var notice = decision.monitors().get(new DecisionView.Monitor(id, node));
        boolean hasRoles = state.configuration().cloneOf(id).filter(Resource.Clone::isPromotable).isPresent();
        return notice != null && alone.isEmpty() && isActive(id, node)
                && state.resource(id).on(node).operations().entrySet().stream()
                        .filter(last -> !last.getKey().equals("monitor_0"))
                        .allMatch(last -> last.getKey().endsWith("_0")
                                && (hasRoles
                                        || Duration.between(last.getValue().at(), at).compareTo(notice) > 0));
    }

    private Optional<String> warning(ResourceId id, String key, OpRecord last) {
        if (last.isDegraded()) {
            return Optional.of(last.exitReason());
        }
        var attributes = new EffectiveAttributes(state.configuration(), last.at());
        return state.configuration().primitive(id).filter(_ -> ExitCode.of(last.exit()).isHealthy())
                .flatMap(primitive -> NearTimeout.warning(key.substring(0, key.lastIndexOf('_')),
                        last.took().minus(attributes.times(primitive, key).delay()),
                        attributes.timeout(primitive, key)));
    }

    public boolean isActive(ResourceId primitive, NodeName node) {
        return state.resource(primitive).on(node).activity() instanceof Activity.Active;
    }

    public boolean isActiveAnywhere(ResourceId primitive) {
        return state.resource(primitive).nodes().keySet().stream()
                .anyMatch(node -> isActive(primitive, node));
    }

    /** The primitives of a resource. */
    public List<ResourceId> primitives(ResourceId id) {
        return state.configuration().primitivesOf(id);
    }

    /** The outermost group or clone that contains the resource, or the resource itself. */
    public ResourceId top(ResourceId id) {
        return state.configuration().topOf(id);
    }

    /** Whether the whole resource serves on the node. A promotable clone must be promoted there. */
    public boolean isAt(ResourceId id, NodeName node) {
        return Serving.isOn(state, id, node);
    }

    String meta(ResourceId id, String name, String otherwise) {
        var configuration = state.configuration();
        return configuration.primitive(id).map(Resource.class::cast).or(() -> configuration.resource(id))
                .map(resource -> new EffectiveAttributes(configuration, at).meta(resource).get(name))
                .orElse(otherwise);
    }

    boolean isOn(ResourceId id, String meta, String otherwise) {
        return isTrue(meta(id, meta, otherwise));
    }

    /** Whether the cluster may start and stop the resource at its current location. */
    public boolean isManaged(ResourceId id) {
        boolean resting = isOn(id, "maintenance", "false")
                || OptionCatalog.isOn(state.configuration(), "maintenance-mode")
                || running(id).stream()
                        .anyMatch(running -> nodeIs(new NodeName(running.node()), "maintenance"));
        return isOn(id, "is-managed", "true") && !resting;
    }

    public static boolean isTrue(String value) {
        return OptionKind.isTrue(value);
    }

    // ----- nodes

    /** All configured nodes and former members, except those that left and no longer vote. */
    public SortedMap<NodeName, List<NodeStatus>> nodes() {
        var all = new TreeMap<NodeName, List<NodeStatus>>();
        state.configuration().nodes().forEach(node -> all.put(node.name(), List.of()));
        state.nodes().forEach((name, status) -> {
            if (status.isMember() || state.voters().allow(name)
                    || state.voters().awaited(name).isPresent()) {
                all.put(name, List.of(status));
            }
        });
        return all;
    }

    public SortedMap<String, String> attributes(NodeName node) {
        return state.configuration().node(node).map(NodeEntry::attributes).map(set -> set.values())
                .orElse(new TreeMap<>());
    }

    public SortedMap<String, String> transientAttributes(NodeName node) {
        var status = state.nodes().get(node);
        return status == null ? new TreeMap<>() : Attributes.newest(status.attributes());
    }

    public boolean nodeIs(NodeName node, String attribute) {
        return isTrue(transientAttributes(node).getOrDefault(attribute,
                attributes(node).getOrDefault(attribute, "false")));
    }

    // ----- progress

    /** The transition's running and pending actions. Without quorum none are known. */
    public List<Action> open() {
        if (alone.isPresent() || Readiness.isComplete(state.progress())) {
            return List.of();
        }
        return state.progress().transition().actions().stream()
                .filter(action -> !state.progress().hasEnded(action))
                .toList();
    }

    public boolean isSettled() {
        return Readiness.isComplete(state.progress()) && isDecided();
    }

    /** Whether the actions that are left concern neither these resources nor what must run with them. */
    public boolean isSettled(List<ResourceId> resources) {
        var families = new Families(state.configuration());
        var concerned = resources.stream().flatMap(id -> primitives(id).stream())
                .flatMap(id -> families.of(id).stream()).map(ResourceId::resource)
                .collect(Collectors.toSet());
        return isDecided() && open().stream().noneMatch(
                action -> action.work().subject().map(id -> concerned.contains(id.resource())).orElse(true));
    }

    private boolean isDecided() {
        return view.quorum().isQuorate()
                && decision.actionsToCome() == 0 && decision.basedOn() >= state.position().relevant()
                && TermsChanges.awaited(state).isEmpty()
                && state.nodes().keySet().stream().noneMatch(node -> Graces.protects(state, node));
    }

    // ----- names

    /**
     * Looks up a resource. For an unknown name, throws a {@link CallRefusal} that suggests the closest one.
     */
    public ResourceId known(String name) {
        var names = new TreeSet<String>();
        state.configuration().resources().forEach(resource -> names.add(resource.id().value()));
        state.resources().keySet().forEach(id -> names.add(id.value()));
        if (!names.contains(name)) {
            throw new CallRefusal(Reply.NOT_FOUND, "resource " + name,
                    "there is no resource '" + name + "'" + Suggestion.hint(name, names));
        }
        return new ResourceId(name);
    }

    /** Looks up a node. For an unknown name, throws a {@link CallRefusal} that suggests the closest one. */
    public NodeName knownNode(String name) {
        var names = new TreeSet<String>();
        nodes().keySet().forEach(node -> names.add(node.value()));
        if (!names.contains(name)) {
            throw new CallRefusal(Reply.NOT_FOUND, "node " + name,
                    "there is no node '" + name + "'" + Suggestion.hint(name, names));
        }
        return new NodeName(name);
    }
}
