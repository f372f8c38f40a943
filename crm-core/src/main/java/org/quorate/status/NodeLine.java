package org.quorate.status;

import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import org.quorate.model.text.EnumWords;
import org.quorate.state.NodeStatus;

/**
 * A node in the status.
 *
 * @param life empty if the node has never joined
 */
public record NodeLine(String name, NodeStatus.Kind kind, Optional<Life> life, boolean isStandby,
        boolean isInMaintenance, SortedMap<String, String> attributes, SortedMap<String, String> transients,
        Contact contact) {

    public static final String NEVER = "never";

    /** The node's newest incarnation. Its version is empty if that is not known. */
    public record Life(NodeStatus.Presence presence, Optional<Instant> since, long incarnation,
            Optional<NodeStatus.Isolation> isolation, String version) {}

    /** How the telling node knows of this one. It says HEARD only without quorum. */
    public enum Contact {
        SELF, AGREED, HEARD, SILENT
    }

    public boolean is(NodeStatus.Presence presence) {
        return life.isPresent() && life.get().presence() == presence;
    }

    /** Such as {@code member} or {@code lost}. */
    public String presence() {
        return life.isPresent() ? EnumWords.word(life.get().presence()) : NEVER;
    }

    public boolean isMember() {
        return is(NodeStatus.Presence.MEMBER) || is(NodeStatus.Presence.LEAVING);
    }

    public boolean isUp() {
        return isMember() && contact != Contact.SILENT;
    }

    public boolean isLastKnown() {
        return contact == Contact.HEARD || contact == Contact.SILENT;
    }

    public boolean isArbiter() {
        return kind == NodeStatus.Kind.ARBITER;
    }
}
