package org.quorate.decision.plan;

import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the resources that set a node attribute on one node. Agents do not declare that. So a resource is
 * recognised by its parameter {@code name} or by its agent's default. Any other attribute may come from any
 * clone.
 */
final class AttributeSetters {

    private final Situation situation;
    private final Map<String, List<ResourceView>> named = new HashMap<>();
    private final List<ResourceView> otherClones = new ArrayList<>();

    AttributeSetters(Situation situation, NodeView node) {
        this.situation = situation;
        for (var resource : situation.resources().values()) {
            var parameters = situation.attributes().parameters(resource.primitive(), node.facts());
            var usual = usualName(resource, parameters);
            Optional.ofNullable(parameters.get("name")).or(() -> usual)
                    .ifPresent(name -> named.computeIfAbsent(name, _ -> new ArrayList<>()).add(resource));
            if (usual.isEmpty() && situation.configuration().cloneOf(resource.id()).isPresent()) {
                otherClones.add(resource);
            }
        }
    }

    /** The attribute that a well-known agent sets by default. */
    private static Optional<String> usualName(ResourceView resource, Map<String, String> parameters) {
        var id = resource.id().value();
        return Optional.ofNullable(switch (resource.primitive().agent().type()) {
            case "Check" -> id;
            case "ping", "pingd" -> "pingd";
            case "ethmonitor" -> "ethmonitor-" + parameters.getOrDefault("interface", "");
            case "ifspeed" -> "ifspeed";
            case "attribute" -> "opa-" + id;
            case "HealthCPU" -> "#health-cpu";
            case "HealthIOWait" -> "#health-iowait";
            case "HealthSMART" -> "#health-smart";
            case "storage-mon" -> "#health-" + id;
            default -> null;
        });
    }

    /** The attributes whose setters are known. */
    Set<String> known() {
        return new TreeSet<>(named.keySet());
    }

    boolean isKnown(String attribute) {
        return named.containsKey(attribute);
    }

    /** The resources that set the attribute or may set it. None if it is configured for some node. */
    List<ResourceView> of(String attribute) {
        var known = named.get(attribute);
        if (known != null) {
            return known;
        }
        return situation.configuration().nodes().stream()
                .anyMatch(node -> node.attributes().values().containsKey(attribute))
                        ? List.of()
                        : otherClones;
    }
}
