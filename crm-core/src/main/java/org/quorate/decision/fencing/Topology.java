package org.quorate.decision.fencing;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.FencingLevel;
import org.quorate.model.FencingLevel.Target;
import org.quorate.model.ResourceId;

/** The levels of the fencing topology (Pacemaker Explained, "Fencing Topology"). */
final class Topology {

    private Topology() {}

    /**
     * The levels for a node, the lowest first; empty if it has none. Only the levels of one target are used.
     * A target that names the node wins over patterns and attributes.
     */
    static List<FenceMethod> against(Configuration configuration, NodeName node) {
        var levels = configuration.fencing();
        var target = levels.stream().map(FencingLevel::target)
                .filter(one -> one instanceof Target.OfNode(var name) && name.equalsIgnoreCase(node.value()))
                .findFirst().or(() -> levels.stream().map(FencingLevel::target)
                        .filter(one -> isFor(configuration, one, node)).findFirst());
        var byIndex = new TreeMap<Integer, LinkedHashSet<ResourceId>>();
        for (var level : levels) {
            if (target.equals(Optional.of(level.target()))) {
                var devices = byIndex.computeIfAbsent(level.index(), _ -> new LinkedHashSet<>());
                level.devices().forEach(device -> devices.add(new ResourceId(device)));
            }
        }
        return byIndex.entrySet().stream()
                .map(level -> FenceMethod.ofLevel(level.getKey(), List.copyOf(level.getValue()))).toList();
    }

    private static boolean isFor(Configuration configuration, Target target, NodeName node) {
        return switch (target) {
            case Target.OfNode(var name) -> name.equalsIgnoreCase(node.value());
            case Target.Pattern(var regex) -> matches(regex, node.value());
            case Target.Attribute(var name, var value) -> configuration.node(node)
                    .filter(entry -> value.equals(entry.attributes().values().get(name))).isPresent();
        };
    }

    private static boolean matches(String regex, String name) {
        try {
            return Pattern.compile(regex).matcher(name).find();
        } catch (PatternSyntaxException e) {
            return false;
        }
    }
}
