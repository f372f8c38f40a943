package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.AgentName;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.Command;
import org.quorate.state.ConfigurationChange.Origin;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.Progress.Ending;

/** {@code stonith_admin}: fences nodes and shows the fencing history. */
final class StonithAdmin {

    static final OptionParser OPTIONS = CommonOptions.parser().value("fence", "-F").value("reboot", "-B")
            .value("last", "-h").value("history", "-H").flag("list-registered", "-L").value("timeout", "-t")
            .value("delay", "-y").value("tolerance").value("tag", "-T").flag("quiet", "-q")
            .value("confirm", "-C")
            .flag("broadcast", "-b").flag("cleanup", "-c").flag("list-installed", "-I").flag("metadata", "-M")
            .value("agent", "-a").value("output-as");

    private static final Duration USUAL = Duration.ofMinutes(2);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Given given;
    private final LocalCluster cluster;

    private StonithAdmin(Given given, LocalCluster cluster) {
        this.given = given;
        this.cluster = cluster;
    }

    static ToolStep run(Given given, Files files) {
        if (!given.text("output-as").orElse("text").equals("text")) {
            throw new Refused(CrmExit.USAGE, "there is only text; the fencing history is in: "
                    + "crm_mon --output-as xml, and crm status --json");
        }
        var cluster = files.cluster();
        var command = new StonithAdmin(given, cluster);
        var what = given.oneOf("list-registered", "fence", "reboot", "last", "history", "confirm",
                "list-installed",
                "metadata");
        return switch (what) {
            case "fence", "reboot" -> command.fence(cluster.node(given.needed(what)));
            case "last", "history" -> command.history(given.needed(what));
            case "confirm" -> command.confirm(cluster.node(given.needed(what)), files.around().user());
            case "list-installed" -> ToolStep.Says.lines(files.around().agents().agents().stream()
                    .filter(agent -> agent.standard().equals("stonith")).map(AgentName::type).toList());
            case "metadata" -> MetadataXml.ofAgent(AgentName.parse("stonith:" + given.needed("agent"))
                    .orElseThrow(() -> new Refused(CrmExit.USAGE, "--agent is not a fence agent")),
                    files.around().agents());
            default -> command.devices();
        };
    }

    private ToolStep confirm(NodeName node, String user) {
        var known = Optional.ofNullable(cluster.state().nodes().get(node)).map(NodeStatus::incarnation);
        return new ToolStep.Submits(key -> new Command.ConfirmDead(key, node, known.orElse(Incarnation.NONE),
                new Origin(user, cluster.self().value(), "stonith_admin"), cluster.now()),
                ToolStep.Says.NOTHING);
    }

    /** The cluster option {@code fencing-action} decides between reboot and off. */
    private ToolStep fence(NodeName target) {
        var tolerance = duration("tolerance", Duration.ZERO);
        // A fencing that seems to lie in the future may be of any age: a clock has stepped, or is wrong.
        if (fencings(target).stream().anyMatch(done -> done.ending() == Ending.SUCCEEDED
                && !done.at().isAfter(cluster.now())
                && done.at().plus(tolerance).isAfter(cluster.now()))) {
            return ToolStep.Says.NOTHING;
        }
        if (!OptionCatalog.isOn(cluster.state().configuration(), "fencing-enabled")) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED, "fencing is off (fencing-enabled=false)");
        }
        return new ToolStep.Fences(target, duration("timeout", USUAL), ToolStep.Says.NOTHING);
    }

    private Duration duration(String option, Duration otherwise) {
        return given.text(option).map(text -> Durations.parse(text)
                .filter(time -> time.compareTo(LONGEST) <= 0).orElseThrow(() -> new Refused(CrmExit.USAGE,
                        "--" + option + " '" + text + "' is not a duration of up to 10 min, such as 5s")))
                .orElse(otherwise);
    }

    private List<Fencing> fencings(NodeName target) {
        return cluster.state().fencings().stream().filter(done -> done.target().equals(target)).toList();
    }

    /** The name {@code *} means all nodes. */
    private ToolStep history(String name) {
        if (given.has("cleanup")) {
            throw new Refused(CrmExit.NOT_IMPLEMENTED,
                    "the history keeps the last " + Fencing.HISTORY + " fencings, and is not cleaned up");
        }
        var all = name.equals("*") ? cluster.state().fencings() : fencings(cluster.node(name));
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(all.stream()
                .map(done -> done.target() + " was " + (done.ending() == Ending.SUCCEEDED ? "" : "not ")
                        + "fenced by " + done.how() + " at " + done.at())
                .toList()), "");
    }

    private ToolStep devices() {
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(cluster.state().configuration().primitives()
                .stream().filter(Primitive::isFenceDevice).map(device -> device.id().value()).toList()), "");
    }
}
