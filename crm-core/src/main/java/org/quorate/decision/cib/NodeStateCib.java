package org.quorate.decision.cib;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.quorate.cib.Element;
import org.quorate.decision.situation.Availability;
import org.quorate.decision.situation.FailureResponse;
import org.quorate.decision.situation.NodeView;
import org.quorate.decision.situation.Observed;
import org.quorate.decision.situation.ResourceView;
import org.quorate.decision.situation.Situation;
import org.quorate.model.Score;
import org.quorate.rules.ClusterOptions.StartFailure;

/** Writes one node's part of the status section: membership, fail counts and histories. */
final class NodeStateCib {

    private NodeStateCib() {}

    static Element element(Situation situation, NodeView node) {
        var isThere = node.isMember() && node.availability() != Availability.TO_BE_FENCED;
        var state = StatusCib.node(node.name().value(), node.name(),
                isThere ? StatusCib.Presence.ONLINE : StatusCib.Presence.OFFLINE);
        if (!isThere) {
            return state;
        }
        var attributes = new LinkedHashMap<String, String>();
        if (node.availability() == Availability.LEAVING) {
            attributes.put("shutdown", "1");
        }
        var histories = new ArrayList<Element>();
        for (var resource : situation.resources().values()) {
            resource.history().on(node.name()).ifPresent(observed -> {
                addCounts(situation, resource, observed, attributes);
                if (!observed.isUnknown()) {
                    histories.add(HistoryCib.element(situation, node, resource, observed));
                }
            });
        }
        return StatusCib.with(state, attributes, histories);
    }

    private static void addCounts(Situation situation, ResourceView resource, Observed observed,
            Map<String, String> attributes) {
        observed.failures().forEach((key, failure) -> {
            if (resource.onFail(key) != FailureResponse.IGNORE) {
                // Policy bans only the instance whose stop failed. The count keeps the others away too.
                var isFatal = key.startsWith("stop_")
                        ? situation.configuration().cloneOf(resource.id()).isPresent()
                        : key.startsWith("start_")
                                && situation.options().startFailure() == StartFailure.FATAL;
                attributes.put("fail-count-" + resource.id() + "#" + key,
                        (isFatal ? Score.INFINITY : new Score(failure.count())).toString());
            }
        });
    }
}
