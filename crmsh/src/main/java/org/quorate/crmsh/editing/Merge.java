package org.quorate.crmsh.editing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.OpaqueElement;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;

/**
 * Merges two configurations that were changed from one base. Resources, constraints, alerts and rights merge
 * by object; options and node attributes merge by name.
 */
public final class Merge {

    private final List<String> conflicts = new ArrayList<>();

    private Merge() {}

    /**
     * The outcome of a merge.
     *
     * @param conflicts the items that both sides changed differently; the configuration has our version of
     *     each
     */
    public record Merged(Configuration configuration, List<String> conflicts) {}

    public static Merged of(Configuration base, Configuration ours, Configuration theirs) {
        var merge = new Merge();
        var merged = merge.configuration(new Sides<>(base, ours, theirs));
        return new Merged(merged, List.copyOf(merge.conflicts));
    }

    private record Sides<T>(T base, T ours, T theirs) {

        <U> Sides<U> map(Function<T, U> part) {
            return new Sides<>(part.apply(base), part.apply(ours), part.apply(theirs));
        }

        boolean isConflict() {
            return !ours.equals(base) && !theirs.equals(base) && !ours.equals(theirs);
        }
    }

    private Configuration configuration(Sides<Configuration> all) {
        return all.theirs()
                .withResources(objects(all.map(Configuration::resources), one -> one.id().value()))
                .withConstraints(objects(all.map(Configuration::constraints), one -> one.id().value()))
                .withFencing(pick("fencing_topology", all.map(Configuration::fencing)))
                .withProperties(sets("property", all.map(Configuration::properties)))
                .withRscDefaults(sets("rsc_defaults", all.map(Configuration::rscDefaults)))
                .withOpDefaults(sets("op_defaults", all.map(Configuration::opDefaults)))
                .withNodes(containers(all.map(Configuration::nodes), one -> "node " + one.name(),
                        Merge::withoutAttributes, this::node))
                .withExtras(
                        all.theirs().extras().withElements(containers(all.map(one -> one.extras().elements()),
                                Merge::name, one -> one.withChildren(List.of()), this::section)));
    }

    private <T> T pick(String name, Sides<T> sides) {
        if (sides.isConflict()) {
            conflicts.add(name);
        }
        return sides.ours().equals(sides.base()) ? sides.theirs() : sides.ours();
    }

    /**
     * Groups the three sides' items by name, which need not be unique. The order is that of "theirs",
     * followed by the names that only "ours" has.
     */
    private static <T> Map<String, Sides<List<T>>> byName(Sides<List<T>> lists, Function<T, String> name) {
        Sides<Map<String, List<T>>> grouped = lists
                .map(list -> list.stream().collect(Collectors.groupingBy(name)));
        var all = new LinkedHashMap<String, Sides<List<T>>>();
        Stream.concat(lists.theirs().stream(), lists.ours().stream()).map(name)
                .forEach(key -> all.put(key, grouped.map(side -> side.getOrDefault(key, List.of()))));
        return all;
    }

    private <T> List<T> objects(Sides<List<T>> lists, Function<T, String> name) {
        var merged = new ArrayList<T>();
        byName(lists, name).forEach((key, sides) -> merged.addAll(pick(key, sides)));
        return merged;
    }

    /**
     * Merges the contents of a container that both sides changed. A missing container counts as an empty one.
     */
    private <T> List<T> containers(Sides<List<T>> lists, Function<T, String> name, UnaryOperator<T> emptied,
            Function<Sides<T>, T> contents) {
        var merged = new ArrayList<T>();
        byName(lists, name).forEach((key, sides) -> {
            if (sides.isConflict()
                    && Stream.of(sides.base(), sides.ours(), sides.theirs())
                            .allMatch(one -> one.size() < 2)) {
                var empty = emptied
                        .apply((sides.ours().isEmpty() ? sides.theirs() : sides.ours()).getFirst());
                merged.add(contents.apply(sides.map(side -> side.isEmpty() ? empty : side.getFirst())));
            } else {
                merged.addAll(pick(key, sides));
            }
        });
        return merged;
    }

    private List<NvSet> sets(String section, Sides<List<NvSet>> lists) {
        return containers(lists, set -> (section + " " + set.id()).strip(), Merge::withoutValues,
                sides -> values(section, sides));
    }

    private NvSet values(String owner, Sides<NvSet> sides) {
        var values = new LinkedHashMap<String, String>();
        objects(sides.map(set -> List.copyOf(set.values().entrySet())), pair -> owner + " " + pair.getKey())
                .forEach(pair -> values.put(pair.getKey(), pair.getValue()));
        var frame = pick(owner, sides.map(Merge::withoutValues));
        return (frame.equals(withoutValues(sides.theirs())) ? sides.theirs() : sides.ours())
                .withValues(NvSet.of(values).values());
    }

    private static NvSet withoutValues(NvSet set) {
        return set.withValues(new TreeMap<>());
    }

    private NodeEntry node(Sides<NodeEntry> sides) {
        var name = "node " + sides.ours().name();
        return pick(name, sides.map(Merge::withoutAttributes))
                .withAttributes(values(name, sides.map(NodeEntry::attributes)));
    }

    private static NodeEntry withoutAttributes(NodeEntry node) {
        return node.withAttributes(NvSet.of(Map.of()));
    }

    private OpaqueElement section(Sides<OpaqueElement> sides) {
        return pick(name(sides.ours()), sides.map(one -> one.withChildren(List.of())))
                .withChildren(objects(sides.map(OpaqueElement::children), Merge::name));
    }

    private static String name(OpaqueElement element) {
        return element.attribute("id").orElse(element.name());
    }
}
