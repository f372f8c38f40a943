package org.quorate.api.control;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;

/**
 * One daemon, as it sees itself and its peers.
 *
 * @param version of the program
 * @param revision grows whenever the status may have changed (applied state, DC, quorum), but not with each
 *     heartbeat heard or missed; restarts at 1 with the daemon
 * @param logFile where the daemon writes its log
 */
public record LocalView(String cluster, NodeName node, String version, long revision, Quorum quorum,
        Leadership leadership, MembershipView heard, Path logFile) {

    public Optional<NodeName> dc() {
        return switch (leadership) {
            case Leadership.Leads _ -> Optional.of(node);
            case Leadership.Follows(var leader, _) -> Optional.of(leader);
            case Leadership.NoLeader _,Leadership.Elected _ -> Optional.empty();
        };
    }

    /**
     * This node's view of the quorum.
     *
     * @param leaseRemaining how long this node may still keep its resources; zero when it holds no lease, and
     *     then it is not quorate
     * @param voters all voters, reachable or not, including this node and the arbiter
     */
    public record Quorum(Duration leaseRemaining, SortedSet<NodeName> voters) {

        public Quorum {
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        }

        /**
         * The voters grant a lease as soon as they have applied a node's join. Until it has done so too, its
         * state is from before its absence, and must not pass for the present one.
         *
         * @param holder the incarnation that holds the lease
         * @param applied this node's incarnation in its own state
         */
        public Quorum onceJoined(Incarnation holder, Incarnation applied) {
            return holder.equals(applied) ? this : new Quorum(Duration.ZERO, voters);
        }

        public boolean isQuorate() {
            return leaseRemaining.isPositive();
        }
    }
}
