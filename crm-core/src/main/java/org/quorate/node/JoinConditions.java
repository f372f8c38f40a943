package org.quorate.node;

import java.time.Duration;
import java.util.Set;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;

/**
 * Decides whether a node may ask to join. There are two conditions.
 *
 * <p>It must have caught up with the log. Otherwise it would ask for incarnation numbers that were used long
 * ago.
 *
 * <p>It must exchange heartbeats with a majority of voters. A node with the wrong cluster key or blocked
 * datagrams would otherwise join through the log, be declared lost, and join again for ever.
 */
public final class JoinConditions {

    /** Longer than the heartbeat period under any failure-detection. */
    private static final Duration HEARD_WITHIN = Duration.ofSeconds(30);

    /**
     * How long a join waits for the conditions. It is shorter than the pause before a retry with a new
     * number.
     */
    public static final Duration LIMIT = Duration.ofMillis(900);

    /** How much longer than its grace the others wait for a node that they hear again. */
    public static final Duration REJOINING = Duration.ofSeconds(5);

    private JoinConditions() {}

    /** Whether a node that is away sends heartbeats again. Its daemon may be starting, and about to join. */
    public static boolean isRejoining(NodeName node, MembershipView view, Duration detection) {
        return view.heard().getOrDefault(node, detection).compareTo(detection) < 0;
    }

    /**
     * The local voter counts once it has applied an entry from this daemon process, and thus all earlier
     * ones. A majority must have answered within {@code detection}. Otherwise the node would be lost again at
     * once, and each join would begin its graces anew and put off the takeover.
     */
    public static boolean isAllowed(NodeName self, Set<NodeName> voters, MembershipView view,
            Duration detection) {
        return view.counts() && isHeard(self, voters, view) && view.contactAge().compareTo(detection) < 0;
    }

    /**
     * Whether this node is a voter and hears a majority. A voter is heard only if it has the right key and
     * has answered a challenge from this process.
     */
    public static boolean isHeard(NodeName self, Set<NodeName> voters, MembershipView view) {
        var heard = view.heard();
        long fresh = voters.stream().filter(voter -> voter.equals(self)
                || heard.getOrDefault(voter, HEARD_WITHIN).compareTo(HEARD_WITHIN) < 0)
                .count();
        return voters.contains(self) && fresh > voters.size() / 2;
    }
}
