package org.quorate.simulation.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.WitnessAgents;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;

/**
 * The fencing set-up of a cluster.
 *
 * @param devices independent paths to one power switch; each can fence every node
 * @param unguarded nodes without a guardian
 * @param unkillable resources that only their stop or a power loss ends for certain
 */
public record FencingSetup(List<ResourceId> devices, SortedSet<NodeName> unguarded,
        SortedSet<ResourceId> unkillable) {

    /** No fencing: every resource can be killed, every node has a guardian, and there is no power switch. */
    public static final FencingSetup NONE = new FencingSetup(List.of(), Collections.emptySortedSet(),
            Collections.emptySortedSet());

    /** The one device that is no path to the switch. It writes to a disk that nobody reads, and succeeds. */
    public static final ResourceId UNREAD_DISK = new ResourceId("disk-of-sbd");

    /** The one device whose plugs name outlets that are off. It says "off" of every node, and succeeds. */
    public static final ResourceId WRONG_PLUG = new ResourceId("a-wrong-plug");

    /** The fencing timeout. It is short because a simulated run is short. */
    private static final String TIMEOUT = "9s";
    private static final AgentName AGENT = AgentName.parse("stonith:fence_switch").orElseThrow();
    private static final AgentName REPORTING_POWER = AgentName.parse("stonith:fence_xenapi").orElseThrow();
    private static final AgentName SBD = AgentName.parse("stonith:fence_sbd").orElseThrow();

    public FencingSetup {
        devices = List.copyOf(devices);
        unguarded = Collections.unmodifiableSortedSet(new TreeSet<>(unguarded));
        unkillable = Collections.unmodifiableSortedSet(new TreeSet<>(unkillable));
    }

    public boolean isGuarded(NodeName node) {
        return !unguarded.contains(node);
    }

    public boolean isUnkillable(ResourceId resource) {
        return unkillable.contains(resource.resource());
    }

    /** Whether the resource is sure to have stopped on that node after the takeover wait. */
    public boolean isEndedByWaiting(ResourceId resource, NodeName node) {
        return isGuarded(node) && !isUnkillable(resource);
    }

    /** The configuration edits for this set-up. They follow those that create the resources. */
    List<ConfigurationEdit> edits(SortedSet<NodeName> hosts) {
        var edits = new ArrayList<ConfigurationEdit>();
        unkillable.forEach(id -> edits.add(new ConfigurationEdit.SetMeta(id, "isolation", "fence")));
        var list = String.join(" ", hosts.stream().map(NodeName::value).toList());
        for (var device : devices) {
            var agent = Map.of(UNREAD_DISK, SBD, FencingDraw.SECOND_DEVICE, REPORTING_POWER)
                    .getOrDefault(device,
                            WitnessKind.among(List.of(device)).isPresent() ? WitnessAgents.OWN : AGENT);
            edits.add(new ConfigurationEdit.PutResource(new Resource.Primitive(device, agent,
                    List.of(NvSet.of(new TreeMap<>(Map.of("pcmk_host_list", list)))), List.of(),
                    SimulatedCib.operations())));
        }
        if (!devices.isEmpty()) {
            edits.add(new ConfigurationEdit.SetValues(Section.PROPERTIES,
                    NvSet.of(new TreeMap<>(Map.of("fencing-timeout", TIMEOUT)))));
        }
        return edits;
    }
}
