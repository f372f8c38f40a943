package org.quorate.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A set of name-value pairs (parameters, meta-attributes, properties, node attributes).
 *
 * @param id empty where the user gave none; the shell derives one when it has to
 * @param score among several sets of one owner the higher score wins
 * @param rules the set applies where one of them holds; always if there are none
 * @param pairIds the ids of pairs that others refer to, by the name of the pair
 * @param extras {@code id-ref} if this is a reference to another set; {@code nvpair} elements that have an
 *     {@code id-ref} or no value
 */
public record NvSet(String id, Score score, List<Rule> rules, SortedMap<String, String> values,
        SortedMap<String, String> pairIds, Extras extras) {

    public NvSet {
        rules = List.copyOf(rules);
        values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
        pairIds = Collections.unmodifiableSortedMap(new TreeMap<>(pairIds));
        if (extras.hasOrder()) {
            extras = extras.fitted(Layout.VALUES, names(values, extras));
        }
    }

    public NvSet(String id, Score score, List<Rule> rules, SortedMap<String, String> values) {
        this(id, score, rules, values, new TreeMap<>(), Extras.NONE);
    }

    /** A reference to another set. */
    public static NvSet reference(String id) {
        return new NvSet("", Score.ZERO, List.of(), new TreeMap<>(), new TreeMap<>(),
                Extras.NONE.with("id-ref", id));
    }

    /** The id of the set that this one refers to. */
    public Optional<String> reference() {
        return extras.attribute("id-ref");
    }

    /** Whether the set could be omitted without effect. */
    public boolean isRedundant() {
        return values.isEmpty() && extras.isEmpty();
    }

    public NvSet withValues(SortedMap<String, String> changed) {
        var kept = new TreeMap<>(pairIds);
        kept.keySet().retainAll(changed.keySet());
        return new NvSet(id, score, rules, changed, kept, extras);
    }

    public static NvSet of(Map<String, String> values) {
        return new NvSet("", Score.ZERO, List.of(), new TreeMap<>(values));
    }

    /** The precedence among one owner's sets: the highest score wins, then the first set. */
    public static List<NvSet> strongestFirst(List<NvSet> sets) {
        return sets.size() < 2
                ? sets
                : sets.stream().sorted(Comparator.comparing(NvSet::score).reversed()).toList();
    }

    /** The value from the sets without rules. */
    public static Optional<String> unconditional(List<NvSet> sets, String name) {
        for (var set : strongestFirst(sets)) {
            if (set.rules.isEmpty() && set.values.containsKey(name)) {
                return Optional.of(set.values.get(name));
            }
        }
        return Optional.empty();
    }

    /** Sets a value. A new name is printed last. */
    public NvSet with(String name, String value) {
        var changed = new TreeMap<>(values);
        changed.put(name, value);
        return new NvSet(id, score, rules, changed, pairIds,
                withoutWord(name).withOrder(Layout.VALUES, names()));
    }

    public NvSet without(String name) {
        var changed = new TreeMap<>(values);
        changed.remove(name);
        return withValues(changed).withExtras(withoutWord(name));
    }

    private Extras withoutWord(String name) {
        return extras.withElements(extras.elements().stream()
                .filter(pair -> !pair.equals(OpaqueElement.of("nvpair", "name", name))).toList());
    }

    public NvSet withExtras(Extras changed) {
        return new NvSet(id, score, rules, values, pairIds, changed);
    }

    public NvSet withLayout(Layout changed) {
        return withExtras(extras.withLayout(changed));
    }

    /** The names of all pairs in the written order. A reference without a name counts by its id. */
    public List<String> names() {
        return extras.layout().arranged(Layout.VALUES, names(values, extras), name -> name);
    }

    private static List<String> names(Map<String, String> values, Extras extras) {
        var names = new ArrayList<>(values.keySet());
        extras.elements().forEach(pair -> names.add(nameOf(pair.attributes())));
        return names;
    }

    /** The entry of {@link #names} for an {@code nvpair} with these attributes. */
    public static String nameOf(Map<String, String> pair) {
        return pair.getOrDefault("name", pair.getOrDefault("id-ref", ""));
    }

    /**
     * The layout after an update of this set. New names come last, unless the update lists every name: then
     * its order applies.
     */
    public Layout layoutAfter(NvSet update) {
        var order = new LinkedHashSet<>(update.names().containsAll(names()) ? update.names() : names());
        order.addAll(update.names());
        return extras.layout().updated(update.extras.layout()).withOrder(Layout.VALUES, order);
    }
}
