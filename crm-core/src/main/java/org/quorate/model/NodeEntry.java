package org.quorate.model;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.membership.NodeName;

/**
 * A configured node with its permanent attributes ({@code standby=on}, {@code site=a}) and its utilization.
 *
 * @param utilization the capacities of the node
 * @param extras {@code id} where it is not the name, {@code type} where it is not {@code member}
 */
public record NodeEntry(NodeName name, NvSet attributes, List<NvSet> utilization, Extras extras) {

    public NodeEntry {
        utilization = List.copyOf(utilization);
        if (extras.hasOrder()) {
            extras = extras.fitted(Layout.PARTS, Part.sets(split(attributes).size(), 0, utilization.size()));
        }
    }

    public NodeEntry(NodeName name, NvSet attributes) {
        this(name, attributes, List.of(), Extras.NONE);
    }

    /** {@code member}, {@code remote} or {@code ping}. */
    public String type() {
        return extras.attribute("type").orElse("member");
    }

    public NodeEntry withAttributes(NvSet changed) {
        return new NodeEntry(name, changed, utilization, extras);
    }

    /** Joins the attribute sets of a node. The layout records the number of the set that each name was in. */
    public static NvSet joined(List<NvSet> sets) {
        var all = sets.isEmpty() ? NvSet.of(Map.of()) : sets.getFirst();
        for (int i = 1; i < sets.size(); i++) {
            for (var name : sets.get(i).names()) {
                all = all.with(name, sets.get(i).values().getOrDefault(name, ""));
                all = all.withLayout(all.extras().layout().withSpelling(name, Integer.toString(i)));
            }
        }
        return all;
    }

    /** The attributes in the sets in which they were written. */
    public List<NvSet> attributeSets() {
        return split(attributes);
    }

    private static List<NvSet> split(NvSet all) {
        var first = all;
        var later = new TreeMap<String, NvSet>();
        for (var name : all.names()) {
            var number = all.extras().layout().spellings().get(name);
            var value = all.values().get(name);
            if (number != null && value != null) {
                first = first.without(name);
                later.put(number, later.getOrDefault(number, NvSet.of(Map.of())).with(name, value));
            }
        }
        return Stream.concat(Stream.of(first), later.values().stream()).filter(set -> !set.isRedundant())
                .toList();
    }
}
