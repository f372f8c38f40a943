package org.quorate.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.model.text.Printable;

/**
 * How a part of the configuration was written. A layout decides how the part is printed and saved. It never
 * changes what the cluster does. It records only what differs from the default form.
 *
 * @param orders names in the order in which they were written, by the list that they belong to
 * @param spellings XML attributes as written, such as {@code Master} for {@code Promoted}; an empty value
 *        means that the attribute was left out
 * @param ids XML ids that nothing refers to, by the id that would be generated instead
 * @param comments the lines above an object; each starts with {@code #} and has no control character but tabs
 */
public record Layout(SortedMap<String, List<String>> orders, SortedMap<String, String> spellings,
        SortedMap<String, String> ids, List<String> comments) {

    public static final Layout NONE = new Layout(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(),
            List.of());

    /** The list of the pairs of a set, or of the attributes of an operation. */
    public static final String VALUES = "values";

    /** The list of the children of an object; see {@link Part}. */
    public static final String PARTS = "parts";

    public Layout {
        var copied = new TreeMap<>(orders);
        for (var order : copied.entrySet()) {
            order.setValue(List.copyOf(order.getValue()));
        }
        orders = Collections.unmodifiableSortedMap(copied);
        spellings = Collections.unmodifiableSortedMap(new TreeMap<>(spellings));
        ids = Collections.unmodifiableSortedMap(new TreeMap<>(ids));
        comments = comments.isEmpty() ? List.of() : commentLines(comments);
    }

    private static List<String> commentLines(List<String> texts) {
        return texts.stream().flatMap(String::lines).map(String::strip).filter(line -> !line.isEmpty())
                .map(line -> Printable.text(line.startsWith("#") ? line : "# " + line)).toList();
    }

    public boolean isEmpty() {
        return orders.isEmpty() && spellings.isEmpty() && ids.isEmpty() && comments.isEmpty();
    }

    /** Puts items in the written order. Items that the layout does not know come last. */
    public <T> List<T> arranged(String list, Collection<T> items, Function<T, String> name) {
        var rest = new ArrayList<>(items);
        var arranged = new ArrayList<T>();
        for (var wanted : orders.getOrDefault(list, List.of())) {
            for (int i = 0; i < rest.size(); i++) {
                if (name.apply(rest.get(i)).equals(wanted)) {
                    arranged.add(rest.remove(i));
                    break;
                }
            }
        }
        arranged.addAll(rest);
        return arranged;
    }

    /** Puts values in the written order. */
    public SequencedMap<String, String> arranged(String list, SequencedMap<String, String> values) {
        if (!orders.containsKey(list)) {
            return values;
        }
        var arranged = new LinkedHashMap<String, String>();
        arranged(list, values.entrySet(), Map.Entry::getKey)
                .forEach(entry -> arranged.put(entry.getKey(), entry.getValue()));
        return arranged;
    }

    public Layout withOrder(String list, Collection<String> names) {
        var changed = new TreeMap<>(orders);
        changed.put(list, List.copyOf(names));
        return new Layout(changed, spellings, ids, comments);
    }

    /**
     * Adjusts an order to the names that exist, and drops it if it is the default. Parts that print alike are
     * then equal.
     *
     * @param names in the default order
     */
    public Layout fitted(String list, Collection<String> names) {
        var order = arranged(list, names, name -> name);
        var changed = new TreeMap<>(orders);
        changed.put(list, order);
        changed.remove(list, List.copyOf(names));
        return new Layout(changed, spellings, ids, comments);
    }

    public Layout withSpelling(String attribute, String written) {
        var changed = new TreeMap<>(spellings);
        changed.put(attribute, written);
        return withSpellings(changed);
    }

    public Layout withSpellings(Map<String, String> changed) {
        return new Layout(orders, new TreeMap<>(changed), ids, comments);
    }

    public Layout withIds(Map<String, String> changed) {
        return new Layout(orders, spellings, new TreeMap<>(changed), comments);
    }

    public Layout withComments(List<String> changed) {
        return new Layout(orders, spellings, ids, changed);
    }

    /** Merges in the layout of a newer definition of the same object. The newer entries win. */
    public Layout updated(Layout newer) {
        return new Layout(newer.orders.isEmpty() ? orders : newer.orders,
                newer.spellings.isEmpty() ? spellings : newer.spellings,
                newer.ids.isEmpty() ? ids : newer.ids, newer.comments.isEmpty() ? comments : newer.comments);
    }
}
