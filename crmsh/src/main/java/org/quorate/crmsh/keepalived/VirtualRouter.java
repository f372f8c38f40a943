package org.quorate.crmsh.keepalived;

import org.quorate.crmsh.imported.Word;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import org.quorate.membership.NodeName;

/** Each node's definition of one {@code vrrp_instance}, matched by name or else by router id. */
record VirtualRouter(String name, SequencedMap<NodeName, Statement> onNodes) {

    private static final String ID = "virtual_router_id";

    Statement first() {
        return onNodes.firstEntry().getValue();
    }

    boolean isNamed(String wanted, NodeName node) {
        return Optional.ofNullable(onNodes.get(node)).flatMap(instance -> instance.argument(0))
                .filter(word -> word.text().equals(wanted)).isPresent();
    }

    static List<VirtualRouter> all(List<NodeConf> machines, ImportProblems findings) {
        var routers = new ArrayList<VirtualRouter>();
        for (var machine : machines) {
            machine.all("vrrp_instance").forEach(instance -> {
                var name = instance.argument(0).orElse(instance.keyword()).text();
                var router = find(routers, machine.node(), instance, name).orElseGet(() -> {
                    var made = new VirtualRouter(name, new LinkedHashMap<>());
                    routers.add(made);
                    return made;
                });
                var before = router.onNodes().putIfAbsent(machine.node(), instance);
                if (before != null) {
                    findings.refuse(instance.keyword(), "'" + name + "' begins on line "
                            + before.keyword().line() + " already; give one of the two another name");
                } else if (!id(instance).equals(id(router.first()))) {
                    findings.leaveOut(instance.keyword(),
                            "'" + name + "' has virtual_router_id " + id(instance)
                                    + " here and " + id(router.first()) + " on "
                                    + router.onNodes().firstEntry().getKey()
                                    + ": under keepalived both nodes had its addresses at once");
                }
            });
        }
        return routers;
    }

    private static Optional<VirtualRouter> find(List<VirtualRouter> routers, NodeName node,
            Statement instance,
            String name) {
        var byName = routers.stream().filter(router -> router.name().equals(name)).findFirst();
        return byName.isPresent()
                ? byName
                : routers.stream().filter(router -> !router.onNodes().containsKey(node))
                        .filter(router -> !id(instance).isEmpty() && id(instance).equals(id(router.first())))
                        .findFirst();
    }

    private static String id(Statement instance) {
        return instance.value(ID).map(Word::text).orElse("");
    }
}
