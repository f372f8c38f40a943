package org.quorate.pacemaker;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.model.options.Option;
import org.quorate.model.options.OptionCatalog;
import org.quorate.policy.play.AssumedDigests;
import org.quorate.policy.play.Player.Failure;
import org.quorate.policy.play.Simulation;

/** A CIB that a Quorate cluster has written, for simulation by Pacemaker's rules. */
public final class SavedStatus {

    private static final String STICKINESS = "resource-stickiness";

    private SavedStatus() {}

    /** Simulates any CIB. One of Quorate's gets the defaults that differ from Pacemaker's. */
    public static Simulation simulate(Cib cib, Instant now, List<Failure> failures) {
        if (!cib.isOfQuorate()) {
            return Simulation.of(cib, now, failures);
        }
        var made = Simulation.of(AssumedDigests.assume(with(cib, inForce(cib)), now), now, failures);
        return new Simulation(made.plan(), made.decided(), made.before(), made.after(),
                with(made.cib(), cib.configuration()), made.absent());
    }

    private static Cib with(Cib cib, Element configuration) {
        return new Cib(cib.root().withChildren(List.of(configuration, cib.status())));
    }

    /** Without a fence device, lost nodes isolate themselves. */
    private static Element inForce(Cib cib) {
        var whole = cib.configuration();
        if (cib.section("rsc_defaults").tree()
                .noneMatch(pair -> pair.attribute("name", "").equals(STICKINESS))) {
            whole = withSet(whole, "rsc_defaults", set("meta_attributes", STICKINESS,
                    OptionCatalog.META.find(STICKINESS).map(Option::defaultValue).orElseThrow()));
        }
        boolean hasDevice = cib.section("resources").tree()
                .anyMatch(resource -> resource.attribute("class", "").equals("stonith"));
        return hasDevice
                ? whole
                : withSet(whole, "crm_config",
                        set("cluster_property_set", "fencing-enabled", "false").with("score", "INFINITY"));
    }

    private static Element set(String kind, String name, String value) {
        return Element.of(kind, "id", "in-force-" + name)
                .withChild(Element.of("nvpair", "name", name, "value", value));
    }

    private static Element withSet(Element configuration, String section, Element set) {
        var whole = configuration.child(section).isPresent()
                ? configuration
                : configuration.withChild(Element.of(section));
        return whole.withChildren(
                whole.children().stream().map(child -> child.is(section) ? child.withChild(set) : child)
                        .toList());
    }

    /** Gives a configuration the nodes of a status, with their ids. Quorate's nodes need no entry in it. */
    public static Element withMembers(Element configuration, Cib status) {
        if (!status.isOfQuorate()) {
            return configuration;
        }
        var nodes = new LinkedHashMap<String, Element>();
        configuration.child("nodes").ifPresent(
                section -> section.children().forEach(node -> nodes.put(node.attribute("uname", ""), node)));
        for (var state : status.nodeStates()) {
            var name = state.attribute("uname", "");
            nodes.put(name,
                    nodes.getOrDefault(name, Element.of("node", "uname", name)).with("id", state.id()));
        }
        return configuration.withChildren(configuration.children().stream()
                .map(child -> child.is("nodes") ? child.withChildren(List.copyOf(nodes.values())) : child)
                .toList());
    }
}
