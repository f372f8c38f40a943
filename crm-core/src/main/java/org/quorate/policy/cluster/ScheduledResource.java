package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.model.Numbers;
import org.quorate.model.Role;
import org.quorate.model.Score;

/**
 * A resource in the working set: a primitive, or a collective (group, clone or bundle). Resources are equal
 * by identity.
 *
 * <p>This class holds the definition and the resource tree. Each phase of a decision keeps its results in a
 * part of its own: {@link #status}, {@link #constraints}, {@link #placement} and {@link #schedule}.
 */
public abstract sealed class ScheduledResource permits Primitive, Group, Clone, Bundle {

    /** Facts about a resource that hold or do not. */
    public enum Flag {

        /** The cluster may start and stop it. */
        MANAGED,
        /**
         * Nothing may be done to it until somebody cleans up (on-fail=block, failed stop, multiple-active).
         */
        BLOCKED,
        /** Its last known operation failed. */
        FAILED,
        /** An operation failed and its on-fail says to take it for a success. */
        FAILURE_IGNORED,
        /** It stands in no configuration any more. */
        REMOVED,
        /** It was the connection into a resource that stands in no configuration any more either. */
        REMOVED_GUEST,
        /** It is an instance beyond clone-max. */
        SURPLUS, MAINTENANCE,
        /** Its instances are told apart. */
        UNIQUE, NOTIFY, PROMOTABLE, ALLOW_MIGRATE, CRITICAL,
        /** Only nodes with resource-discovery=exclusive come into question. */
        EXCLUSIVE_DISCOVERY, NEEDS_QUORUM, NEEDS_FENCING, NEEDS_UNFENCING, FENCE_DEVICE,
        /** It restarts because its definition changed, and can be reloaded instead. */
        RELOADABLE, RESTART_PENDING,
        /**
         * A start of it is recorded as under way, or it must be started anew as another agent runs it now.
         */
        START_PENDING,
        /** A stop was seen to fail; a start failed; to be stopped because of a failure. */
        STOP_FAILED, START_FAILED, TO_BE_STOPPED_BY_FAILURE,
        /** It stops at all costs, or runs on nodes where it was not started. */
        STOP_EVERYWHERE, UNEXPECTEDLY_ACTIVE,
        /** Assignment and recovery bookkeeping. */
        ASSIGNED, BEING_ASSIGNED, CHOOSING_ROLES, COUNTED, TO_BE_DETACHED,
        /** What it is to others. */
        REMOTE_CONNECTION, HAS_ORDERED_CHILDREN, IN_BUNDLE, DETECTED_LOOP, MIGRATING;

        /** Flags are asked for all the time, so those that hold are bits of a number and not a set. */
        @SuppressWarnings("EnumOrdinal")
        private final long bit = 1L << ordinal();
    }

    /** What to do when it is active more than once (multiple-active). */
    public enum MultipleActive {
        STOP_START, STOP_ONLY, BLOCK, STOP_UNEXPECTED
    }

    /** The actions of one task. There are few tasks, so a list of these is faster than a hash table. */
    private record TaskActions(String task, String key, List<GraphAction> made, List<GraphAction> view) {

        TaskActions(String task, String key) {
            var made = new ArrayList<GraphAction>(2);
            this(task, key, made, Collections.unmodifiableList(made));
        }
    }

    private final String id;
    private String historyName;
    private final Element xml;
    private long flags = Flag.MANAGED.bit;
    private final SortedMap<String, String> meta = new TreeMap<>();
    private final SortedMap<String, Integer> utilization = new TreeMap<>();
    private final List<ScheduledResource> children = new ArrayList<>();
    private final NodeWeights allowed = new NodeWeights();
    /** Immutable and replaced on change, because it is read far more often than written. */
    private List<Node> active = List.of();
    /** One bit per node number, because there are resources times nodes entries. */
    private final BitSet known = new BitSet();
    private final List<Colocation> colocations = new ArrayList<>();
    private final List<Colocation> colocatedWithIt = new ArrayList<>();
    private final List<Location> locations = new ArrayList<>();
    private final List<TicketConstraint> tickets = new ArrayList<>();
    private final List<GraphAction> actions = new ArrayList<>();
    private final List<TaskActions> actionsByTask = new ArrayList<>(4);
    private final List<ScheduledResource> contained = new ArrayList<>();
    private final List<Node> danglingMigrations = new ArrayList<>();
    private @Nullable ScheduledResource parent;
    private @Nullable ScheduledResource container;
    private @Nullable Node assignedTo;
    private @Nullable Score promotionScore;
    private @Nullable Node lock;
    private @Nullable Node migrationSource;
    private @Nullable Node migrationTarget;
    private String pendingTask = "";
    private @Nullable Node pendingNode;
    private Role role = Role.STOPPED;
    private Role nextRole = Role.STOPPED;
    private boolean isRoleKnown;
    private boolean isNextRoleKnown;
    private int priority;
    private Score stickiness = Score.ZERO;
    private int migrationThreshold;
    private MultipleActive multipleActive = MultipleActive.STOP_START;

    /**
     * @param id unique in the working set; a clone instance has the suffix {@code :N}
     * @param historyName its name in the status section, until a history gives another
     * @param xml its definition, with its template merged in
     */
    protected ScheduledResource(String id, String historyName, Element xml) {
        this.id = id;
        this.historyName = historyName;
        this.xml = xml;
    }

    public String id() {
        return id;
    }

    /** The key of its non-recurring actions of that task. The actions on all nodes share one string. */
    public String key(String task) {
        return of(task).key;
    }

    public String historyName() {
        return historyName;
    }

    /**
     * A history names an instance of an anonymous clone without a number. Older histories use a number of
     * their own.
     */
    public void historyName(String changed) {
        historyName = changed;
    }

    public Element xml() {
        return xml;
    }

    public boolean is(Flag flag) {
        return (flags & flag.bit) != 0;
    }

    public void set(Flag flag) {
        flags |= flag.bit;
    }

    public void clear(Flag flag) {
        flags &= ~flag.bit;
    }

    /** Sets the flag on this resource and its descendants. */
    public void setAll(Flag flag) {
        set(flag);
        for (var child : children) {
            child.setAll(flag);
        }
    }

    public void clearAll(Flag flag) {
        clear(flag);
        children.forEach(child -> child.clearAll(flag));
    }

    /** Meta-attributes by name, as inherited and evaluated now; names are the current ones, not aliases. */
    public SortedMap<String, String> meta() {
        return meta;
    }

    public Optional<String> meta(String key) {
        return Optional.ofNullable(meta.get(key));
    }

    public SortedMap<String, Integer> utilization() {
        return utilization;
    }

    public List<ScheduledResource> children() {
        return children;
    }

    /** The group, clone or bundle that it belongs to. */
    public Optional<ScheduledResource> parent() {
        return Optional.ofNullable(parent);
    }

    public void adopt(ScheduledResource child) {
        child.parent = this;
        children.add(child);
    }

    /** Its outermost group or clone, or itself if there is none. The search stops below a bundle. */
    public ScheduledResource top() {
        ScheduledResource top = this;
        while (top.parent != null && !(top.parent instanceof Bundle)) {
            top = top.parent;
        }
        return top;
    }

    /** Removes the suffix {@code :N} of a clone instance. Other ids are unchanged. */
    public static String withoutNumber(String id) {
        var colon = id.lastIndexOf(':');
        return colon > 0 && Numbers.isWhole(id.substring(colon + 1), id.length())
                ? id.substring(0, colon)
                : id;
    }

    /** The number of an instance of a clone, by its id; 0 for anything else. */
    public int instanceNumber() {
        var colon = id.lastIndexOf(':');
        var digits = id.substring(colon + 1);
        return colon >= 0 && Numbers.isWhole(digits, 9) ? Integer.parseInt(digits) : 0;
    }

    /** Orders instances of a clone by their numbers. */
    public static int compareNumbers(ScheduledResource one, ScheduledResource other) {
        return Integer.compare(one.instanceNumber(), other.instanceNumber());
    }

    /** All primitives inside, itself included, depth first. */
    public List<Primitive> primitives() {
        var result = new ArrayList<Primitive>();
        collect(result);
        return result;
    }

    void collect(List<Primitive> result) {
        if (this instanceof Primitive primitive) {
            result.add(primitive);
        }
        for (var child : children) {
            child.collect(result);
        }
    }

    /** The candidate nodes with their weights, in order of name. */
    public NodeWeights allowed() {
        return allowed;
    }

    public Optional<Weight> weight(Node node) {
        return Optional.ofNullable(allowed.get(node));
    }

    /** The nodes on which it is active, in the order of the status section. */
    public List<Node> active() {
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

    public void notActiveOn(Node node) {
        active = active.stream().filter(other -> other != node).toList();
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

    /** The colocations in which it is the dependent. */
    public List<Colocation> colocations() {
        return colocations;
    }

    /** The colocations in which it is the primary. */
    public List<Colocation> colocatedWithIt() {
        return colocatedWithIt;
    }

    public List<Location> locations() {
        return locations;
    }

    public List<TicketConstraint> tickets() {
        return tickets;
    }

    /** All its actions, in order of creation. */
    public List<GraphAction> actions() {
        return Collections.unmodifiableList(actions);
    }

    private TaskActions of(String task) {
        for (var each : actionsByTask) {
            if (each.task.equals(task)) {
                return each;
            }
        }
        var another = new TaskActions(task, GraphAction.key(id, task, 0));
        actionsByTask.add(another);
        return another;
    }

    /** Its actions of that task, the newest first. */
    public List<GraphAction> actions(String task) {
        for (var each : actionsByTask) {
            if (each.task.equals(task)) {
                return each.view;
            }
        }
        return List.of();
    }

    void add(GraphAction action) {
        actions.add(action);
        of(action.task()).made.addFirst(action);
    }

    /** The resources that live inside what this one runs (a guest's, a container's). */
    public List<ScheduledResource> contained() {
        return contained;
    }

    /** The resource whose machine or container it lives in. */
    public Optional<ScheduledResource> container() {
        return Optional.ofNullable(container);
    }

    public void containedIn(ScheduledResource outer) {
        container = outer;
        outer.contained.add(this);
    }

    public Optional<Node> assignedTo() {
        return Optional.ofNullable(assignedTo);
    }

    /** Sets only the node. The {@code placement} phase also updates the node's count and capacity. */
    public void assignTo(@Nullable Node node) {
        assignedTo = node;
    }

    /** Its final promotion score; empty unless it is an instance of a promotable clone. */
    public Optional<Score> promotionScore() {
        return Optional.ofNullable(promotionScore);
    }

    public void promotionScore(Score changed) {
        promotionScore = changed;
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

    /** Nodes on which a live migration ended in the middle, so that it must be stopped there. */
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

    /** The role that it will have after the transition. */
    public Role nextRole() {
        return nextRole;
    }

    public void nextRole(Role changed) {
        nextRole = changed;
        isNextRoleKnown = true;
    }

    /** Makes the next role undecided again. */
    public void forgetNextRole() {
        nextRole = Role.STOPPED;
        isNextRoleKnown = false;
    }

    /** Whether the next role is decided. Until then {@link #nextRole} is only a default. */
    public boolean isNextRoleKnown() {
        return isNextRoleKnown;
    }

    public int priority() {
        return priority;
    }

    public void priority(int changed) {
        priority = changed;
    }

    public Score stickiness() {
        return stickiness;
    }

    public void stickiness(Score changed) {
        stickiness = changed;
    }

    /** Failures on a node until it is banned there; 0 for never. */
    public int migrationThreshold() {
        return migrationThreshold;
    }

    public void migrationThreshold(int changed) {
        migrationThreshold = changed;
    }

    public MultipleActive multipleActive() {
        return multipleActive;
    }

    public void multipleActive(MultipleActive changed) {
        multipleActive = changed;
    }

    @Override
    public String toString() {
        return id;
    }
}
