package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.crmsh.imported.FreeIds;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Clone;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;
import org.quorate.model.Score;

/** Collects the generated resources and constraints in order, with unique ids. */
final class ImportedObjects {

    private final FreeIds ids = new FreeIds();
    private final List<Resource> resources = new ArrayList<>();
    private final List<Constraint> constraints = new ArrayList<>();

    List<Resource> resources() {
        return resources;
    }

    List<Constraint> constraints() {
        return constraints;
    }

    void add(Resource resource) {
        resources.add(resource);
    }

    void add(Constraint constraint) {
        constraints.add(constraint);
    }

    /** Returns an unused id. */
    ResourceId id(String wanted) {
        return ids.like(wanted);
    }

    ResourceId primitive(ResourceId id, AgentName agent, PerNode parameters, String interval) {
        add(new Primitive(id, agent, parameters.sets(), List.of(), monitor(interval)));
        return id;
    }

    static List<Operation> monitor(String interval) {
        return List.of(operation("monitor", Map.of("interval", interval)));
    }

    static Operation operation(String name, Map<String, String> attributes) {
        return new Operation(name, new TreeMap<>(attributes), NvSet.of(Map.of()));
    }

    /** Runs the resource on each of these nodes. Returns the id of the clone. */
    ResourceId cloned(ResourceId resource, Collection<NodeName> nodes) {
        var id = id(resource + "-clone");
        add(new Clone(id, resource, Clone.Form.CLONE, List.of(), List.of(), Extras.NONE));
        confine(id, nodes);
        return id;
    }

    /** Keeps a resource off the nodes whose files do not have it, also off those that have no file. */
    void confine(ResourceId resource, Collection<NodeName> nodes) {
        add(new Constraint.Location(id(resource + "-nodes"), resource, new Constraint.Preference.ByRules(
                List.of(new Rule("", Score.MINUS_INFINITY, "", PerNode.isNoneOf(nodes))))));
    }

    void setMeta(ResourceId resource, String name, String value) {
        resources.replaceAll(one -> one.id().equals(resource)
                ? one.withMeta(
                        List.of(one.meta().stream().findFirst().orElse(NvSet.of(Map.of())).with(name, value)))
                : one);
    }
}
