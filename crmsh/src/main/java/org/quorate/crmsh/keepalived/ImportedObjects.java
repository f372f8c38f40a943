package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.quorate.crmsh.imported.FreeIds;
import org.quorate.model.AgentName;

import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.model.Resource.Clone;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.ResourceId;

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

    Primitive primitive(ResourceId id, AgentName agent, Map<String, String> parameters, String interval) {
        var made = new Primitive(id, agent, List.of(NvSet.of(parameters)), List.of(),
                List.of(new Operation("monitor", new TreeMap<>(Map.of("interval", interval)),
                        NvSet.of(Map.of()))));
        add(made);
        return made;
    }

    void cloned(ResourceId resource) {
        add(new Clone(id(resource + "-clone"), resource, Clone.Form.CLONE, List.of(), List.of(),
                Extras.NONE));
    }
}
