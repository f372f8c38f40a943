package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiPredicate;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;

/**
 * Each node's definition of one {@code vrrp_instance}. keepalived pairs instances by router id, and their
 * names mean nothing to the other node.
 */
record VirtualRouter(String name, SequencedMap<NodeName, Statement> onNodes) {

    private static final String ID = "virtual_router_id";

    Statement first() {
        return onNodes.firstEntry().getValue();
    }

    boolean isNamed(String wanted, NodeName node) {
        return Optional.ofNullable(onNodes.get(node)).filter(instance -> instance.name().equals(wanted))
                .isPresent();
    }

    static List<VirtualRouter> all(List<NodeConf> machines, ImportProblems findings) {
        var routers = new ArrayList<VirtualRouter>();
        for (var machine : machines) {
            var left = distinct(machine, findings);
            for (var likeness : likenesses()) {
                for (var router : routers) {
                    left.stream().filter(instance -> !router.onNodes.containsKey(machine.node())
                            && likeness.test(router.first(), instance)).findFirst().ifPresent(instance -> {
                                router.add(machine.node(), instance, findings);
                                left.remove(instance);
                            });
                }
            }
            left.forEach(instance -> routers.add(
                    new VirtualRouter(instance.name(),
                            new LinkedHashMap<>(Map.of(machine.node(), instance)))));
        }
        return routers;
    }

    /** The surest first. An id can serve several instances, on other interfaces or in other families. */
    private static List<BiPredicate<Statement, Statement>> likenesses() {
        BiPredicate<Statement, Statement> sameId = (one, other) -> id(one).equals(id(other));
        BiPredicate<Statement, Statement> sameAddress = (one, other) -> !Collections.disjoint(addresses(one),
                addresses(other));
        return List.of(sameId.and(sameAddress), sameAddress,
                sameId.and((one, other) -> one.name().equals(other.name())),
                sameId.and((one, _) -> !id(one).isEmpty()));
    }

    private static List<Statement> distinct(NodeConf machine, ImportProblems findings) {
        var byName = new LinkedHashMap<String, Statement>();
        machine.all("vrrp_instance").forEach(instance -> {
            var before = byName.putIfAbsent(instance.name(), instance);
            if (before != null) {
                findings.refuse(instance.keyword(), "'" + instance.name() + "' begins on line "
                        + before.keyword().line() + " already; give one of the two another name");
            }
        });
        return new ArrayList<>(byName.values());
    }

    private void add(NodeName node, Statement instance, ImportProblems findings) {
        onNodes.put(node, instance);
        if (!id(instance).equals(id(first()))) {
            findings.leaveOut(instance.keyword(),
                    "'" + instance.name() + "' has virtual_router_id " + id(instance)
                            + " here and " + id(first()) + " on " + onNodes.firstEntry().getKey()
                            + ": under keepalived both nodes had its addresses at once");
        }
    }

    private static List<String> addresses(Statement instance) {
        return Address.lines(instance).map(line -> line.keyword().text().split("/", 2)[0]).toList();
    }

    private static String id(Statement instance) {
        return instance.value(ID).map(Word::text).orElse("");
    }
}
