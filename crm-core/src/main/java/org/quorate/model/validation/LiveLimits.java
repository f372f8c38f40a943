package org.quorate.model.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.Fall;
import org.quorate.model.Instances;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Problem;
import org.quorate.model.Resource;

/**
 * Finds features that the simulator supports but a running cluster does not. A commit refuses them, so that
 * nothing is accepted and then ignored. There is one problem for each object.
 */
public final class LiveLimits {

    private static final String ONLY = "; it can be simulated only, with: crm simulate";
    /** The sections in which an unknown element cannot be ignored. */
    private static final Set<String> EFFECTIVE = Set.of("crm_config", "nodes", "resources", "constraints",
            "fencing-topology", "rsc_defaults", "op_defaults");

    private final Configuration configuration;
    private final List<Problem> problems = new ArrayList<>();

    private LiveLimits(Configuration configuration) {
        this.configuration = configuration;
    }

    /** The reasons why a running cluster refuses the configuration; empty if it accepts it. */
    public static List<Problem> problems(Configuration configuration) {
        var limits = new LiveLimits(configuration);
        configuration.nodes().stream().filter(node -> !node.type().equals("member"))
                .forEach(node -> limits.refuse("node " + node.name(),
                        "a running cluster has no " + node.type() + " nodes"));
        configuration.resources().forEach(limits::resource);
        configuration.extras().elements().stream().filter(kept -> EFFECTIVE.contains(kept.name()))
                .flatMap(kept -> kept.children().stream()).forEach(limits::unread);
        return limits.problems;
    }

    /** Warns of sections that are stored but have no effect. */
    public static List<Problem> warnings(Configuration configuration) {
        return configuration.extras().elements().stream()
                .filter(kept -> !EFFECTIVE.contains(kept.name())
                        && !List.of("alerts", "acls").contains(kept.name()))
                .map(kept -> new Problem("xml " + kept.name(), "is stored but has no effect")).toList();
    }

    private void refuse(String path, String why) {
        problems.add(new Problem(path, why + ONLY));
    }

    private void unread(OpaqueElement element) {
        problems.add(new Problem("xml " + element.name(),
                "this " + element.name() + element.attribute("id").map(id -> " '" + id + "'").orElse("")
                        + " is not understood"));
    }

    private void resource(Resource resource) {
        var path = Validation.path(resource);
        configuration.primitive(resource.id()).stream().flatMap(one -> one.operations().stream())
                .forEach(operation -> Fall.problem(operation).ifPresent(why -> problems
                        .add(new Problem(path + " op " + operation.name() + " " + Fall.NAME, why))));
        switch (resource) {
            case Resource.Bundle _ -> refuse(path, "a running cluster does not support bundles yet");
            case Resource.Clone clone -> clone(path, clone);
            case Resource.Primitive _,Resource.Derived _ -> configuration.primitive(resource.id())
                    .filter(LiveLimits::makesNode)
                    .ifPresent(_ -> refuse(path, "a running cluster has no remote or guest nodes"));
            case Resource.Group _,Resource.Template _,Resource.Tag _ -> {
                // These are fully supported.
            }
        }
    }

    private void clone(String path, Resource.Clone clone) {
        if (!Instances.areUnique(clone)) {
            return;
        }
        int count = Instances.configured(clone);
        if (count < 1 || count > Instances.MOST) {
            problems.add(new Problem(path,
                    "a clone with globally-unique=true needs clone-max, from 1 to " + Instances.MOST));
        }
    }

    private static boolean makesNode(Resource.Primitive primitive) {
        return primitive.agent().equals(AgentName.ocf("pacemaker", "remote"))
                || primitive.meta().stream().anyMatch(set -> set.values().containsKey("remote-node"));
    }
}
