package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.cib.Element;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.pacemaker.ToolOptions.Given;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.state.Command;

/** {@code crm_resource}: the location, parameters and bans of a resource. */
final class CrmResource {

    static final ToolOptions OPTIONS = ToolOptions.common().value("resource", "-r")
            .value("node", "-N", "--host", "-H")
            .flag("locate", "-W").flag("list", "-L").flag("list-raw", "-l").flag("list-operations", "-O")
            .flag("list-all-operations", "-o").value("get-parameter", "-g").value("set-parameter", "-p")
            .value("delete-parameter", "-d").value("parameter-value", "-v").flag("meta", "-m")
            .flag("utilization", "-z").flag("ban", "-B").flag("clear", "-U", "--un-move")
            .flag("cleanup", "-C")
            .flag("refresh", "-R").flag("fail", "-F").flag("quiet", "-Q").flag("force", "-f")
            .value("operation", "-n").value("interval", "-I").flag("promoted", "--master");

    private static final String BAN = "cli-ban-";

    private final Given given;
    private final Files files;

    private CrmResource(Given given, Files files) {
        this.given = given;
        this.files = files;
    }

    static ToolStep run(Given given, Files files) {
        return new CrmResource(given, files).step();
    }

    private ToolStep step() {
        var what = given.oneOf("list", "locate", "list-raw", "list-operations", "list-all-operations",
                "get-parameter", "set-parameter", "delete-parameter", "ban", "clear", "cleanup", "refresh",
                "fail");
        return switch (what) {
            case "locate" -> locate();
            case "list-raw" -> lines(report().cluster().primitives().stream().map(Report::name).distinct()
                    .toList());
            case "list-operations", "list-all-operations" -> lines(operations());
            case "get-parameter" -> value();
            case "set-parameter" -> set(given.needed(what), Optional.of(given.needed("parameter-value")));
            case "delete-parameter" -> set(given.needed(what), Optional.empty());
            case "ban" -> ban();
            case "clear" -> clear();
            case "cleanup" -> forget(Command.What.CLEANUP);
            case "refresh" -> forget(Command.What.REFRESH);
            case "fail" -> fail();
            default -> lines(MonitorText.resources(report()));
        };
    }

    private static ToolStep lines(List<String> lines) {
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(lines), "");
    }

    private Report report() {
        return Report.of(files.cibOrLive(), files.cluster().now());
    }

    private String resource() {
        return given.needed("resource");
    }

    // ----- queries

    /** The DRBD agent expects the old word "Master" after the node name. */
    private ToolStep locate() {
        var lines = new ArrayList<String>();
        for (var resource : report().named(resource())) {
            for (var place : Report.places(resource)) {
                lines.add(given.has("quiet")
                        ? place.node().name()
                        : "resource " + resource() + " is running on: " + place.node().name()
                                + (place.role() == Role.PROMOTED ? " Master" : ""));
            }
        }
        if (lines.isEmpty() && !given.has("quiet")) {
            lines.add("resource " + resource() + " is NOT running");
        }
        return lines(lines);
    }

    private List<String> operations() {
        var lines = new ArrayList<String>();
        for (var primitive : report().cluster().primitives()) {
            var isAsked = !given.has("resource") || Report.name(primitive).equals(resource());
            for (var recorded : isAsked
                    ? primitive.history()
                    : List.<org.quorate.policy.cluster.Recorded>of()) {
                if (given.text("node").filter(node -> !node.equals(recorded.node().name())).isEmpty()) {
                    recorded.entries().forEach(entry -> lines.add(Report.name(primitive) + "\t("
                            + Report.agent(primitive) + "):\t " + Report.role(primitive).word() + ": "
                            + Report.name(primitive) + "_" + entry.task() + "_" + entry.intervalMs()
                            + " (node="
                            + entry.node().name() + ", rc=" + entry.exit() + "): "
                            + (entry.isPending() ? "pending" : "complete")));
                }
            }
        }
        return lines;
    }

    private ToolStep value() {
        var name = given.needed("get-parameter");
        var root = files.cibOrLive().root();
        var resource = Tree.at(root, definition(root));
        return resource.children(sets()).stream().flatMap(set -> set.children("nvpair").stream())
                .filter(pair -> pair.attribute("name", "").equals(name)).findFirst()
                .map(pair -> ToolStep.Says.out(pair.attribute("value", "")))
                .orElseGet(() -> new ToolStep.Says(CrmExit.OK, "", "crm_resource: '" + name
                        + "' is not set for '" + resource() + "'\n"));
    }

    private String sets() {
        return given.has("utilization")
                ? "utilization"
                : given.has("meta") ? "meta_attributes" : "instance_attributes";
    }

    private List<Integer> definition(Element root) {
        var _ = report().named(resource());
        return Tree.find(root, element -> element.id().equals(resource())
                && List.of("primitive", "group", "clone", "master", "bundle").contains(element.name()))
                .orElseThrow(() -> new Refused(CrmExit.NO_SUCH,
                        "'" + resource() + "' is an instance and has no values of its own"));
    }

    // ----- changing

    /** Sets a value, or removes it. */
    private ToolStep set(String name, Optional<String> value) {
        var root = files.cibOrLive().root();
        var after = Tree.changed(root, definition(root), resource -> {
            var old = resource.children(sets()).stream().filter(set -> set.child("rule").isEmpty())
                    .findFirst();
            var id = resource.id() + "-" + sets();
            var set = old.orElseGet(() -> Element.of(sets(), "id", id));
            var pairs = new ArrayList<>(set.children().stream()
                    .filter(pair -> !pair.attribute("name", "").equals(name)).toList());
            value.ifPresent(text -> pairs
                    .add(Element.of("nvpair", "id", id + "-" + name, "name", name, "value", text)));
            var children = new ArrayList<>(resource.children());
            old.ifPresent(children::remove);
            if (!pairs.isEmpty()) {
                children.addFirst(set.withChildren(pairs));
            }
            return resource.withChildren(children);
        });
        return files.change(root, after);
    }

    /** Adds a location with an id that {@code --clear} recognizes. */
    private ToolStep ban() {
        var resource = report().named(resource()).getFirst();
        var node = given.text("node").map(files.cluster()::node).orElseGet(() -> whereItRuns(resource));
        var top = Report.name(resource.top());
        var constraint = Element.of("rsc_location", "id", BAN + top + "-on-" + node, "rsc", top, "node",
                node.value(), "score", "-INFINITY");
        return change(constraints -> {
            var kept = new ArrayList<>(constraints);
            kept.removeIf(known -> known.id().equals(constraint.id()));
            kept.add(constraint);
            return kept;
        });
    }

    private NodeName whereItRuns(ScheduledResource resource) {
        var places = Report.places(resource);
        if (places.size() != 1) {
            throw new Refused(CrmExit.USAGE,
                    "'" + resource() + "' runs on " + places.size() + " nodes; name one with --node");
        }
        return Report.nodeName(places.getFirst().node());
    }

    private ToolStep clear() {
        var top = Report.name(report().named(resource()).getFirst().top());
        var begin = BAN + top + "-on-" + given.text("node").orElse("");
        return change(constraints -> constraints.stream().filter(constraint -> given.has("node")
                ? !constraint.id().equals(begin)
                : !constraint.id().startsWith(begin)).toList());
    }

    private ToolStep change(java.util.function.UnaryOperator<List<Element>> change) {
        var root = files.cibOrLive().root();
        var section = Tree.find(root, element -> element.is("constraints")).orElseThrow(
                () -> new Refused(CrmExit.DATA, "there is no section constraints"));
        return files.change(root, Tree.changed(root, section,
                constraints -> constraints.withChildren(change.apply(constraints.children()))));
    }

    private ToolStep forget(Command.What what) {
        var resources = given.has("resource")
                ? report().named(resource()).stream().flatMap(resource -> resource.primitives().stream())
                        .map(primitive -> new ResourceId(Report.name(primitive))).distinct().toList()
                : List.<ResourceId>of();
        return NodeValues.forget(what, resources,
                given.text("node").map(files.cluster()::node).stream().toList(), files.cluster(),
                ToolStep.Says.NOTHING);
    }

    /** {@code --fail} restarts the resource. */
    private ToolStep fail() {
        var id = new ResourceId(Report.name(report().named(resource()).getFirst().top()));
        return new ToolStep.Submits(key -> new Command.RestartResource(key, id, files.cluster().now()),
                ToolStep.Says.NOTHING);
    }
}
