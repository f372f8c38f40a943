package org.quorate.pacemaker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.policy.cluster.ScheduledResource;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.apply.MonitorFailure;

/** {@code crm_resource}: the location, parameters and bans of a resource. */
final class CrmResource {

    static final OptionParser OPTIONS = CommonOptions.parser().value("resource", "-r")
            .value("node", "-N", "--host", "-H")
            .flag("locate", "-W").flag("list", "-L").flag("list-raw", "-l").flag("list-operations", "-O")
            .flag("list-all-operations", "-o").value("get-parameter", "-g").value("set-parameter", "-p")
            .value("delete-parameter", "-d").value("parameter-value", "-v").flag("meta", "-m")
            .flag("utilization", "-z").flag("ban", "-B").flag("clear", "-U", "--un-move")
            .flag("cleanup", "-C")
            .flag("refresh", "-R").flag("fail", "-F").flag("quiet", "-Q").flag("force", "-f")
            .value("operation", "-n").value("interval", "-I").flag("promoted", "--master")
            .flag("move", "-M").value("lifetime", "-u").flag("expired", "-e").flag("restart").flag("wait")
            .value("timeout", "-T").flag("query-xml", "-q", "--query-xml-raw", "-w").flag("list-standards")
            .flag("list-ocf-providers").value("list-agents").value("list-ocf-alternatives")
            .value("show-metadata").flag("why", "-Y").flag("constraints", "-a", "--stack", "-A")
            .value("resource-type", "-t").value("set-name", "-s").value("nvpair", "-i").flag("force-check")
            .flag("force-start").flag("force-stop").flag("force-promote").flag("force-demote")
            .value(OptionLists.OPTION).value("output-as").flag("all");

    /** Pacemaker's default for {@code --wait}. */
    private static final Duration LONGEST_WAIT = Duration.ofHours(1);
    private static final List<String> COMMANDS = Stream.concat(Stream.of("list", "locate", "list-raw",
            "list-operations", "list-all-operations", "query-xml", "get-parameter", "set-parameter",
            "delete-parameter", "ban", "move", "clear", "cleanup", "refresh", "fail", "restart", "wait",
            "why", "constraints", "force-check",
            "force-start", "force-stop", "force-promote", "force-demote"), AgentQueries.OPTIONS.stream())
            .toList();

    private final Given given;
    private final Files files;

    private CrmResource(Given given, Files files) {
        this.given = given;
        this.files = files;
    }

    static ToolStep run(Given given, Files files) {
        if (given.has(OptionLists.OPTION)) {
            return OptionLists.of("primitive", OptionCatalog.META, given, files.call());
        }
        OptionLists.refuseOtherXml(given);
        return new CrmResource(given, files).step();
    }

    private ToolStep step() {
        var what = given.oneOf(COMMANDS.toArray(String[]::new));
        if (AgentQueries.OPTIONS.contains(what)) {
            return AgentQueries.run(what, given, files.around().agents());
        }
        if (what.startsWith("force-")) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED, "an agent is run by hand with: crm maintenance action "
                    + resource() + " " + what.substring("force-".length()).replace("check", "monitor"));
        }
        return switch (what) {
            case "locate" -> locate();
            case "list-raw" -> lines(report().cluster().primitives().stream().map(Report::name).distinct()
                    .toList());
            case "list-operations", "list-all-operations" -> lines(operations());
            case "get-parameter" -> value();
            case "set-parameter" -> set(given.needed(what), Optional.of(given.needed("parameter-value")));
            case "delete-parameter" -> set(given.needed(what), Optional.empty());
            case "query-xml" -> definitionText();
            case "ban" -> new CliConstraints(given, files).ban();
            case "move" -> new CliConstraints(given, files).move();
            case "clear" -> new CliConstraints(given, files).clear();
            case "wait" -> new ToolStep.Settles(Optional.empty(), timeout(), ToolStep.Says.NOTHING);
            case "restart" -> restart();
            case "cleanup" -> forget(Command.What.CLEANUP);
            case "refresh" -> forget(Command.What.REFRESH);
            case "fail" -> fail();
            case "why", "constraints" -> throw new Refused(CrmExit.NOT_IMPLEMENTED,
                    "that is shown by: crm resource " + what + " "
                            + given.text("resource").orElse("RESOURCE"));
            default -> lines(new ResourceLines(report(), MonitorView.RESOURCES).section());
        };
    }

    private static ToolStep lines(List<String> lines) {
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(lines), "");
    }

    private Report report() {
        return files.report();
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
        var display = MonitorView.of(given, files.zone(), false);
        return PastOperations.of(report(), display).stream()
                .flatMap(past -> (given.has("list-operations") ? past.sinceStart() : past.entries()).stream()
                        .map(entry -> new OperationLines(display).listed(past, entry)))
                .toList();
    }

    /** A value may come from a group, a clone, a template or the defaults. */
    private ToolStep value() {
        var name = given.needed("get-parameter");
        var report = report();
        var resource = report.named(resource()).getFirst();
        var found = given.has("meta")
                ? resource.meta(OptionCatalog.META.canonical(name)).or(() -> resource.meta(name))
                : inherited(resource, name);
        return found.map(ToolStep.Says::out).orElseGet(() -> new ToolStep.Says(CrmExit.OK, "",
                "crm_resource: '" + name + "' is not set for '" + resource() + "'\n"));
    }

    private Optional<String> inherited(ScheduledResource resource, String name) {
        return resource.xml().children(sets()).stream().flatMap(set -> set.children("nvpair").stream())
                .filter(pair -> pair.attribute("name", "").equals(name)).findFirst()
                .map(pair -> pair.attribute("value", ""))
                .or(() -> resource.parent().flatMap(parent -> inherited(parent, name)));
    }

    private ToolStep definitionText() {
        var root = files.cibOrLive().root();
        var state = report().named(resource()).getFirst().primitives().stream().limit(1)
                .map(primitive -> ResourceLines.line(primitive, true)).toList();
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(state) + "Resource XML:\n"
                + ElementText.indented(Tree.at(root, definition(root))), "");
    }

    private Duration timeout() {
        return given.text("timeout")
                .map(text -> Durations.parse(text).filter(time -> time.compareTo(LONGEST_WAIT) <= 0)
                        .orElseThrow(() -> new Refused(CrmExit.USAGE,
                                "--timeout '" + text + "' is not a duration of "
                                        + "up to 1 h")))
                .orElse(LONGEST_WAIT);
    }

    private ToolStep restart() {
        var named = report().named(resource());
        if (named.stream().noneMatch(Report::isActive)) {
            throw new Refused(CrmExit.NO_SUCH, resource() + " is not running anywhere and so cannot be "
                    + "restarted");
        }
        var id = new ResourceId(Report.name(named.getFirst()));
        return new ToolStep.Settles(
                Optional.of(key -> new Command.RestartResource(key, id, files.cluster().now())),
                timeout(), ToolStep.Says.NOTHING);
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

    private ToolStep forget(Command.What what) {
        var resources = given.has("resource")
                ? report().named(resource()).stream().flatMap(resource -> resource.primitives().stream())
                        .map(primitive -> new ResourceId(Report.name(primitive))).distinct().toList()
                : List.<ResourceId>of();
        return NodeValues.forget(what, resources,
                given.text("node").map(files.cluster()::node).stream().toList(), files.cluster(),
                ToolStep.Says.NOTHING);
    }

    /** {@code --fail} restarts the resource. Of a clone it fails only the instance on one node. */
    private ToolStep fail() {
        var cluster = files.cluster();
        var named = report().named(resource()).getFirst();
        var id = new ResourceId(Report.name(named.primitives().getFirst()));
        if (cluster.state().configuration().cloneOf(id).isEmpty()) {
            return new ToolStep.Submits(
                    key -> new Command.RestartResource(key, new ResourceId(Report.name(named.top())),
                            cluster.now()),
                    ToolStep.Says.NOTHING);
        }
        var node = given.text("node").map(cluster::node).orElse(cluster.self());
        if (!(cluster.state().resource(id).on(node).activity() instanceof Activity.Active)) {
            return ToolStep.Says.NOTHING;
        }
        var failure = MonitorFailure.of(cluster.state(), id, node,
                "failed with crm_resource --fail", cluster.now())
                .orElseThrow(() -> new Refused(CrmExit.ERROR, id + " has no monitor on " + node
                        + " that could fail; add one, or restart the whole clone with --restart"));
        return new ToolStep.Submits(_ -> failure, ToolStep.Says.NOTHING);
    }
}
