package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Upgrades a Pacemaker 1 CIB as Pacemaker 2 and 3 do. Some settings move or get new names ("Upgrading the
 * Configuration", Pacemaker Explained).
 */
public final class OldSchema {

    /** A setting of the whole cluster that became a default of resources or of operations. */
    private record Moved(String section, String name) {}

    private static final Map<String, Moved> MOVED = Map.of("default-resource-stickiness",
            new Moved("rsc_defaults", "resource-stickiness"), "is-managed-default",
            new Moved("rsc_defaults", "is-managed"), "default-action-timeout",
            new Moved("op_defaults", "timeout"));
    private static final Map<String, String> RENAMED = Map.of("transition-idle-timeout", "cluster-delay",
            "crmd-integration-timeout", "join-integration-timeout", "crmd-finalization-timeout",
            "join-finalization-timeout", "crmd-transition-delay", "transition-delay");
    /** At -INFINITY one failure bans the node, so it becomes {@code migration-threshold=1}. */
    private static final String FAILURE = "default-resource-failure-stickiness";
    private static final Set<String> WITHOUT_EFFECT = Set.of("default-migration-threshold", FAILURE);
    private static final Set<String> BEFORE_START = Set.of("start", "promote");

    private OldSchema() {}

    /** Returns a CIB with a current schema unchanged. */
    public static Cib upgraded(Cib cib) {
        var root = cib.root();
        var schema = root.attribute("validate-with", "");
        boolean isOld = schema.isEmpty()
                || schema.matches("(pacemaker-[12]\\..*|pacemaker-0.*|transitional.*)");
        return isOld
                ? new Cib(changed(root, "configuration", OldSchema::configuration)
                        .with("validate-with", "pacemaker-3.0"))
                : cib;
    }

    private static Element changed(Element owner, String name, UnaryOperator<Element> change) {
        return owner.withChildren(owner.children().stream()
                .map(child -> child.is(name) ? change.apply(child) : child).toList());
    }

    /** Upgrades the {@code <configuration>} element. */
    private static Element configuration(Element configuration) {
        var moved = new ArrayList<Element>();
        var changed = changed(configuration, "crm_config",
                section -> section.withChildren(section.children().stream()
                        .map(set -> set.withChildren(set.children().stream()
                                .filter(pair -> !isMoved(pair, moved)).map(OldSchema::renamed).toList()))
                        .toList()));
        for (var pair : moved) {
            var to = MOVED.getOrDefault(name(pair), new Moved("rsc_defaults", "migration-threshold"));
            changed = withDefault(changed, to,
                    name(pair).equals(FAILURE) ? "1" : pair.attribute("value", ""));
        }
        changed = changed(changed, "nodes", nodes -> nodes.withChildren(nodes.children().stream()
                .map(node -> node.attribute("type", "").equals("normal") ? node.with("type", "member") : node)
                .toList()));
        return changed(changed, "resources", OldSchema::resources);
    }

    private static String name(Element pair) {
        return pair.attribute("name", "").replace('_', '-');
    }

    private static boolean isMoved(Element pair, List<Element> moved) {
        boolean isFatal = name(pair).equals(FAILURE) && pair.attribute("value", "").equals("-INFINITY");
        if (MOVED.containsKey(name(pair)) || isFatal) {
            moved.add(pair);
        }
        return MOVED.containsKey(name(pair)) || WITHOUT_EFFECT.contains(name(pair));
    }

    private static Element renamed(Element pair) {
        var today = RENAMED.get(name(pair));
        return today == null ? pair : pair.with("name", today);
    }

    /** Adds a default, unless one of that name exists. */
    private static Element withDefault(Element configuration, Moved to, String value) {
        var section = configuration.child(to.section()).orElseGet(() -> Element.of(to.section()));
        boolean isThere = section.children().stream().flatMap(set -> set.children().stream())
                .anyMatch(pair -> name(pair).equals(to.name()));
        if (isThere) {
            return configuration;
        }
        var id = to.section() + "-upgraded-" + to.name();
        var added = section.withChild(Element.of("meta_attributes", "id", id).withChild(
                Element.of("nvpair", "id", id + "-value", "name", to.name(), "value", value)));
        return configuration.child(to.section()).isEmpty()
                ? configuration.withChild(added)
                : changed(configuration, to.section(), _ -> added);
    }

    /** Moves {@code requires} from the start or promote operation to the meta attributes of the resource. */
    private static Element resources(Element element) {
        if (!element.is("primitive") && !element.is("template")) {
            return element.withChildren(element.children().stream().map(OldSchema::resources).toList());
        }
        var needed = element.children("operations").stream().flatMap(all -> all.children("op").stream())
                .filter(operation -> BEFORE_START.contains(operation.attribute("name", "")))
                .flatMap(operation -> operation.attribute("requires").stream()).findFirst();
        boolean isThere = element.children("meta_attributes").stream().flatMap(set -> set.children().stream())
                .anyMatch(pair -> name(pair).equals("requires"));
        var plain = changed(element, "operations", all -> all.withChildren(
                all.children().stream().map(operation -> operation.without("requires")).toList()));
        if (needed.isEmpty() || isThere) {
            return needed.isEmpty() ? element : plain;
        }
        var id = element.id() + "-upgraded-requires";
        return plain.withChild(Element.of("meta_attributes", "id", id).withChild(
                Element.of("nvpair", "id", id + "-value", "name", "requires", "value", needed.get())));
    }
}
