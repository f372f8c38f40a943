package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;

/**
 * The cluster as one node sees it.
 *
 * @param fencings the last attempts, oldest first
 */
public record ClusterStatus(Source source, QuorumStatus quorum, TransitionStatus transition, Remarks remarks,
        List<NodeLine> nodes, List<ResourceLine> resources, List<Fencing> fencings, Touch touch) {

    /** A node has its lease this long after it asked to join. The request can be 4 s on its way. */
    private static final Duration FIRST_LEASE = Duration.ofSeconds(5);

    /**
     * Who tells, and as of when.
     *
     * @param node empty for a CIB file
     * @param revision rises whenever the status may have changed
     * @param index of the last applied log entry
     */
    public record Source(String cluster, String node, String version, String logFile, Instant at,
            long revision,
            long index, long configurationVersion) {}

    /**
     * What holds for the whole cluster.
     *
     * @param unsafe the settings that void its guarantees
     * @param notes sentences for the operator. Nothing is concluded from them
     * @param disproved the evidence against a fence device that it relies on, each with its remedy
     * @param endangered the resources that are unsafe although nobody has chosen that
     */
    public record Remarks(boolean isInMaintenance, List<String> unsafe,
            List<String> notes, List<String> disproved, List<String> endangered, List<Caveat> caveats) {}

    /** What a CIB file can say without a cluster: the names of its nodes and primitives. */
    public static ClusterStatus ofFile(Configuration configuration) {
        var nodes = configuration.nodes().stream()
                .map(node -> new NodeLine(node.name().value(), NodeStatus.Kind.NODE, Optional.empty(), false,
                        false, new TreeMap<>(), new TreeMap<>(), NodeLine.Contact.AGREED));
        var none = new Troubles(List.of(), List.of(), List.of(), List.of(), List.of());
        var resources = configuration.primitives().stream()
                .map(one -> new ResourceLine(one.id().value(),
                        new ResourceLine.Primitive(one.agent().toString(), "Started", true, false), "",
                        List.of(), none, "", List.of()));
        return new ClusterStatus(new Source("", "", "", "", Instant.EPOCH, 0, 0, 0),
                new QuorumStatus(true, Optional.empty(), Optional.empty(), Duration.ZERO, List.of(), false,
                        false, List.of()),
                new TransitionStatus(true, 0, 0, 0, 0, 0, 0, List.of()),
                new Remarks(false, List.of(), List.of(), List.of(), List.of(), List.of()), nodes.toList(),
                resources.toList(), List.of(), Touch.NONE);
    }

    public Optional<NodeLine> node(String name) {
        return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
    }

    public List<String> nodeNames() {
        return nodes.stream().map(NodeLine::name).toList();
    }

    /** The version that each member runs.  */
    public SortedMap<String, String> versions() {
        var versions = new TreeMap<String, String>();
        nodes.stream().filter(NodeLine::isMember).forEach(node -> versions.put(node.name(),
                node.life().map(NodeLine.Life::version).orElseThrow()));
        return versions;
    }

    public boolean hasMixedVersions() {
        return versions().values().stream().distinct().count() > 1;
    }

    /** How many nodes are members, and not known to be silent. */
    public long votes() {
        return nodes.stream().filter(NodeLine::isUp).count();
    }

    /** The voters that are not up. */
    List<String> offline() {
        return nodes.stream()
                .filter(node -> !node.isUp()
                        && (quorum.voterNames().contains(node.name()) || quorum.awaits(node.name())))
                .map(NodeLine::name).toList();
    }

    boolean hasRestarted() {
        return remarks.caveats().contains(Caveat.RESTARTED);
    }

    /** Whether the quorum lacks only a daemon that restarts as planned, or has just joined. */
    public boolean awaitsDaemon() {
        long expected = nodes.stream().filter(node -> isStarting(node) || node.isUp()).count();
        return hasRestarted()
                || (!quorum.isQuorate() && hasStartingDaemon() && expected >= quorum.majority());
    }

    /** Whether some daemon restarts as planned, or has just joined. Time alone ends that. */
    public boolean hasStartingDaemon() {
        return hasRestarted() || nodes.stream().anyMatch(this::isStarting);
    }

    private boolean isStarting(NodeLine node) {
        return node.life().flatMap(NodeLine.Life::since)
                .map(since -> Duration.between(since, source.at()).abs())
                .filter(age -> node.is(NodeStatus.Presence.RESTARTING)
                        ? age.compareTo(Command.NodeRestarting.WINDOW) < 0
                        : node.isUp() && age.compareTo(FIRST_LEASE) < 0)
                .isPresent();
    }

    public Optional<ResourceLine> resource(String id) {
        return resources.stream().filter(resource -> resource.id().equals(id)).findFirst();
    }

    /** Includes those that still run and are no longer configured. */
    public List<ResourceLine> primitives() {
        return resources.stream().filter(ResourceLine::isPrimitive).toList();
    }

    /** The primitives that are known to run well now. Without quorum, those are this node's. */
    public List<String> runningForCertain() {
        return primitives().stream().filter(resource -> resource.running().stream()
                .anyMatch(place -> !place.isLastKnown() && place.health() == ResourceLine.Health.SOUND))
                .map(ResourceLine::id).toList();
    }
}
