package org.quorate.state;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * The whole replicated state, as one immutable value. All nodes have the same state at the same log index.
 *
 * @param keys the idempotency keys of the last requests, bounded
 * @param voters the nodes that count for quorum
 */
public record ClusterState(Position position, VersionedConfiguration cib,
        SortedMap<NodeName, NodeStatus> nodes,
        SortedMap<ResourceId, ResourceStatus> resources, Progress progress, Observations observed,
        RecentKeys keys, Voters voters) {

    public static final ClusterState EMPTY = new ClusterState(new Position(0, 0, Position.FIRST_LEVEL),
            VersionedConfiguration.EMPTY,
            new TreeMap<>(), new TreeMap<>(), Progress.NONE, Observations.NONE, RecentKeys.NONE, Voters.NONE);

    public ClusterState {
        nodes = Frozen.of(nodes);
        resources = Frozen.shared(resources);
    }

    public List<Fencing> fencings() {
        return observed.fencings();
    }

    public Evidence evidence() {
        return observed.evidence();
    }

    public Configuration configuration() {
        return cib.current();
    }

    /**
     * The configured definition of a primitive. For a removed one that may still run, its last definition.
     */
    public Optional<Resource.Primitive> definition(ResourceId id) {
        return configuration().primitive(id)
                .or(() -> cib.removed().stream().filter(primitive -> primitive.id().equals(id)).findFirst());
    }

    /** The nodes that run resources, joined or only configured; no arbiters. */
    public SortedSet<NodeName> resourceNodes() {
        var names = new TreeSet<>(nodes.keySet());
        configuration().nodes().forEach(entry -> names.add(entry.name()));
        names.removeIf(name -> nodes.containsKey(name)
                && nodes.get(name).traits().kind() == NodeStatus.Kind.ARBITER);
        return names;
    }

    /** The newest known incarnation of a node; {@link Incarnation#NONE} if it has never joined. */
    public Incarnation incarnation(NodeName node) {
        var status = nodes.get(node);
        return status == null ? Incarnation.NONE : status.incarnation();
    }

    /** The status of a resource; {@link ResourceStatus#NONE} if it has none. */
    public ResourceStatus resource(ResourceId id) {
        return resources.getOrDefault(id, ResourceStatus.NONE);
    }

    public ClusterState with(ResourceId id, ResourceStatus status) {
        return withResources(Frozen.shared(resources).plus(id, status));
    }

    public ClusterState with(NodeName name, NodeStatus status) {
        var changed = new TreeMap<>(nodes);
        changed.put(name, status);
        return new ClusterState(position, cib, changed, resources, progress, observed, keys, voters);
    }

    public ClusterState withEachResource(UnaryOperator<ResourceStatus> change) {
        var changed = new TreeMap<>(resources);
        changed.replaceAll((_, status) -> change.apply(status));
        return withResources(changed);
    }

    public ClusterState withNodes(SortedMap<NodeName, NodeStatus> changed) {
        return new ClusterState(position, cib, changed, resources, progress, observed, keys, voters);
    }

    public ClusterState withResources(SortedMap<ResourceId, ResourceStatus> changed) {
        return new ClusterState(position, cib, nodes, changed, progress, observed, keys, voters);
    }

    public ClusterState withPosition(Position changed) {
        return new ClusterState(changed, cib, nodes, resources, progress, observed, keys, voters);
    }

    public ClusterState withCib(VersionedConfiguration changed) {
        return new ClusterState(position, changed, nodes, resources, progress, observed, keys, voters);
    }

    public ClusterState withProgress(Progress changed) {
        return new ClusterState(position, cib, nodes, resources, changed, observed, keys, voters);
    }

    public ClusterState withFencings(List<Fencing> changed) {
        return new ClusterState(position, cib, nodes, resources, progress,
                new Observations(changed, evidence()), keys, voters);
    }

    public ClusterState withKeys(RecentKeys changed) {
        return new ClusterState(position, cib, nodes, resources, progress, observed, changed, voters);
    }

    public ClusterState withVoters(Voters changed) {
        return new ClusterState(position, cib, nodes, resources, progress, observed, keys, changed);
    }

    public ClusterState with(Evidence changed) {
        return new ClusterState(position, cib, nodes, resources, progress,
                new Observations(fencings(), changed), keys, voters);
    }
}
