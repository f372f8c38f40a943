package org.quorate.crmsh.commands.resource;

import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.model.Role;
import org.quorate.status.ClusterStatus;
import org.quorate.status.ResourceLine;

/** Finds the resources that a command names in the status. */
final class ResourceStates {

    private final Map<String, ResourceLine> byId = new LinkedHashMap<>();

    ResourceStates(ClusterStatus status) {
        status.resources().forEach(item -> byId.put(item.id(), item));
    }

    /** The named resources and their descendants; all resources if none is named. */
    List<ResourceLine> within(List<String> ids) {
        var known = new TreeSet<String>();
        byId.keySet().forEach(id -> known.addAll(withContainers(id)));
        ids.forEach(id -> KnownNames.check("resource", id, known));
        return byId.values().stream()
                .filter(each -> ids.isEmpty() || !Collections.disjoint(ids, withContainers(each.id())))
                .toList();
    }

    List<ResourceLine> primitives(List<String> ids) {
        return within(ids).stream().filter(ResourceLine::isPrimitive).toList();
    }

    /** Where a resource runs. For a promotable clone that is the node of the promoted instance. */
    Optional<String> servingNode(String id) {
        var places = primitives(List.of(id)).stream().flatMap(each -> each.running().stream()).toList();
        return places.stream().filter(place -> place.role() == Role.PROMOTED).findFirst()
                .or(() -> places.stream().findFirst()).map(ResourceLine.Place::node);
    }

    private Set<String> withContainers(String id) {
        var chain = new HashSet<String>();
        var next = id;
        while (!next.isEmpty() && chain.add(next)) {
            var resource = byId.get(next);
            next = resource == null ? "" : resource.container();
        }
        return chain;
    }
}
