package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.model.Role;

/**
 * What the status phase found for one resource: where it is active, in which role, and whether it failed.
 * Later phases correct a few of these facts. For example, fencing a guest marks its container as failed.
 */
public final class StatusFindings {

    /** Immutable and replaced on change, because it is read far more often than written. */
    private List<Node> active = List.of();
    /** One bit per node number, because there are resources times nodes entries. */
    private final BitSet known = new BitSet();
    private final List<Node> danglingMigrations = new ArrayList<>();
    private @Nullable Node lock;
    private @Nullable Node migrationSource;
    private @Nullable Node migrationTarget;
    private String pendingTask = "";
    private @Nullable Node pendingNode;
    private Role role = Role.STOPPED;
    private boolean isRoleKnown;
    private boolean isFailed;
    private boolean isStopRequired;
    private boolean isFailureIgnored;
    private boolean isStartPending;

    StatusFindings() {}

    List<Node> active() {
        return active;
    }

    public boolean isActiveOn(Node node) {
        return active.contains(node);
    }

    public void activeOn(Node node) {
        if (!active.contains(node)) {
            var longer = new ArrayList<>(active);
            longer.add(node);
            active = List.copyOf(longer);
        }
    }

    /** Whether its state on a node is known, so that no probe is needed there. */
    public boolean isKnownOn(Node node) {
        return known.get(node.number());
    }

    /** Whether its state is known on any node. */
    public boolean isKnown() {
        return !known.isEmpty();
    }

    /** Records that its state on the node is known. */
    public void known(Node node) {
        known.set(node.number());
    }

    /** The node that a shutdown lock holds it to. */
    public Optional<Node> lock() {
        return Optional.ofNullable(lock);
    }

    public void lockTo(@Nullable Node node) {
        lock = node;
    }

    /** Source of a live migration that was under way. */
    public Optional<Node> migrationSource() {
        return Optional.ofNullable(migrationSource);
    }

    public Optional<Node> migrationTarget() {
        return Optional.ofNullable(migrationTarget);
    }

    public void migrating(@Nullable Node source, @Nullable Node target) {
        migrationSource = source;
        migrationTarget = target;
    }

    /** The nodes with a dangling migration. The resource must still be stopped on them. */
    public List<Node> danglingMigrations() {
        return danglingMigrations;
    }

    /** The pending operation, such as {@code start}; empty for none. */
    public String pendingTask() {
        return pendingTask;
    }

    public void pendingTask(String task) {
        pendingTask = task;
    }

    /** The node of the pending operation. */
    public Optional<Node> pendingNode() {
        return Optional.ofNullable(pendingNode);
    }

    public void pendingOn(Node node) {
        pendingNode = node;
    }

    /** Its highest role on any node, according to the status section. */
    public Role role() {
        return role;
    }

    public void role(Role changed) {
        role = changed;
        isRoleKnown = true;
    }

    /** Whether any history gave its role. */
    public boolean isRoleKnown() {
        return isRoleKnown;
    }

    /** Whether its last known operation failed. */
    public boolean isFailed() {
        return isFailed;
    }

    public void failed(boolean changed) {
        isFailed = changed;
    }

    /** Whether the recovery from its failure needs a stop. */
    public boolean isStopRequired() {
        return isStopRequired;
    }

    public void markStopRequired() {
        isStopRequired = true;
    }

    /** Whether an operation failed and its on-fail treats that as a success. */
    public boolean isFailureIgnored() {
        return isFailureIgnored;
    }

    public void markFailureIgnored() {
        isFailureIgnored = true;
    }

    /** Whether a start is recorded as pending, or is needed because the agent has changed. */
    public boolean isStartPending() {
        return isStartPending;
    }

    public void markStartPending() {
        isStartPending = true;
    }
}
