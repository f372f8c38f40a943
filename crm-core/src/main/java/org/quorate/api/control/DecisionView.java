package org.quorate.api.control;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.state.work.Reason;

/**
 * The decision for one state.
 *
 * @param basedOn the index of that state
 * @param actionsToCome how many actions the next transition would hold that the adopted one does not; 0 if no
 *     further action is needed
 * @param resources the decision for each primitive and group of the configuration
 * @param notes remarks about the whole cluster
 * @param monitors the recurring monitors that have yet to give their first result, each with the longest
 *     time that it needs to notice a failure
 */
public record DecisionView(long basedOn, int actionsToCome, SortedMap<ResourceId, Judgement> resources,
        List<Reason> notes, Map<Monitor, Duration> monitors) {

    public DecisionView {
        resources = Collections.unmodifiableSortedMap(new TreeMap<>(resources));
        notes = List.copyOf(notes);
        monitors = Map.copyOf(monitors);
    }

    /** A decision that wants no action. */
    public static DecisionView idle(long basedOn, SortedMap<ResourceId, Judgement> resources) {
        return new DecisionView(basedOn, 0, resources, List.of(), Map.of());
    }

    /** Any recurring monitor of a resource on a node. */
    public record Monitor(ResourceId resource, NodeName node) {}

    /** Whether a failure with {@code on-fail=standby} keeps resources off the node. */
    public boolean isStandbyByFailure(NodeName node) {
        return notes.stream().anyMatch(note -> note.kind() == Reason.Kind.NODE_STANDBY
                && node.value().equals(note.facts().get("node")));
    }

    /**
     * The decision for one resource.
     *
     * @param wanted where it should be; empty when it should run nowhere
     * @param why the reasons for that placement, or for none; never empty
     * @param nodes the score of each node that can run resources
     * @param blocked the obstacles to that placement, if any
     */
    public record Judgement(List<Place> wanted, List<Reason> why, SortedMap<NodeName, NodeScore> nodes,
            List<Reason> blocked) {

        public static final Judgement NONE = new Judgement(List.of(), List.of(), new TreeMap<>(), List.of());

        public Judgement {
            wanted = List.copyOf(wanted);
            why = List.copyOf(why);
            nodes = Collections.unmodifiableSortedMap(new TreeMap<>(nodes));
            blocked = List.copyOf(blocked);
        }
    }

    /** A role on a node. */
    public record Place(NodeName node, Role role) {}

    /** A total score and its parts. */
    public record NodeScore(Score total, List<Part> parts) {

        public NodeScore {
            parts = List.copyOf(parts);
        }
    }

    /** The score that one reason contributes. */
    public record Part(Score score, Reason reason) {}
}
