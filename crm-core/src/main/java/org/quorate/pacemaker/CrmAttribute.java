package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.edit.Difference;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/**
 * {@code crm_attribute}, and {@code crm_master}, its older form for promotion scores. They read and write
 * transient ({@code reboot}) and permanent ({@code forever}) node attributes, and cluster options.
 */
final class CrmAttribute {

    /** The prefix of a promotion score's attribute. The resource name follows. */
    static final String PROMOTION = "master-";

    static final OptionParser OPTIONS = CommonOptions.parser()
            .value("name", "-n", "--attr-name").value("node", "-N", "--uname", "-U")
            .value("lifetime", "-l").value("type", "-t").value("set-name", "-s")
            .value("id", "-i", "--attr-id")
            .value("update", "-v", "--attr-value").value("default", "-d")
            .flag("query", "-G", "--get-value").flag("delete", "-D", "--delete-attr")
            .flag("quiet", "-q", "-Q").flag("utilization", "-z")
            .value(OptionLists.OPTION).value("output-as").flag("all")
            .optionalValue("promotion", "-p");

    static final OptionParser MASTER_OPTIONS = CommonOptions.parser().value("node", "-N", "--uname", "-U")
            .value("lifetime", "-l").value("id", "-i", "--attr-id").value("resource", "-r")
            .value("update", "-v", "--attr-value").flag("query", "-G", "--get-value")
            .flag("delete", "-D", "--delete-attr").flag("quiet", "-q", "-Q");

    /** The CIB section of a value, as {@code --type} names it. */
    private enum Scope {

        STATUS("status"), NODES("nodes"), CRM_CONFIG("crm_config"), RSC_DEFAULTS("rsc_defaults"), OP_DEFAULTS(
                "op_defaults");

        private final String word;

        Scope(String word) {
            this.word = word;
        }

        /** {@code --type} and {@code --lifetime} take each other's words. */
        static Scope of(String given) {
            var word = Map.of("reboot", "status", "forever", "nodes").getOrDefault(given, given);
            for (var scope : values()) {
                if (scope.word.equals(word)) {
                    return scope;
                }
            }
            throw new Refused(CrmExit.USAGE, "there is no type or lifetime '" + word
                    + "'; there are reboot (status), forever (nodes) and crm_config");
        }
    }

    private final Given given;
    private final LocalCluster cluster;
    private final String name;
    private final Scope scope;

    private CrmAttribute(Given given, LocalCluster cluster, String name, Scope scope) {
        this.given = given;
        this.cluster = cluster;
        this.name = name;
        this.scope = scope;
    }

    static ToolStep attribute(Given given, Files files) {
        if (given.has(OptionLists.OPTION)) {
            return OptionLists.of("cluster", OptionCatalog.PROPERTIES, given, files.call());
        }
        OptionLists.refuseOtherXml(given);
        var name = given.has("promotion")
                ? PROMOTION + resource(given.text("promotion"), files.call())
                : given.needed("name");
        return new CrmAttribute(given, files.cluster(), name, scope(given)).step();
    }

    static ToolStep master(Given given, Files files) {
        var lifetime = given.text("lifetime").orElse("forever");
        return new CrmAttribute(given, files.cluster(),
                PROMOTION + resource(given.text("resource"), files.call()),
                Scope.of(lifetime)).step();
    }

    /** The instances of an anonymous clone share one score per node. Their agents get no instance number. */
    private static String resource(Optional<String> named, Invocation call) {
        return named.filter(text -> !text.isEmpty()).or(() -> call.variable("OCF_RESOURCE_INSTANCE"))
                .orElseThrow(() -> new Refused(CrmExit.USAGE,
                        "no resource is named, and OCF_RESOURCE_INSTANCE is not set"));
    }

    /** {@code --lifetime} overrides {@code --type}. Without either, a promotion score is transient. */
    private static Scope scope(Given given) {
        if (given.has("lifetime")) {
            return Scope.of(given.needed("lifetime"));
        }
        if (given.has("type")) {
            return Scope.of(given.needed("type"));
        }
        return given.has("promotion")
                ? Scope.STATUS
                : given.has("node") || given.has("utilization") ? Scope.NODES : Scope.CRM_CONFIG;
    }

    private ToolStep step() {
        var update = given.text("update");
        return switch (given.oneOf("query", "update", "delete")) {
            case "update" -> set(update.orElse(""));
            case "delete" -> delete();
            default -> query();
        };
    }

    private NodeName node() {
        return given.text("node").map(cluster::node).orElse(cluster.self());
    }

    // ----- queries

    private ToolStep query() {
        var value = value().or(this::written).or(() -> given.text("default"))
                .orElseThrow(() -> new Refused(CrmExit.NO_SUCH,
                        "'" + name + "' is not set" + (isOfNode() ? " on node " + node() : "")));
        return ToolStep.Says.out(given.has("quiet")
                ? value
                : "scope=" + scope.word + "  name=" + name + " value=" + value);
    }

    /**
     * The options that Pacemaker's DC writes. Tools wait for them, and choose their commands by the stack.
     */
    private Optional<String> written() {
        return Optional
                .ofNullable(
                        Map.of("dc-version", Tools.VERSION, "cluster-infrastructure", "corosync").get(name))
                .filter(_ -> scope == Scope.CRM_CONFIG && !cluster.dc().isEmpty());
    }

    private boolean isOfNode() {
        return scope == Scope.STATUS || scope == Scope.NODES;
    }

    private Optional<String> value() {
        return switch (scope) {
            case STATUS -> NodeValues.find(cluster, node(), name);
            case NODES -> cluster.state().configuration().node(node()).flatMap(this::value);
            case CRM_CONFIG -> value(cluster.state().configuration().properties());
            case RSC_DEFAULTS -> value(cluster.state().configuration().rscDefaults());
            case OP_DEFAULTS -> value(cluster.state().configuration().opDefaults());
        };
    }

    private Optional<String> value(NodeEntry node) {
        return value(given.has("utilization") ? node.utilization() : List.of(node.attributes()));
    }

    private Optional<String> value(List<NvSet> sets) {
        return sets.stream().filter(this::isNamedSet).flatMap(set -> Optional
                .ofNullable(set.values().get(name)).stream()).findFirst();
    }

    private boolean isNamedSet(NvSet set) {
        return given.text("set-name").filter(wanted -> !wanted.equals(set.id())
                && !(set.id().isEmpty() && wanted.equals(Section.PROPERTIES.usualId()))).isEmpty();
    }

    // ----- changing

    private ToolStep set(String value) {
        if (value().filter(value::equals).isPresent()) {
            return ToolStep.Says.NOTHING;
        }
        if (!isOfNode()) {
            var set = new NvSet(setId(), org.quorate.model.Score.ZERO, List.of(), values(value));
            return edits(new ConfigurationEdit.SetValues(section(), set));
        }
        if (scope == Scope.STATUS) {
            return new ToolStep.Attributes(node(), values(value), Duration.ZERO, ToolStep.Says.NOTHING);
        }
        return edits(given.has("utilization")
                ? new ConfigurationEdit.PutNode(new NodeEntry(node(), NvSet.of(Map.of()),
                        List.of(NvSet.of(values(value))), org.quorate.model.Extras.NONE))
                : new ConfigurationEdit.SetNodeAttribute(node(), name, value));
    }

    /** A named set is kept separate. The MySQL agent stores its replication data in one. */
    private String setId() {
        return given.text("set-name").filter(id -> !id.equals(section().usualId())).orElse("");
    }

    private Section section() {
        return switch (scope) {
            case RSC_DEFAULTS -> Section.RSC_DEFAULTS;
            case OP_DEFAULTS -> Section.OP_DEFAULTS;
            case CRM_CONFIG, NODES, STATUS -> Section.PROPERTIES;
        };
    }

    private SortedMap<String, String> values(String value) {
        return new TreeMap<>(Map.of(name, value));
    }

    /** Deleting an unset value succeeds. */
    private ToolStep delete() {
        if (value().isEmpty()) {
            return ToolStep.Says.NOTHING;
        }
        if (!isOfNode()) {
            return edits(new ConfigurationEdit.UnsetValues(section(), List.of(name)));
        }
        if (scope == Scope.STATUS) {
            return NodeValues.delete(cluster, node(), name);
        }
        if (!given.has("utilization")) {
            return edits(new ConfigurationEdit.UnsetNodeAttribute(node(), name));
        }
        var before = cluster.state().configuration();
        return new ToolStep.Edits(Difference.between(before, withoutCapacity(before)), ToolStep.Says.NOTHING);
    }

    private Configuration withoutCapacity(Configuration before) {
        return before.withNodes(before.nodes().stream().map(node -> node.name().equals(node())
                ? new NodeEntry(node.name(), node.attributes(),
                        node.utilization().stream().map(set -> set.without(name)).toList(), node.extras())
                : node).toList());
    }

    private static ToolStep edits(ConfigurationEdit edit) {
        return new ToolStep.Edits(List.of(edit), ToolStep.Says.NOTHING);
    }
}
