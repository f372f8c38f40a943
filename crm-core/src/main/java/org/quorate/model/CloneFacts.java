package org.quorate.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.text.LeadingNumber;

/**
 * The clone variables that the agent of an instance gets with every action, including monitors and probes.
 * Notification variables such as {@code notify_start_uname} come from the transition.
 *
 * @param number of the instance, from 0; 0 in an anonymous clone
 * @param instances how many there may be
 * @param promoted  how many of them may be promoted; {@link Limits#NONE} where the clone is not promotable
 */
public record CloneFacts(int number, Limits instances, Limits promoted, Set<Trait> traits) {

    private static final List<String> NAMES = List.of("globally-unique", "interleave", "notify", "clone-max",
            "clone-node-max", "promoted-max", "master-max", "promoted-node-max", "master-node-max");

    public CloneFacts {
        traits = Collections.unmodifiableSet(
                traits.isEmpty() ? EnumSet.noneOf(Trait.class) : EnumSet.copyOf(traits));
    }

    /** The maximum number of instances in the cluster and per node. */
    public record Limits(int inCluster, int onNode) {

        public static final Limits NONE = new Limits(0, 0);
    }

    /** Boolean meta attributes of a clone. */
    public enum Trait {

        GLOBALLY_UNIQUE("globally-unique"), INTERLEAVE("interleave"), NOTIFY("notify");

        private final String attribute;

        Trait(String attribute) {
            this.attribute = attribute;
        }
    }

    /**
     * The facts of the primitive's clone, from its unconditional meta-attributes; empty if it is not cloned.
     *
     * @param instance the name passed to the agent; with {@code :N} in a globally unique clone
     * @param nodes how many nodes run resources; the default number of instances
     */
    public static Optional<CloneFacts> of(Configuration configuration, ResourceId primitive, String instance,
            int nodes) {
        return configuration.cloneOf(primitive).map(clone -> {
            var meta = new TreeMap<String, String>();
            for (var name : NAMES) {
                MetaAttributes.unconditional(configuration, clone.id(), name)
                        .ifPresent(value -> meta.put(name, value));
            }
            return of(instance, clone, meta, nodes);
        });
    }

    private static CloneFacts of(String instance, Resource.Clone clone, Map<String, String> meta, int nodes) {
        var traits = EnumSet.noneOf(Trait.class);
        for (var trait : Trait.values()) {
            if (OptionKind.isTrue(meta.getOrDefault(trait.attribute, ""))) {
                traits.add(trait);
            }
        }
        var instances = new Limits(count(meta, "clone-max", nodes), count(meta, "clone-node-max", 1));
        var promoted = new Limits(count(meta, "promoted-max", count(meta, "master-max", 1)),
                count(meta, "promoted-node-max", count(meta, "master-node-max", 1)));
        return new CloneFacts(number(instance.substring(instance.lastIndexOf(':') + 1)), instances,
                clone.isPromotable() ? promoted : Limits.NONE, traits);
    }

    private static int count(Map<String, String> meta, String name, int otherwise) {
        return meta.containsKey(name) ? number(meta.getOrDefault(name, "")) : otherwise;
    }

    private static int number(String text) {
        return Math.clamp(LeadingNumber.parse(text).orElse(0L), 0, Integer.MAX_VALUE);
    }

    /** The variables for an agent call, named without the prefix {@code CRM_meta_}. */
    public SortedMap<String, String> meta() {
        var meta = new TreeMap<String, String>();
        meta.put("clone", Integer.toString(number));
        put(meta, "clone", instances);
        for (var trait : Trait.values()) {
            meta.put(trait.attribute.replace('-', '_'), Boolean.toString(traits.contains(trait)));
        }
        if (!promoted.equals(Limits.NONE)) {
            // Some agents read the "promoted" variables, others the older "master" ones.
            put(meta, "promoted", promoted);
            put(meta, "master", promoted);
        }
        return Collections.unmodifiableSortedMap(meta);
    }

    /** Whether a removed primitive was a clone instance. It then keeps {@link #meta} as its own. */
    public static boolean areIn(Resource.Primitive removed) {
        return NvSet.unconditional(removed.meta(), "clone_max").isPresent();
    }

    private static void put(SortedMap<String, String> meta, String word, Limits limits) {
        meta.put(word + "_max", Integer.toString(limits.inCluster()));
        meta.put(word + "_node_max", Integer.toString(limits.onNode()));
    }
}
