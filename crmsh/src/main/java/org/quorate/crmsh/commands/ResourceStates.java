package org.quorate.crmsh.commands;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.codec.JsonAt;

/** The {@code resources} of a status reply: primitives, groups and clones. */
final class ResourceStates {

    private final Map<String, JsonAt> byId = new LinkedHashMap<>();

    ResourceStates(JsonAt status) {
        status.list("resources", item -> item).forEach(item -> byId.put(id(item), item));
    }

    static String id(JsonAt resource) {
        return resource.text("primitive", resource.text("group", resource.text("clone", "")));
    }

    /** The named resources and their descendants; all resources if none is named. */
    List<JsonAt> within(List<String> ids) {
        var known = new TreeSet<String>();
        byId.keySet().forEach(id -> known.addAll(withContainers(id)));
        ids.forEach(id -> KnownNames.check("resource", id, known));
        return byId.values().stream()
                .filter(each -> ids.isEmpty() || !Collections.disjoint(ids, withContainers(id(each))))
                .toList();
    }

    List<JsonAt> primitives(List<String> ids) {
        return within(ids).stream().filter(each -> each.has("primitive")).toList();
    }

    /** Where a resource runs. For a promotable clone that is the node of the promoted instance. */
    Optional<String> servingNode(String id) {
        var places = primitives(List.of(id)).stream()
                .flatMap(each -> each.list("running", place -> place).stream()).toList();
        return places.stream().filter(place -> place.text("role", "").equals("Promoted")).findFirst()
                .or(() -> places.stream().findFirst()).map(place -> place.text("node"));
    }

    static List<String> nodes(JsonAt primitive) {
        return primitive.list("running", place -> place.text("node"));
    }

    private Set<String> withContainers(String id) {
        var chain = new HashSet<String>();
        var next = id;
        while (!next.isEmpty() && chain.add(next)) {
            var resource = byId.get(next);
            next = resource == null ? "" : resource.text("in", "");
        }
        return chain;
    }
}
