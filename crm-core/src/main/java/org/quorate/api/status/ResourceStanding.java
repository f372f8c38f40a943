package org.quorate.api.status;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.DecisionView;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.text.Printable;
import org.quorate.state.Failures;
import org.quorate.state.work.Reason;
import org.quorate.status.ResourceLine;

/** Summarises a resource: where it runs, whether it should, and what failed. */
public record ResourceStanding(ClusterSnapshot snapshot, ResourceId id, Function<Reason, String> words) {

    /**
     * A one-sentence summary. It never reports a resource as healthy if it has failed, or if it should run
     * and does not.
     */
    public String headline(List<ResourceLine.Place> running, DecisionView.Judgement judged) {
        var places = running.stream().map(ResourceLine.Place::node).distinct().toList();
        var wanted = judged.wanted().stream().map(place -> place.node().value()).distinct().toList();
        var is = places.isEmpty() ? id + " runs nowhere" : id + " runs on " + String.join(", ", places);
        if (!places.equals(wanted)) {
            return is + "; it should run "
                    + (wanted.isEmpty() ? "nowhere" : "on " + String.join(", ", wanted));
        }
        if (running.stream().anyMatch(place -> place.health() != ResourceLine.Health.SOUND)) {
            return is + ", and has failed there";
        }
        return is + (places.isEmpty() && !isToRest(judged) ? ", though it should run" : ", as it should")
                + (warnings(List.of()).isEmpty() ? "" : "; but note:");
    }

    private static boolean isToRest(DecisionView.Judgement judged) {
        return judged.why().stream().anyMatch(reason -> reason.kind() == Reason.Kind.TARGET_ROLE);
    }

    /**
     * The current failures, each with its exit code and exit reason. An empty {@code nodes} means all nodes.
     */
    public List<String> failures(Collection<NodeName> nodes) {
        var lines = new ArrayList<String>();
        for (var primitive : snapshot.primitives(id)) {
            snapshot.state().resource(primitive).nodes().forEach((node, known) -> {
                if (nodes.isEmpty() || nodes.contains(node)) {
                    known.failures().forEach((operation, failed) -> lines.add(
                            (primitive.equals(id) ? "" : primitive + ": ")
                                    + words.apply(reason(node, operation, failed))));
                }
            });
        }
        return lines;
    }

    /** The warnings of running instances. Equal warnings of several nodes appear once. */
    public List<String> warnings(Collection<NodeName> nodes) {
        var lines = new ArrayList<String>();
        for (var primitive : snapshot.primitives(id)) {
            var said = new LinkedHashMap<String, List<String>>();
            snapshot.warnings(primitive, snapshot.running(primitive)).stream()
                    .filter(warning -> nodes.isEmpty() || nodes.contains(warning.node()))
                    .forEach(warning -> said.computeIfAbsent(warning.why(), _ -> new ArrayList<>())
                            .add(warning.node().value()));
            said.forEach((why, where) -> lines.add((primitive.equals(id) ? "" : primitive + ": ") + "on "
                    + String.join(", ", where) + ": " + Printable.line(why)));
        }
        return lines;
    }

    private static Reason reason(NodeName node, String operation, Failures failed) {
        return Reason.of(Reason.Kind.FAILED, "node", node.value(), "operation", operation, "exit",
                Integer.toString(failed.last().exit()), "status", failed.last().status().name(), "why",
                failed.last().exitReason());
    }
}
