package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import org.quorate.membership.NodeName;
import org.quorate.model.Durations;
import org.quorate.model.OptionCatalog;
import org.quorate.model.Resource.Primitive;
import org.quorate.pacemaker.ToolOptions.Given;
import org.quorate.state.Fencing;
import org.quorate.state.Progress.Ending;

/** {@code stonith_admin}: fences nodes and shows the fencing history. */
final class StonithAdmin {

    static final ToolOptions OPTIONS = ToolOptions.common().value("fence", "-F").value("reboot", "-B")
            .value("last", "-h").value("history", "-H").flag("list-registered", "-L").value("timeout", "-t")
            .value("delay", "-y").value("tolerance").value("tag", "-T").flag("quiet", "-q");

    private static final Duration USUAL = Duration.ofMinutes(2);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Given given;
    private final LocalCluster cluster;

    private StonithAdmin(Given given, LocalCluster cluster) {
        this.given = given;
        this.cluster = cluster;
    }

    static ToolStep run(Given given, LocalCluster cluster) {
        var command = new StonithAdmin(given, cluster);
        var what = given.oneOf("list-registered", "fence", "reboot", "last", "history");
        return switch (what) {
            case "fence", "reboot" -> command.fence(cluster.node(given.needed(what)));
            case "last", "history" -> command.history(cluster.node(given.needed(what)));
            default -> command.devices();
        };
    }

    /** The cluster option {@code fencing-action} decides between reboot and off. */
    private ToolStep fence(NodeName target) {
        var tolerance = duration("tolerance", Duration.ZERO);
        if (fencings(target).stream().anyMatch(done -> done.ending() == Ending.SUCCEEDED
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

    private ToolStep history(NodeName target) {
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(fencings(target).stream()
                .map(done -> target + " was " + (done.ending() == Ending.SUCCEEDED ? "" : "not ")
                        + "fenced by " + done.how() + " at " + done.at())
                .toList()), "");
    }

    private ToolStep devices() {
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(cluster.state().configuration().primitives()
                .stream().filter(Primitive::isFenceDevice).map(device -> device.id().value()).toList()), "");
    }
}
