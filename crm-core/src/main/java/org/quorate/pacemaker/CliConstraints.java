package org.quorate.pacemaker;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.quorate.cib.Element;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.text.Durations;
import org.quorate.model.text.Instants;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.ScheduledResource;

/**
 * {@code crm_resource --ban}, {@code --move} and {@code --clear}: locations with ids that tools recognize.
 */
final class CliConstraints {

    private static final String BAN = "cli-ban-";
    private static final String PREFER = "cli-prefer-";

    private final Given given;
    private final Files files;
    private final Report report;

    CliConstraints(Given given, Files files) {
        this.given = given;
        this.files = files;
        report = files.report();
    }

    /** A primitive in a clone stands for the clone. */
    private ScheduledResource resource() {
        return report.named(given.needed("resource")).getFirst().top();
    }

    private Optional<String> node() {
        return given.text("node").map(name -> report.cluster().nodes().stream().map(Node::name)
                .filter(name::equalsIgnoreCase).findFirst()
                .orElseThrow(() -> new Refused(CrmExit.NO_SUCH, "Node '" + name + "' not found")));
    }

    ToolStep ban() {
        var node = node().orElseGet(this::whereItRuns);
        return put(location(banId(node), node, Score.MINUS_INFINITY), "");
    }

    private String banId(String node) {
        return BAN + resource().id() + "-on-" + node;
    }

    /** Without a node, a move is a ban from where the resource runs. */
    ToolStep move() {
        if (node().isEmpty()) {
            return ban();
        }
        var node = node().orElseThrow();
        if (places().equals(List.of(node))) {
            throw new Refused(CrmExit.EXISTS, "Error performing operation: Requested item already exists");
        }
        return put(location(PREFER + resource().id(), node, Score.INFINITY), banId(node));
    }

    private List<String> places() {
        return Report.places(resource()).stream()
                .filter(place -> !given.has("promoted") || place.role() == Role.PROMOTED)
                .map(place -> place.node().name()).toList();
    }

    /** Clients search the message for these words. */
    private String whereItRuns() {
        if (places().size() != 1) {
            throw new Refused(CrmExit.USAGE, "Resource '" + resource().id() + "' not moved: active in "
                    + places().size() + " locations; name one with --node");
        }
        return places().getFirst();
    }

    private Element location(String id, String node, Score score) {
        var location = Element.of("rsc_location", "id", id, "rsc", resource().id());
        if (given.has("promoted")) {
            location = location.with("role", "Promoted");
        }
        if (!given.has("lifetime")) {
            return location.with("node", node).with("score", score.toString());
        }
        var lifetime = given.needed("lifetime");
        var end = files.cluster().now().plus(Durations.parse(lifetime).orElseThrow(
                () -> new Refused(CrmExit.USAGE, "'" + lifetime + "' is not a lifetime such as PT5M")));
        return location.withChild(Element
                .of("rule", "id", id + "-rule", "score", score.toString(), "boolean-op", "and")
                .withChildren(List.of(
                        Element.of("expression", "id", id + "-expr", "attribute", "#uname", "operation", "eq",
                                "value",
                                node),
                        Element.of("date_expression", "id", id + "-lifetime", "operation", "lt", "end",
                                end.truncatedTo(ChronoUnit.SECONDS).toString()))));
    }

    private ToolStep put(Element constraint, String obsolete) {
        return change(constraints -> Stream.concat(
                constraints.stream()
                        .filter(known -> !List.of(constraint.id(), obsolete).contains(known.id())),
                Stream.of(constraint)).toList());
    }

    ToolStep clear() {
        Optional<String> id = given.has("expired") && !given.has("resource")
                ? Optional.empty()
                : Optional.of(resource().id());
        var node = node();
        return change(constraints -> constraints.stream()
                .filter(known -> !((known.id().startsWith(BAN) || known.id().startsWith(PREFER))
                        && id.map(known.attribute("rsc", "")::equals).orElse(true)
                        && node.map(name -> names(known, name)).orElse(true)
                        && (!given.has("expired") || hasExpired(known))))
                .toList());
    }

    private static boolean names(Element location, String node) {
        return location.tree()
                .anyMatch(one -> one.attribute("node", one.attribute("value", "")).equals(node));
    }

    private boolean hasExpired(Element location) {
        return location.tree().flatMap(one -> one.attribute("end").flatMap(Instants::parse).stream())
                .anyMatch(files.cluster().now()::isAfter);
    }

    private ToolStep change(UnaryOperator<List<Element>> change) {
        var root = report.cluster().cib().root();
        var section = Tree.find(root, element -> element.is("constraints"))
                .orElseThrow(() -> new Refused(CrmExit.DATA, "there is no section constraints"));
        return files.change(root, Tree.changed(root, section,
                constraints -> constraints.withChildren(change.apply(constraints.children()))));
    }
}
