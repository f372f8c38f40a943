package org.quorate.membership.heartbeat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.quorate.membership.NodeName;

/**
 * Detects two nodes with the same name, as when a node's folder was copied and only its address changed.
 * Other nodes talk to the one at the configured address. The log knows only names, so it must be told to
 * ignore the other one. Only the heartbeat thread uses this, except for {@link #isClaimedTwice}.
 */
final class DuplicateNames {

    private final NodeName self;
    /** When each name was last used by a process other than the node at its configured address. */
    private final Map<NodeName, Long> heard = new ConcurrentHashMap<>();
    private final Set<NodeName> objectors = new TreeSet<>();
    private long firstObjectionAt;
    private String objection = "";
    private boolean isAccepted;
    private boolean isCopy;

    DuplicateNames(NodeName self) {
        this.self = self;
    }

    /** The objection to a machine that has another's name and address, while that one is heard too. */
    static String ofCopy(NodeName node) {
        return "two machines run as node " + node + ", as after a virtual machine was copied: the one that "
                + "has joined keeps its place, and the other is refused; turn that one off";
    }

    void heard(NodeName name, long now) {
        heard.put(name, now);
    }

    /** Whether a second process has used the node's name within that time. */
    boolean isClaimedTwice(NodeName name, Duration within, long now) {
        var last = heard.get(name);
        return last != null && now - last < within.toNanos();
    }

    /** Records that another node has accepted this one. */
    void accepted() {
        isAccepted = true;
    }

    /** A copy has the right address, so its peers have talked to it before they hear the original too. */
    boolean isAccepted() {
        return isAccepted && !isCopy;
    }

    /** Records that another node disputes this node's identity. Release a21e810 sends the same text. */
    void objected(NodeName by, String text, long now) {
        if (text.equals(ofCopy(self))) {
            isCopy = true;
        } else if (!text.startsWith("node " + self + " sends from ")) {
            return;
        }
        if (objectors.isEmpty()) {
            firstObjectionAt = now;
        }
        objectors.add(by);
        objection = text;
    }

    /**
     * Why the cluster rejects this node, if it does. Three conditions must hold: no node has ever accepted
     * this one, the first objection is older than {@code patience}, and this node forms a majority with the
     * objectors.
     */
    Optional<String> rejection(Predicate<Set<NodeName>> isMajority, Duration patience, long now) {
        return !isAccepted() && !objectors.isEmpty() && now - firstObjectionAt > patience.toNanos()
                && isMajority.test(objectors) ? Optional.of(objection) : Optional.empty();
    }
}
