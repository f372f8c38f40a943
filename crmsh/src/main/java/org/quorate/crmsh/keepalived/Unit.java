package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;

/**
 * A sync group or a single instance, which moves as a whole.
 *
 * @param groups each node's definition of the sync group; empty for a single instance
 */
record Unit(String name, List<VirtualRouter> routers, SequencedMap<NodeName, Statement> groups) {

    /** Sync groups that share an instance are the same group, whatever each node calls them. */
    static List<Unit> all(List<NodeConf> machines, ImportProblems findings) {
        var routers = VirtualRouter.all(machines, findings);
        var units = new ArrayList<Unit>();
        for (var machine : machines) {
            machine.all("vrrp_sync_group").forEach(group -> {
                var members = members(group, machine.node(), routers, findings);
                var unit = units.stream().filter(known -> !Collections.disjoint(known.routers, members))
                        .findFirst()
                        .orElseGet(() -> new Unit(group.name(), new ArrayList<>(), new LinkedHashMap<>()));
                members.stream()
                        .filter(member -> units.stream().noneMatch(known -> known.routers.contains(member)))
                        .forEach(unit.routers::add);
                unit.groups.putIfAbsent(machine.node(), group);
                if (!unit.routers.isEmpty() && !units.contains(unit)) {
                    units.add(unit);
                }
            });
        }
        routers.removeIf(router -> units.stream().anyMatch(unit -> unit.routers.contains(router)));
        routers.forEach(router -> units.add(new Unit(router.name(), List.of(router), new LinkedHashMap<>())));
        return units;
    }

    private static List<VirtualRouter> members(Statement group, NodeName node, List<VirtualRouter> routers,
            ImportProblems findings) {
        var members = new LinkedHashSet<VirtualRouter>();
        for (var name : group.names("group")) {
            routers.stream().filter(router -> router.isNamed(name.text(), node)).findFirst()
                    .ifPresentOrElse(members::add,
                            () -> findings.refuse(name, "there is no vrrp_instance '" + name
                                    + "', which sync group '" + group.name() + "' names"));
        }
        return List.copyOf(members);
    }

    /** The nodes that can run the whole unit, each with its first instance. */
    SequencedMap<NodeName, Statement> nodes() {
        return instances(routers.getFirst());
    }

    /** A router's instances on the nodes that can run the whole unit. */
    SequencedMap<NodeName, Statement> instances(VirtualRouter router) {
        var nodes = new LinkedHashMap<>(router.onNodes());
        nodes.keySet().removeIf(node -> !routers.stream().allMatch(each -> each.onNodes().containsKey(node)));
        return nodes;
    }

    List<Statement> instances(NodeName node) {
        return routers.stream().flatMap(router -> Stream.ofNullable(router.onNodes().get(node))).toList();
    }

    /** Lines up a list that each node's instance has, and reports the entries that some nodes lack. */
    <T> List<SequencedMap<NodeName, T>> linedUp(VirtualRouter router, Function<Statement, List<T>> list,
            Function<T, Word> key, ImportProblems findings) {
        var lists = new LinkedHashMap<NodeName, List<T>>();
        instances(router).forEach((node, instance) -> lists.put(node, list.apply(instance)));
        var rows = PerNode.linedUp(lists, entry -> key.apply(entry).text());
        for (var row : rows) {
            var first = row.firstEntry().getValue();
            if (row.size() < lists.size()) {
                findings.leaveOut(key.apply(first),
                        key.apply(first) + " is set on some nodes only; here every node of '"
                                + router.name() + "' can have it");
                lists.keySet().forEach(node -> row.putIfAbsent(node, first));
            }
        }
        return rows;
    }
}
