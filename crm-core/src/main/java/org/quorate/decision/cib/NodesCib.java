package org.quorate.decision.cib;

import java.util.List;
import java.util.TreeMap;
import org.quorate.cib.Element;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Situation;

/** Writes the nodes that can run resources. Permanent and transient attributes are merged. */
final class NodesCib {

    /** These attributes are not copied. The node's availability decides them. */
    private static final List<String> AVAILABILITY_ATTRIBUTES = List.of("standby", "maintenance", "shutdown",
            "terminate");

    private NodesCib() {}

    static Element element(Situation situation) {
        return Element.of("nodes")
                .withChildren(situation.nodes().values().stream().map(node -> node(situation, node))
                        .toList());
    }

    private static Element node(Situation situation, NodeView node) {
        var attributes = new TreeMap<>(node.facts().attributes());
        attributes.keySet().removeIf(name -> name.startsWith("#") && !name.startsWith("#health"));
        attributes.keySet().removeAll(AVAILABILITY_ATTRIBUTES);
        if (node.availability() == Availability.STANDBY) {
            attributes.put("standby", "on");
        } else if (node.availability() == Availability.MAINTENANCE) {
            attributes.put("maintenance", "on");
        }
        var name = node.name().value();
        var pairs = attributes.entrySet().stream()
                .map(entry -> Element.of("nvpair", "name", entry.getKey(), "value", entry.getValue()))
                .toList();
        var capacity = situation.configuration().node(node.name()).stream()
                .flatMap(entry -> entry.utilization().stream())
                .flatMap(set -> set.values().entrySet().stream())
                .map(entry -> Element.of("nvpair", "name", entry.getKey(), "value", entry.getValue()))
                .toList();
        return Element.of("node", "id", name, "uname", name)
                .withChildren(List.of(Element.of("instance_attributes").withChildren(pairs),
                        Element.of("utilization").withChildren(capacity)));
    }
}
