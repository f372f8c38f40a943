package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.quorate.membership.NodeName;
import org.quorate.model.Expression;
import org.quorate.model.Expression.Compare;
import org.quorate.model.Expression.Comparison;
import org.quorate.model.Expression.Junction;
import org.quorate.model.Expression.ValueType;
import org.quorate.model.NvSet;
import org.quorate.model.Rule;
import org.quorate.model.Score;

/** The parameters of one resource, as each node's file has them. */
record PerNode(SequencedMap<NodeName, Map<String, String>> values) {

    static <T> PerNode of(SequencedMap<NodeName, T> sources,
            BiFunction<NodeName, T, Map<String, String>> parameters) {
        var values = new LinkedHashMap<NodeName, Map<String, String>>();
        sources.forEach((node, source) -> values.put(node, parameters.apply(node, source)));
        return new PerNode(values);
    }

    /** One set with what all nodes share, and one with a rule for each node that has more. */
    List<NvSet> sets() {
        var common = new TreeMap<>(values.firstEntry().getValue());
        values.values().forEach(own -> common.entrySet().retainAll(own.entrySet()));
        var sets = new ArrayList<>(List.of(NvSet.of(common)));
        values.forEach((node, all) -> {
            var own = new TreeMap<>(all);
            own.keySet().removeAll(common.keySet());
            sets.add(new NvSet("", Score.ZERO, List.of(new Rule("", Score.INFINITY, "", is(node))), own));
        });
        sets.removeIf(NvSet::isRedundant);
        return sets;
    }

    static Expression is(NodeName node) {
        return new Compare("#uname", Comparison.EQ, ValueType.DEFAULT, node.value());
    }

    static Expression isNoneOf(Collection<NodeName> nodes) {
        return all(nodes.stream()
                .<Expression>map(
                        node -> new Compare("#uname", Comparison.NE, ValueType.DEFAULT, node.value()))
                .toList());
    }

    static Expression all(List<Expression> parts) {
        return parts.size() == 1 ? parts.getFirst() : new Expression.Combined(Junction.AND, parts);
    }

    /**
     * Lines up the entries of the nodes' lists: first those with equal keys, then the others by position. A
     * node whose list is shorter is missing from the last ones.
     */
    static <T> List<SequencedMap<NodeName, T>> linedUp(SequencedMap<NodeName, List<T>> lists,
            Function<T, String> key) {
        var rows = new LinkedHashMap<Object, SequencedMap<NodeName, T>>();
        lists.forEach((node, list) -> {
            int position = 0;
            for (var entry : list) {
                var name = key.apply(entry);
                boolean isEverywhere = lists.values().stream()
                        .allMatch(other -> other.stream().map(key).anyMatch(name::equals));
                rows.computeIfAbsent(isEverywhere ? name : position++, _ -> new LinkedHashMap<>()).put(node,
                        entry);
            }
        });
        return List.copyOf(rows.values());
    }
}
