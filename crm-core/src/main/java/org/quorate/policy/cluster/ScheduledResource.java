package org.quorate.policy.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.model.Score;
import org.quorate.model.text.Numbers;

/**
 * A resource in the working set: a primitive, or a collective (group, clone or bundle). Resources are equal
 * by identity.
 *
 * <p>This class holds the definition and the resource tree. Each phase of a decision keeps its results in a
 * part of its own: {@link #status}, {@link #constraints}, {@link #placement} and {@link #schedule}.
 */
public abstract sealed class ScheduledResource permits Primitive, Group, Clone, Bundle {

    /** What kind of resource it is, and what the cluster may do with it. */
    public enum Flag {

        /** The cluster may start and stop the resource. */
        MANAGED,
        /** The resource is left alone until a cleanup (on-fail=block, a failed stop, multiple-active). */
        BLOCKED,
        /** The resource is no longer configured. */
        REMOVED,
        /** A removed connection to a guest node. */
        REMOVED_GUEST,
        /** A clone instance beyond clone-max. */
        SURPLUS,
        /** The resource is neither an anonymous clone nor part of one. */
        UNIQUE,
        /** These follow from the meta-attributes of the same names. */
        MAINTENANCE, NOTIFY, PROMOTABLE, ALLOW_MIGRATE, CRITICAL,
        /** Only nodes with resource-discovery=exclusive are candidates. */
        EXCLUSIVE_DISCOVERY,
        /** These follow from the meta-attribute {@code requires}. */
        NEEDS_QUORUM, NEEDS_FENCING, NEEDS_UNFENCING,
        /** These follow from its agent. */
        FENCE_DEVICE, REMOTE_CONNECTION;

        /** Flags are read very often, so they are stored as bits and not in a set. */
        @SuppressWarnings("EnumOrdinal")
        private final long bit = 1L << ordinal();
    }

    /** The response to a resource that is active on several nodes (multiple-active). */
    public enum MultipleActive {
        STOP_START, STOP_ONLY, BLOCK, STOP_UNEXPECTED
    }

    private final String id;
    private String historyName;
    private final Element xml;
    private long flags = Flag.MANAGED.bit;
    private final SortedMap<String, String> meta = new TreeMap<>();
    private final SortedMap<String, Integer> utilization = new TreeMap<>();
    private final List<ScheduledResource> children = new ArrayList<>();
    private final NodeWeights allowed = new NodeWeights();
    private final StatusFindings status = new StatusFindings();
    private final AttachedConstraints constraints = new AttachedConstraints();
    private final PlacementChoice placement = new PlacementChoice();
    private final ActionSchedule schedule;
    private final List<ScheduledResource> contained = new ArrayList<>();
    private @Nullable ScheduledResource parent;
    private @Nullable ScheduledResource container;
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
        schedule = new ActionSchedule(id);
    }

    public StatusFindings status() {
        return status;
    }

    public AttachedConstraints constraints() {
        return constraints;
    }

    public PlacementChoice placement() {
        return placement;
    }

    public ActionSchedule schedule() {
        return schedule;
    }

    public String id() {
        return id;
    }

    /** The key of its non-recurring actions of that task. The actions on all nodes share one string. */
    public String key(String task) {
        return schedule.key(task);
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

    /** The candidate nodes with their weights, in order of name. Input, status and placement add to them. */
    public NodeWeights allowed() {
        return allowed;
    }

    public Optional<Weight> weight(Node node) {
        return Optional.ofNullable(allowed.get(node));
    }

    /** The nodes on which it is active, in the order of the status section. */
    public List<Node> active() {
        return status.active();
    }

    /** The resources that run inside this guest or container. */
    public List<ScheduledResource> contained() {
        return contained;
    }

    /** The guest or container in which this resource runs. */
    public Optional<ScheduledResource> container() {
        return Optional.ofNullable(container);
    }

    public void containedIn(ScheduledResource outer) {
        container = outer;
        outer.contained.add(this);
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

    /** The number of failures that ban the resource from a node; 0 for no limit. */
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
