package org.quorate.crmsh.simulate;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.Element;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.policy.Policy;
import org.quorate.policy.cluster.Primitive;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.KillableAgents;

/**
 * Finds resources that a live cluster would not recover from a lost node without a fence device. That node
 * may still run them, and nothing is certain to stop them there (docs/fencing.md).
 *
 * @param cib the CIB with those resources banned from every node
 * @param warnings a line for each such resource
 */
public record RecoveriesNeedingFencing(Cib cib, List<String> warnings) {

    public RecoveriesNeedingFencing {
        warnings = List.copyOf(warnings);
    }

    static boolean hasFenceDevice(Configuration configuration) {
        return configuration.primitives().stream().anyMatch(Resource.Primitive::isFenceDevice);
    }

    /** Examines the nodes that are lost in that CIB, whether really or by simulation. */
    public static RecoveriesNeedingFencing of(Cib cib, Instant now) {
        var configuration = ConfigurationReader.configuration(cib.configuration());
        var lost = cib.nodeStates().stream()
                .filter(state -> state.attribute("in_ccm", "").equals("false")
                        && state.attribute("expected", "").equals("member"))
                .map(state -> state.attribute("uname", "")).collect(Collectors.toSet());
        if (lost.isEmpty() || hasFenceDevice(configuration)) {
            return new RecoveriesNeedingFencing(cib, List.of());
        }
        var bans = new ArrayList<Element>();
        var warnings = new ArrayList<String>();
        var attributes = new EffectiveAttributes(configuration, now);
        for (var primitive : Policy.read(withAllNodesOnline(cib), now).primitives()) {
            var definition = configuration
                    .primitive(new ResourceId(primitive.id().replaceFirst(":\\d+$", "")))
                    .filter(one -> configuration.cloneOf(one.id()).isEmpty())
                    .filter(one -> !KillableAgents.isKillable(one, attributes.options(one)));
            var node = definition.stream().flatMap(_ -> places(primitive, lost).stream()).findFirst();
            if (node.isPresent()) {
                warnings.add(
                        primitive.id() + " is not recovered: " + node.get() + " may still run it, and only a"
                                + " fence device, or crm node confirm-dead " + node.get()
                                + ", proves that it does not");
                cib.nodeStates()
                        .forEach(state -> bans.add(ban(primitive.id(), state.attribute("uname", ""))));
            }
        }
        return new RecoveriesNeedingFencing(bans.isEmpty() ? cib : with(cib, bans), warnings);
    }

    /** Treat every node as online, because the policy ignores what an absent node ran. */
    private static Cib withAllNodesOnline(Cib cib) {
        var states = cib.status().children().stream()
                .map(state -> state.is("node_state")
                        ? state.with("in_ccm", "true").with("crmd", "online").with("join", "member")
                        : state)
                .toList();
        return new Cib(cib.root().withChildren(cib.root().children().stream()
                .map(child -> child.is("status") ? child.withChildren(states) : child).toList()));
    }

    private static List<String> places(Primitive primitive, Set<String> lost) {
        return primitive.active().stream().map(node -> node.name()).filter(lost::contains).toList();
    }

    private static Element ban(String resource, String node) {
        return Element.of("rsc_location", "id", "no-proof-" + resource + "-" + node, "rsc", resource, "node",
                node,
                "score", "-INFINITY");
    }

    private static Cib with(Cib cib, List<Element> bans) {
        var sections = cib.configuration().children().stream().map(section -> {
            var changed = section;
            for (var ban : section.is("constraints") ? bans : List.<Element>of()) {
                changed = changed.withChild(ban);
            }
            return changed;
        }).toList();
        return new Cib(cib.root().withChildren(cib.root().children().stream()
                .map(child -> child.is("configuration") ? child.withChildren(sections) : child).toList()));
    }
}
