package org.quorate.policy.cluster;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.model.text.TextMap;
import org.quorate.state.work.Reason;

/** A possible action: an operation of an agent, an action on a node, or a pseudo action. */
public final class GraphAction {

    /** The boolean properties of an action. */
    public enum Flag {

        /** The action is not executed. It only orders other actions. */
        PSEUDO,
        /** The action can be executed. New actions are runnable. */
        RUNNABLE,
        /** The action need not be executed. New actions are optional until a rule requires them. */
        OPTIONAL,
        /** The action is part of the graph even if it is optional. */
        ALWAYS_IN_GRAPH,
        /** A migration can replace the action. */
        MIGRATABLE,
        /** The action is runnable only if {@link GraphAction#requiredFirsts} of its predecessors are. */
        MIN_RUNNABLE,
        /** A recurring monitor that is out of date and must be scheduled again. */
        RESCHEDULE,
        /** The notification is needed, because the change that it announces takes place. */
        NOTIFY_NEEDED,
        /** Its node is gone. Fencing implies the action, so it is not executed. */
        IMPLIED_BY_FENCING,
        /** A stop that completes a dangling migration. */
        ENDS_MIGRATION, DETECTED_LOOP, DUMPED, HANDLED, RELOAD;

        /** Flags are read very often, so they are stored as bits and not in a set. */
        @SuppressWarnings("EnumOrdinal")
        private final long bit = 1L << ordinal();
    }

    /** An ordering of two actions. Both actions refer to the same link. */
    public static final class Link {

        private final GraphAction first;
        private final GraphAction then;
        /** One bit per relation, because links are the most numerous objects of a decision. */
        private int relations;
        /** Cached, because an action can have one predecessor per node and they are read repeatedly. */
        private final boolean isFirstOfPrimitive;

        /** @param relations one bit per relation */
        Link(GraphAction first, GraphAction then, int relations) {
            this.first = first;
            this.then = then;
            this.relations = relations;
            isFirstOfPrimitive = first.resource instanceof Primitive;
        }

        public GraphAction first() {
            return first;
        }

        public GraphAction then() {
            return then;
        }

        public boolean has(Relation relation) {
            return (relations & relation.bit()) != 0;
        }

        boolean hasAny(int bits) {
            return (relations & bits) != 0;
        }

        /** Whether it has that relation and no other. */
        public boolean isOnly(Relation relation) {
            return relations == relation.bit();
        }

        /** Whether first is an action of a primitive and the only relation is {@link Relation#ORDERED}. */
        public boolean isMereOrderBehindPrimitive() {
            return isFirstOfPrimitive && isOnly(Relation.ORDERED);
        }

        /** Whether all relations were dropped, so that the link orders nothing. */
        public boolean isVoid() {
            return relations == 0;
        }

        public void add(Relation relation) {
            relations |= relation.bit();
        }

        /** Removes a relation that does not apply after all. */
        public void drop(Relation relation) {
            relations &= ~relation.bit();
        }

        public void dropAll() {
            relations = 0;
        }

        /** A copy of the current relations. */
        public Set<Relation> relations() {
            var all = EnumSet.allOf(Relation.class);
            all.removeIf(relation -> !has(relation));
            return all;
        }
    }

    private final int id;
    private final @Nullable ScheduledResource resource;
    private final String key;
    private final String task;
    private final long intervalMs;
    private long flags = Flag.RUNNABLE.bit | Flag.OPTIONAL.bit;
    private TextMap meta = TextMap.NONE;
    private Links firsts = Links.NONE;
    private Links thens = Links.NONE;
    private @Nullable Node node;
    private @Nullable Reason reason;
    private int requiredFirsts;

    GraphAction(int id, @Nullable ScheduledResource resource, String task, long intervalMs, String key) {
        this.id = id;
        this.resource = resource;
        this.task = task;
        this.intervalMs = intervalMs;
        this.key = key;
    }

    /** {@code resource_task_interval}. */
    public static String key(String resource, String task, long intervalMs) {
        return resource + "_" + task + "_" + intervalMs;
    }

    public int id() {
        return id;
    }

    public Optional<ScheduledResource> resource() {
        return Optional.ofNullable(resource);
    }

    public String task() {
        return task;
    }

    public long intervalMs() {
        return intervalMs;
    }

    public String key() {
        return key;
    }

    public Optional<Node> node() {
        return Optional.ofNullable(node);
    }

    public boolean isOn(Node other) {
        return node == other;
    }

    public void node(@Nullable Node changed) {
        node = changed;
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

    /** Makes the action required. An earlier reason is kept. */
    public void require(Reason why) {
        flags &= ~Flag.OPTIONAL.bit;
        explain(why);
    }

    public void explain(Reason why) {
        if (reason == null) {
            reason = why;
        }
    }

    public Optional<Reason> reason() {
        return Optional.ofNullable(reason);
    }

    /** Its meta attributes: {@code CRM_meta_*} values, the kind of fencing, notify variables and so on. */
    public Map<String, String> meta() {
        return meta;
    }

    /** Sets a meta attribute unless it is set already. */
    public void setMetaIfAbsent(String name, String value) {
        if (!meta.containsKey(name)) {
            setMeta(name, value);
        }
    }

    /** Sets a meta attribute. */
    public void setMeta(String name, String value) {
        meta = meta.with(name, value);
    }

    /** Sets several meta attributes. Probes are numerous, so those with equal values share one map. */
    public void setMeta(Map<String, String> values) {
        meta = meta.isEmpty() ? TextMap.copyOf(values) : meta.withAll(values);
    }

    /** The links to its predecessors, in order of creation. */
    public List<Link> firsts() {
        return firsts;
    }

    /** The links to its successors. */
    public List<Link> thens() {
        return thens;
    }

    static void link(Link link) {
        link.then.firsts = link.then.firsts.with(link);
        link.first.thens = link.first.thens.with(link);
    }

    /** How many predecessors must be runnable, if {@link Flag#MIN_RUNNABLE} is set. */
    public int requiredFirsts() {
        return requiredFirsts;
    }

    public void requiredFirsts(int count) {
        requiredFirsts = count;
    }

    @Override
    public String toString() {
        return key + (node == null ? "" : " on " + node);
    }
}
