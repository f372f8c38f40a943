package org.quorate.dc;

import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;

/**
 * What the controller remembers between events.
 *
 * @param cluster the newest applied state
 * @param open the numbers of unanswered transition proposals; at most one
 * @param lastNumber the last number given to a proposal
 * @param considered the state of this DC's last decision
 * @param nextLook when time alone may change the decision
 */
public record DcState(NodeName self, Office office, ClusterState cluster, Set<Long> open, long lastNumber,
        Considered considered, Instant nextLook, Transfers transfers) {

    public DcState {
        open = Collections.unmodifiableSet(new TreeSet<>(open));
    }

    public static DcState initial(NodeName self) {
        return new DcState(self, Office.OUT, ClusterState.EMPTY, Set.of(), 0, Considered.NOTHING, Instant.MAX,
                new Transfers(Instant.MIN, Set.of()));
    }

    /**
     * What limits transfers of the leadership.
     *
     * @param notBefore the earliest time for the next
     * @param barred the nodes that must not get it
     */
    public record Transfers(Instant notBefore, Set<NodeName> barred) {}

    /** Whether this node is the DC. */
    public enum Office {
        IN, OUT
    }

    /**
     * Identifies the state that a decision was based on.
     *
     * @param index the log index of the state; -1 before the first decision
     * @param transition the id of the adopted transition
     * @param ended how many of its actions had ended
     */
    public record Considered(long index, long transition, int ended) {

        static final Considered NOTHING = new Considered(-1, -1, 0);

        static Considered of(ClusterState cluster) {
            return new Considered(cluster.position().index(), cluster.progress().transition().id(),
                    cluster.progress().endings().size());
        }

        boolean hasProgressOf(ClusterState cluster) {
            return transition == cluster.progress().transition().id()
                    && ended == cluster.progress().endings().size();
        }
    }

    DcState withCluster(ClusterState changed) {
        return new DcState(self, office, changed, open, lastNumber, considered, nextLook, transfers);
    }

    DcState withOffice(Office changed) {
        return new DcState(self, changed, cluster, Set.of(), lastNumber, Considered.NOTHING, Instant.MIN,
                transfers);
    }

    DcState proposed(long number) {
        return new DcState(self, office, cluster, Set.of(number), number, considered, nextLook, transfers);
    }

    DcState numbered(long number) {
        return new DcState(self, office, cluster, open, number, considered, nextLook, transfers);
    }

    DcState answered(long number) {
        var left = new TreeSet<>(open);
        left.remove(number);
        return new DcState(self, office, cluster, left, lastNumber, considered, nextLook, transfers);
    }

    DcState decided(Considered upTo, Instant next) {
        return new DcState(self, office, cluster, open, lastNumber, upTo, next, transfers);
    }

    DcState stayingUntil(Instant at) {
        return new DcState(self, office, cluster, open, lastNumber, considered, nextLook,
                new Transfers(at, transfers.barred()));
    }

    DcState barring(Set<NodeName> nodes) {
        return new DcState(self, office, cluster, open, lastNumber, considered, nextLook,
                new Transfers(transfers.notBefore(), nodes));
    }
}
