package org.quorate.notice;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.NodeName;
import org.quorate.model.text.Durations;
import org.quorate.state.Attributes;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.Freezes;

/** What the status says of the members' notices. */
public final class NoticeNotes {

    /** The private attribute in which a node tells why it cannot act on notices. */
    public static final String FAULT = Attributes.privately("#notices-fault");

    private NoticeNotes() {}

    public static List<String> of(ClusterState state) {
        var notes = new ArrayList<String>();
        members(state).forEach((node, status) -> {
            var grace = Freezes.grace(state, node);
            if (grace.isPositive()) {
                notes.add((Drain.of(status) == Drain.NONE
                        ? "the cloud has announced a freeze of "
                        : "the cloud may freeze ") + node + ", which has a grace of "
                        + Durations.text(grace) + " until that is over");
            }
            words(Drain.of(status))
                    .ifPresent(how -> notes.add("the cloud has announced a reboot of " + node + how));
        });
        return notes;
    }

    private static Optional<String> words(Drain stage) {
        return switch (stage) {
            case NONE -> Optional.empty();
            case ANNOUNCED -> Optional
                    .of("; it is drained once the cluster is whole and at rest, if that stops no service");
            case BEGUN -> Optional.of(", which is in standby until that is over");
            case GIVEN_UP -> Optional.of("; its standby was ended, so it serves until then");
        };
    }

    /** The members that a freeze would take by surprise. */
    public static List<String> faults(ClusterState state) {
        return members(state).entrySet().stream()
                .filter(node -> node.getValue().attributes().containsKey(FAULT))
                .map(node -> node.getKey() + " gets no longer grace for a freeze: "
                        + node.getValue().attributes().get(FAULT))
                .toList();
    }

    private static SortedMap<NodeName, NodeStatus> members(ClusterState state) {
        var members = new TreeMap<>(state.nodes());
        members.values().removeIf(status -> !status.isMember());
        return members;
    }
}
