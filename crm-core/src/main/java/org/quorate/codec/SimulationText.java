package org.quorate.codec;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import org.quorate.decision.Sentences;
import org.quorate.model.text.Table;
import org.quorate.policy.Plan.Change;
import org.quorate.policy.Plan.Place;
import org.quorate.policy.cluster.Weight;
import org.quorate.policy.play.ClusterSummary;
import org.quorate.policy.play.Simulation;
import org.quorate.state.work.Reason;

/** Formats a simulation for operators: the changes, and the resulting cluster state. */
public final class SimulationText {

    private static final int VERB = 10;
    private static final int NAME = 20;
    private static final int SCORE = 9;
    private static final Table NAMED = Table.of(" ", NAME);

    private final Simulation simulation;
    private final List<String> lines = new ArrayList<>();
    private final SortedMap<String, List<Reason>> absent;

    private SimulationText(Simulation simulation) {
        this.simulation = simulation;
        absent = simulation.absent();
    }

    /** Lists the changes with their reasons, then the resulting state of nodes and resources. */
    public static List<String> render(Simulation simulation) {
        var text = new SimulationText(simulation);
        text.addChanges();
        text.addNodes();
        text.addResources();
        return text.lines;
    }

    private void addChanges() {
        var changes = simulation.plan().changes();
        if (changes.isEmpty()) {
            var isLost = !simulation.after().resources().keySet()
                    .containsAll(simulation.before().resources().keySet());
            lines.add(simulation.plan().steps().stream().allMatch(step -> step.what().isPseudo())
                    ? isLost
                            ? "No action can recover the resources that have stopped."
                            : "Nothing is "
                                    + "to be done."
                    : "Nothing starts, stops or moves; the cluster only probes or monitors.");
        } else {
            lines.add("Transition:");
        }
        changes.forEach(change -> lines.add("  " + change(change)));
        lines.add("");
    }

    private String change(Change change) {
        var what = change.verb().equals("Fence")
                ? Table.of(" ", VERB).row(change.verb(),
                        change.from().node() + " (" + change.to().role() + ")")
                : Table.of(" ", VERB, NAME).row(change.verb(), change.resource(), places(change));
        var reason = reasons(change).map(text -> ": " + text).orElse("");
        return what.stripTrailing() + (change.isBlocked() ? " -- cannot be done" : "") + reason;
    }

    /** The reason for a final stop is the reason why the resource can run nowhere. */
    private Optional<String> reasons(Change change) {
        var isGone = change.verb().equals("Stop")
                && !simulation.after().resources().containsKey(change.resource());
        var why = isGone ? absence(change.resource()) : "";
        var isTelling = change.reason().map(Reason::kind)
                .filter(kind -> kind != Reason.Kind.NO_NODE && kind != Reason.Kind.ORDER).isPresent();
        return why.isEmpty() || isTelling ? change.reason().map(Sentences::text) : Optional.of(why);
    }

    private String absence(String resource) {
        return absent.getOrDefault(resource, List.of()).stream().map(Sentences::text).distinct()
                .collect(Collectors.joining("; "));
    }

    private static String places(Change change) {
        var from = place(change.from());
        var to = place(change.to());
        if (from.isEmpty() || to.isEmpty()) {
            return from.isEmpty() ? "on " + to : "on " + from;
        }
        if (change.from().node().equals(change.to().node()) && from.equals(to)) {
            return "on " + from;
        }
        return "from " + from + " to " + to;
    }

    private static String place(Place place) {
        return place.role().isEmpty() ? place.node() : (place.node() + " " + place.role()).strip();
    }

    private void addNodes() {
        lines.add("Nodes after it:");
        simulation.after().nodes()
                .forEach((node, state) -> lines.add("  " + NAMED.row(node, word(state))));
        lines.add("");
    }

    private static String word(ClusterSummary.NodeState state) {
        return switch (state) {
            case UNCLEAN_ONLINE -> "online, must be fenced";
            case UNCLEAN_OFFLINE -> "lost, must be fenced";
            case PENDING, ONLINE, OFFLINE, STANDBY, MAINTENANCE -> state.name().toLowerCase(Locale.ROOT);
        };
    }

    private void addResources() {
        lines.add("Resources after it:");
        var running = simulation.after().resources();
        for (var name : ClusterSummary.names(simulation.decided())) {
            var places = running.get(name);
            lines.add("  " + NAMED.row(name, places == null
                    ? "stopped"
                    : places.entrySet().stream()
                            .map(place -> place.getValue().word() + " on " + place.getKey())
                            .collect(Collectors.joining(", ")))
                    + (simulation.after().failed().contains(name) ? " -- failed" : "")
                    + (absence(name).isEmpty() ? "" : ": " + absence(name)));
        }
    }

    /** The capacity that each node has left after the resources are assigned. */
    public static List<String> capacities(Simulation simulation) {
        return simulation.decided().nodes().stream()
                .map(node -> NAMED.row(node.name(),
                        node.capacity().entrySet().stream().map(left -> left.getKey() + "=" + left.getValue())
                                .collect(Collectors.joining(" "))))
                .toList();
    }

    /** Each resource's score on each node, with its parts. */
    public static List<String> scores(Simulation simulation) {
        var lines = new ArrayList<String>();
        for (var primitive : simulation.decided().primitives()) {
            for (var weight : primitive.allowed().values()) {
                var parts = weight.parts().stream().map(SimulationText::part)
                        .collect(Collectors.joining(", "));
                lines.add(Table.of(" ", NAME, NAME, SCORE)
                        .row(primitive.id(), weight.node().name(), weight.score().toString(), parts)
                        .stripTrailing());
            }
        }
        return lines;
    }

    private static String part(Weight.Part part) {
        var kind = part.reason().kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        var constraint = part.reason().facts().get("constraint");
        return kind + (constraint == null ? "" : " " + constraint) + " " + part.score();
    }
}
