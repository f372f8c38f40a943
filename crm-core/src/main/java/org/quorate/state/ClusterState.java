package org.quorate.state;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/**
 * The whole replicated state, as one immutable value. All nodes have the same state at the same log index.
 *
 * @param fencings the last ended fence actions, oldest first, bounded
 * @param keys the idempotency keys of the last requests, bounded
 * @param voters the nodes that count for quorum
 */
public record ClusterState(Position position, VersionedConfiguration cib,
        SortedMap<NodeName, NodeStatus> nodes,
        SortedMap<ResourceId, ResourceStatus> resources, Progress progress, List<Fencing> fencings,
        RecentKeys keys, Voters voters, Evidence evidence) {

    public static final ClusterState EMPTY = new ClusterState(new Position(0, 0),
            VersionedConfiguration.EMPTY,
            new TreeMap<>(), new TreeMap<>(), Progress.NONE, List.of(), RecentKeys.NONE, Voters.NONE,
            Evidence.NONE);

    public ClusterState {
        nodes = Frozen.of(nodes);
        resources = Frozen.shared(resources);
        fencings = List.copyOf(fencings);
    }

    /** A state without evidence about boots and fence devices. */
    public ClusterState(Position position, VersionedConfiguration cib, SortedMap<NodeName, NodeStatus> nodes,
            SortedMap<ResourceId, ResourceStatus> resources, Progress progress, List<Fencing> fencings,
            RecentKeys keys, Voters voters) {
        this(position, cib, nodes, resources, progress, fencings, keys, voters, Evidence.NONE);
    }

    /** Whether owners have terms with graces. Daemons below {@code FeatureLevel.GRACES} cannot read this. */
    public boolean hasGraces() {
        return position.gracesSince() > 0;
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
        return new ClusterState(position, cib, changed, resources, progress, fencings, keys, voters,
                evidence);
    }

    public ClusterState withNodes(SortedMap<NodeName, NodeStatus> changed) {
        return new ClusterState(position, cib, changed, resources, progress, fencings, keys, voters,
                evidence);
    }

    public ClusterState withResources(SortedMap<ResourceId, ResourceStatus> changed) {
        return new ClusterState(position, cib, nodes, changed, progress, fencings, keys, voters, evidence);
    }

    public ClusterState withPosition(Position changed) {
        return new ClusterState(changed, cib, nodes, resources, progress, fencings, keys, voters, evidence);
    }

    public ClusterState withCib(VersionedConfiguration changed) {
        return new ClusterState(position, changed, nodes, resources, progress, fencings, keys, voters,
                evidence);
    }

    public ClusterState withProgress(Progress changed) {
        return new ClusterState(position, cib, nodes, resources, changed, fencings, keys, voters, evidence);
    }

    public ClusterState withFencings(List<Fencing> changed) {
        return new ClusterState(position, cib, nodes, resources, progress, changed, keys, voters, evidence);
    }

    public ClusterState withKeys(RecentKeys changed) {
        return new ClusterState(position, cib, nodes, resources, progress, fencings, changed, voters,
                evidence);
    }

    public ClusterState withVoters(Voters changed) {
        return new ClusterState(position, cib, nodes, resources, progress, fencings, keys, changed, evidence);
    }

    public ClusterState with(Evidence changed) {
        return new ClusterState(position, cib, nodes, resources, progress, fencings, keys, voters, changed);
    }
}
