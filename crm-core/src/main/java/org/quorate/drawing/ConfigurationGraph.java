package org.quorate.drawing;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.Printer;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;

/** A configuration as a graph: resources are solid boxes, containers and constraints dashed ones. */
public final class ConfigurationGraph {

    private final Map<ResourceId, PlanGraph.Box> boxes = new LinkedHashMap<>();
    private final List<PlanGraph.Edge> edges = new ArrayList<>();

    private ConfigurationGraph() {}

    public static PlanGraph of(Configuration configuration) {
        var graph = new ConfigurationGraph();
        for (var resource : configuration.resources()) {
            graph.box(resource.id(), resource.id() + "\n" + kind(resource),
                    resource.members().isEmpty() ? PlanGraph.Kind.ACTION : PlanGraph.Kind.POINT);
        }
        configuration.resources()
                .forEach(one -> one.members().forEach(member -> graph.edge(one.id(), member)));
        configuration.constraints().forEach(graph::constraint);
        return new PlanGraph(List.copyOf(graph.boxes.values()), graph.edges);
    }

    private static String kind(Resource resource) {
        return switch (resource) {
            case Resource.Primitive primitive -> primitive.agent().toString();
            case Resource.Derived derived -> "@" + derived.template();
            case Resource.Template _ -> "template";
            case Resource.Group _ -> "group";
            case Resource.Clone clone -> clone.isPromotable() ? "promotable clone" : "clone";
            case Resource.Bundle _ -> "bundle";
            case Resource.Tag tag -> "tag of " + String.join(" ", tag.objects());
        };
    }

    /** Adds a constraint. Arrows lead from its first resource, through the constraint, to the others. */
    private void constraint(Constraint constraint) {
        box(constraint.id(), new Printer(AgentKnowledge.NONE).constraint(constraint).text()
                .replace(" \\\n\t", "\n"), PlanGraph.Kind.POINT);
        constraint.resources().stream().limit(1).forEach(first -> edge(first, constraint.id()));
        constraint.resources().stream().skip(1).forEach(other -> edge(constraint.id(), other));
    }

    private void box(ResourceId id, String label, PlanGraph.Kind kind) {
        boxes.putIfAbsent(id, new PlanGraph.Box(boxes.size(), label, kind));
    }

    /** A staged configuration may name a resource that is not defined yet. */
    private void edge(ResourceId from, ResourceId to) {
        if (boxes.containsKey(from) && boxes.containsKey(to)) {
            edges.add(new PlanGraph.Edge(boxes.get(from).id(), boxes.get(to).id()));
        }
    }
}
