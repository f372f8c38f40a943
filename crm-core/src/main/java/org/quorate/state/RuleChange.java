package org.quorate.state;

/**
 * The changes that the rules of the log have gone through. The log holds requests and not their outcomes, so
 * an entry that an earlier release wrote must be applied as that release did. Otherwise one old transition
 * could be refused, and every edit after it would be lost on all nodes alike.
 *
 * <p>Every condition for such an entry asks this class, and only {@code state} may use it. In a cluster at
 * today's feature level all of them are in force. {@code RecordedLogsTest} holds them to the releases' logs.
 */
public enum RuleChange {

    /** A move leaves a stay behind, and {@code no-quorum-policy=fence} makes a wait endless. */
    CLONES(2),
    /** A configuration may have sealed values. */
    SEALED_VALUES(3),
    /** A globally unique clone may have one promoted instance. */
    PROMOTED_INSTANCES(5),
    /** Shutdown locks, and attributes that outlast an incarnation. */
    LOCKS(6),
    /** A commit keeps the order of values, comments and spellings. */
    LAYOUTS(7),
    /** Owners have terms. */
    GRACES(8),
    /** Two data nodes may form a pair. */
    PAIRS(9),
    /** An arbiter may be restricted. */
    KEYRING(10),
    /** Tokens and enforced ACLs. */
    ACCESS(11),
    /** A node may get more time for its guardian. */
    ALLOWANCES(12),
    /** When a pair meets again, the former owner of a shared resource keeps it. */
    RETURNING_OWNERS(13),
    /** Fence devices such as {@code external/ipmi}. */
    GLUE_PLUGINS(14),
    /** Nodes may submit to a witness. */
    WITNESS(15),
    /** An announced freeze lengthens a node's graces. */
    FREEZES(16),
    /** A forfeiture ends with its instance, and a refresh leaves the first owner healthy. */
    ENDING_FORFEITURES(17),
    /** Evidence about boots, devices and watchdogs, and a failure detection that the cluster finds. */
    EVIDENCE(18);

    private final int level;

    RuleChange(int level) {
        this.level = level;
    }

    /** The feature level that brought it. */
    public int level() {
        return level;
    }

    /**
     * Whether the next entry is applied under this change. Up to 0.3.0 the log stored only that graces were
     * on. Every other change was in force while all nodes that might read the log had reported its level.
     */
    public boolean isInForce(ClusterState state) {
        int stored = state.position().level();
        boolean isDecidedByAnEntry = this == GRACES || level >= EVIDENCE.level || stored >= EVIDENCE.level;
        return isDecidedByAnEntry ? stored >= level : isKnownToAll(state);
    }

    /** Whether the members, and the voters that are away, have reported its level. */
    public boolean isKnownToAll(ClusterState state) {
        return state.nodes().entrySet().stream()
                .filter(node -> node.getValue().isMember() || state.voters().allow(node.getKey()))
                .allMatch(node -> node.getValue().traits().featureLevel() >= level);
    }
}
