package org.quorate.api.routes;

import java.util.ArrayList;
import java.util.List;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.NoQuorumView;
import org.quorate.api.http.Reply;
import org.quorate.api.status.ResourceStanding;
import org.quorate.codec.CodecException;
import org.quorate.codec.QueryReplies.Explained;
import org.quorate.codec.QueryReplies.ScorePart;
import org.quorate.codec.QueryReplies.ScoredNode;
import org.quorate.codec.QueryReplies.WantedPlace;
import org.quorate.history.ActionWords;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.status.ResourceLine;

/** Says why a resource runs where it runs, or why it does not run. */
record WhyCall(ClusterView control) {

    Reply answer(Call call) {
        var snapshot = ClusterSnapshot.of(control);
        var asked = call.query("resource")
                .orElseThrow(
                        () -> new CodecException("the query names no resource: ?resource=ID", "resource"));
        var id = snapshot.known(asked);
        var node = call.query("node").map(snapshot::knownNode);
        var judged = snapshot.decision().resources().getOrDefault(id, DecisionView.Judgement.NONE);
        var running = new ArrayList<ResourceLine.Place>();
        snapshot.primitives(id).forEach(primitive -> running.addAll(snapshot.running(primitive)));
        var scores = new ArrayList<ScoredNode>();
        judged.nodes().forEach((name, score) -> {
            if (node.isEmpty() || node.get().equals(name)) {
                scores.add(new ScoredNode(name.value(), score.total().toString(),
                        score.parts().stream().map(
                                part -> new ScorePart(part.score().toString(), control.words(part.reason())))
                                .toList()));
            }
        });
        return Reply.ok(new Explained(id.value(), snapshot.state().position().index(), running,
                judged.wanted().stream().map(place -> new WantedPlace(place.node(), place.role())).toList(),
                judged.why().stream().map(control::words).toList(),
                judged.blocked().stream().map(control::words).toList(), scores,
                says(snapshot, id, running, judged, node.stream().toList())));
    }

    private List<String> says(ClusterSnapshot snapshot, ResourceId id, List<ResourceLine.Place> running,
            DecisionView.Judgement judged, List<NodeName> nodes) {
        if (snapshot.alone().isPresent()) {
            return saysAlone(snapshot, id, snapshot.alone().get());
        }
        var says = new ArrayList<String>();
        var standing = new ResourceStanding(snapshot, id, control::words);
        says.add(standing.headline(running, judged));
        says.addAll(standing.warnings(nodes));
        says.addAll(standing.failures(nodes));
        says.addAll(control.explain(id, nodes));
        for (var action : snapshot.open()) {
            if (ActionWords.line(action.work()).contains(" " + id + " ")) {
                says.add("under way: " + ActionWords.line(action.work()) + ", "
                        + control.words(action.reason()));
            }
        }
        return says;
    }

    /**
     * The explanation without quorum. This node cannot decide then, and its last decision would be
     * misleading.
     */
    private static List<String> saysAlone(ClusterSnapshot snapshot, ResourceId id, NoQuorumView alone) {

        var says = new ArrayList<String>();
        says.add("this node has no quorum and decides nothing; ask a node that has it");
        for (var primitive : snapshot.primitives(id)) {
            var places = snapshot.running(primitive);
            if (alone.letGo().containsKey(primitive)) {
                says.add(primitive + " was released here: " + alone.letGo().get(primitive));
            } else if (places.isEmpty()) {
                says.add(primitive + " was last known to be stopped");
            }
            places.forEach(
                    place -> says.add(primitive + (!place.isLastKnown()
                            ? " runs here"
                            : " was last known to run on " + place.node())));
        }
        return says;
    }
}
