package org.quorate.pacemaker;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Durations;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.Attributes;
import org.quorate.state.Command;

/** {@code attrd_updater}: transient attributes, which may be dampened or private. */
final class AttrdUpdater {

    static final OptionParser OPTIONS = CommonOptions.parser().value("name", "-n")
            .value("update", "-U", "-v").value("update-both", "-B").flag("update-delay", "-Y")
            .flag("query", "-Q").flag("delete", "-D").flag("refresh", "-R").value("delay", "-d")
            .value("node", "-N").flag("all", "-A").flag("private", "-p").value("lifetime", "-l")
            .value("set", "-s").value("section", "-S").flag("quiet", "-q");

    private final Given given;
    private final LocalCluster cluster;

    private AttrdUpdater(Given given, LocalCluster cluster) {
        this.given = given;
        this.cluster = cluster;
    }

    static ToolStep run(Given given, LocalCluster cluster) {
        return new AttrdUpdater(given, cluster).step();
    }

    private ToolStep step() {
        var what = given.oneOf("update", "update-both", "update-delay", "query", "delete", "refresh");
        return switch (what) {
            case "query" -> query();
            case "refresh" -> ToolStep.Says.NOTHING;
            case "delete" -> known().isEmpty()
                    ? ToolStep.Says.NOTHING
                    : NodeValues.delete(cluster, node(), name());
            case "update-delay" -> set(known().orElseThrow(this::isNotSet), delay());
            default -> set(given.needed(what), given.has("delay") ? delay() : knownDelay());
        };
    }

    private String name() {
        return given.needed("name");
    }

    private NodeName node() {
        return given.text("node").map(cluster::node).orElse(cluster.self());
    }

    private Optional<String> known() {
        return NodeValues.find(cluster, node(), name());
    }

    private Refused isNotSet() {
        return new Refused(CrmExit.NO_SUCH, "'" + name() + "' is not set on node " + node());
    }

    private ToolStep query() {
        var nodes = given.has("all") ? cluster.nodes() : List.of(node());
        var lines = new StringBuilder();
        for (var node : nodes) {
            NodeValues.find(cluster, node, name()).ifPresent(value -> lines.append("name=\"").append(name())
                    .append("\" host=\"").append(node).append("\" value=\"").append(value).append("\"\n"));
        }
        if (lines.isEmpty()) {
            throw isNotSet();
        }
        return new ToolStep.Says(CrmExit.OK, lines.toString(), "");
    }

    private Duration knownDelay() {
        return Attributes.delay(NodeValues.stored(cluster, node()), name());
    }

    private Duration delay() {
        var text = given.needed("delay");
        return Durations.parse(text)
                .filter(delay -> delay.compareTo(Command.SetAttributes.LONGEST_DELAY) <= 0)
                .orElseThrow(() -> new Refused(CrmExit.USAGE, "the delay '" + text
                        + "' is not a duration of up to 1 hour, such as 5s"));
    }

    private ToolStep set(String value, Duration delay) {
        if (known().filter(value::equals).isPresent() && delay.equals(knownDelay())) {
            return ToolStep.Says.NOTHING;
        }
        var stored = NodeValues.stored(cluster, node());
        var isNew = Attributes.value(stored, name()).isEmpty();
        var name = isNew && given.has("private")
                ? Attributes.privately(name())
                : Attributes.nameIn(stored, name());
        return new ToolStep.Attributes(node(), new TreeMap<>(Map.of(name, value)), delay,
                ToolStep.Says.NOTHING);
    }
}
