package org.quorate.state.ownership;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.Instances;
import org.quorate.model.MetaAttributes;
import org.quorate.model.OptionKind;
import org.quorate.model.SealedValues;
import org.quorate.model.WitnessAgents;
import org.quorate.model.validation.FirstLevel;
import org.quorate.state.Access;
import org.quorate.state.ClusterState;
import org.quorate.state.Evidence;
import org.quorate.state.NodeStatus;

/**
 * The feature level of a cluster is the lowest that its nodes report when they join. A feature of a higher
 * level is refused until the last node is upgraded, so all nodes read each log entry the same way. A node
 * below the level in use cannot join.
 */
public final class FeatureLevel {

    /** Primitives and groups. */
    public static final int PRIMITIVES = 1;
    /** Clones, promotion and notifications, with all their options. */
    public static final int CLONES = 2;
    /** Values that only the nodes of the cluster can read. */
    public static final int SEALED = 3;
    /** Several results in one entry of the log. */
    public static final int RESULTS_TOGETHER = 4;
    /** Globally unique clones with one promoted instance. */
    public static final int PROMOTED_INSTANCES = 5;
    /** Shutdown locks, data positions that outlive an incarnation, and inquiries of nodes. */
    public static final int LOCKS_AND_INQUIRIES = 6;

    /** Layouts: the order of values, comments and spellings. Below this level commits drop them. */
    public static final int LAYOUTS = 7;
    /** Graces and pauses. They are used only once they are {@link ClusterState#hasGraces turned on}. */
    public static final int GRACES = 8;
    /** The rules of a pair, and going on alone. */
    public static final int PAIRS = 9;
    /** Keys that change, signed entries and restricted arbiters. */
    public static final int KEYRING = 10;
    /** Tokens, enforced ACLs and drills. */
    public static final int ACCESS = 11;

    /** More time for a node's guardian. */
    public static final int ALLOWANCES = 12;
    /** Links that change, and alerts of incidents. */
    public static final int LINKS = 13;
    /** Fence devices such as {@code external/ipmi}, on whose names earlier versions fail. */
    public static final int GLUE_PLUGINS = 14;
    /** Nodes that submit to a witness. */
    public static final int WITNESS = 15;

    /** Longer graces for an announced freeze. */
    public static final int FREEZES = 16;

    /**
     * The cluster's time zone, tokens that expire, sealed values of alerts, forfeitures that end, and a first
     * owner that a refresh leaves healthy.
     */
    public static final int ZONES = 17;

    /** Evidence about boots, fence devices and watchdogs, and a failure-detection that the cluster finds. */
    public static final int EVIDENCE = 18;

    /** The highest level that this version supports. */
    public static final int NEWEST = EVIDENCE;

    private FeatureLevel() {}

    /**
     * The level of the cluster. Absent nodes count as long as they may return, because they will read the
     * log.
     */
    public static int of(ClusterState state) {
        return counting(state).values().stream().mapToInt(node -> node.traits().featureLevel()).min()
                .orElse(NEWEST);
    }

    private static SortedMap<NodeName, NodeStatus> counting(ClusterState state) {
        var counting = new TreeMap<>(state.nodes());
        counting.entrySet()
                .removeIf(node -> !node.getValue().isMember() && !state.voters().allow(node.getKey()));
        return counting;
    }

    /** The nodes below that level. */
    public static List<NodeName> below(ClusterState state, int level) {
        return counting(state).entrySet().stream()
                .filter(node -> node.getValue().traits().featureLevel() < level)
                .map(node -> node.getKey()).toList();
    }

    /** The level that a node needs to join. */
    static int inUse(ClusterState state) {
        if (isEvidenceStored(state) || (of(state) >= EVIDENCE && statesNoPause(state.configuration()))) {
            return EVIDENCE;
        }
        if (of(state) >= ZONES && (needsZones(state.configuration())
                || state.cib().access().tokens().values().stream()
                        .anyMatch(one -> one.until().isPresent()))) {
            return ZONES;
        }
        if (Freezes.areInUse(state)) {
            return FREEZES;
        }
        if (Witnesses.areInUse(state)) {
            return WITNESS;
        }
        if (of(state) >= GLUE_PLUGINS && hasPlugin(state.configuration())) {
            return GLUE_PLUGINS;
        }
        if (Allowances.areInUse(state)) {
            return ALLOWANCES;
        }
        if (!state.cib().access().equals(Access.NONE)) {
            return ACCESS;
        }
        if (state.voters().isBeyondGraces()) {
            return PAIRS;
        }
        return state.hasGraces() ? GRACES : neededForResources(state.configuration());
    }

    /** Whether the state holds something that a node below {@link #EVIDENCE} would drop. */
    public static boolean isEvidenceStored(ClusterState state) {
        return FoundDetection.isInUse(state) || !state.evidence().equals(Evidence.NONE)
                || UnprovedKills.areInUse(state);
    }

    /** The level that a configuration requires of every node. */
    public static int neededFor(Configuration configuration) {
        if (statesNoPause(configuration)) {
            return EVIDENCE;
        }
        if (needsZones(configuration)) {
            return ZONES;
        }
        if (WitnessAgents.in(configuration).stream().anyMatch(one -> one.agent().equals(WitnessAgents.OWN))) {
            return WITNESS;
        }
        return hasPlugin(configuration) ? GLUE_PLUGINS : neededForResources(configuration);
    }

    /** An earlier release ignores {@code isolation=watchdog}, and may take such a resource for killable. */
    private static boolean statesNoPause(Configuration configuration) {
        return configuration.primitives().stream().anyMatch(one -> MetaAttributes
                .unconditional(configuration, one.id(), "isolation").filter("watchdog"::equals).isPresent());
    }

    private static boolean needsZones(Configuration configuration) {
        return configuration.property(OptionKind.Zone.OPTION).isPresent()
                || !SealedValues.ofAlerts(configuration).isEmpty();
    }

    private static boolean hasPlugin(Configuration configuration) {
        return configuration.primitives().stream()
                .anyMatch(primitive -> primitive.agent().isExternalPlugin());
    }

    private static int neededForResources(Configuration configuration) {
        if (Instances.areAnyPromoted(configuration)) {
            return PROMOTED_INSTANCES;
        }
        return SealedValues.of(configuration).isEmpty()
                ? FirstLevel.isEnoughFor(configuration) ? PRIMITIVES : CLONES
                : SEALED;
    }
}
