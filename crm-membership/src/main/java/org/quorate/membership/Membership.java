package org.quorate.membership;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * This node's access to the cluster: its lease, its view of other nodes, and the agreed log. Every method may
 * be called from any thread and returns at once. Changes are reported as {@link MembershipEvent}s.
 * {@link Timings} defines the times D, L and B.
 */
public interface Membership extends AutoCloseable {

    AgreedLog log();

    LocalReplica replica();

    /** Sets the incarnation for which this node requests its lease. The previous lease ends. */
    void incarnation(Incarnation mine);

    /** Passes on the membership part of the replicated state. Call it after every apply and restore. */
    void standings(Standings standings);

    /**
     * Sets the heartbeat addresses of the other nodes, one per link. Datagrams from unlisted nodes are
     * dropped. This node's own entry is ignored: it keeps the links that it was started with.
     */
    void heartbeatPeers(SortedMap<NodeName, List<HostPort>> peers);

    /**
     * The newest voter list version that this node knows to be settled, or -1. A version is settled when
     * majorities of it and of the previous list have applied it and the settle wait has passed. No node can
     * then hold a lease or a resource under a list older than the previous one.
     */
    long votersSettled();

    /** The voters, including this node, that have answered a request sent within the last D. */
    SortedSet<NodeName> votersAnswering();

    /** Whether another node has reported that it has applied the log up to this index. */
    boolean hasApplied(NodeName node, long index);

    /** Sets the members that this node watches while it leads. They come from the replicated state. */
    void watch(Collection<Owner> members);

    /**
     * Asks the voters repeatedly, until they clear the takeover or the question is withdrawn. At most 1024
     * questions may be open at once.
     */
    void ask(TakeoverQuestion question);

    void withdraw(long questionId);

    /**
     * Requests a transfer of leadership to {@code to}. Does nothing if this node does not lead, or if it
     * hears a node that {@code to} does not hear. {@link MembershipEvent.LeadershipChanged} reports success.
     */
    void handOver(NodeName to);

    Lease lease();

    MembershipView view();

    /** This node's heartbeat timing statistics, for display and measurement. */
    Vitals vitals();

    /** The clock of leases and deadlines. */
    BootClock clock();

    /**
     * Transfers leadership if this node leads, then closes the log and the links. Takes about 2 s at most.
     */
    @Override
    void close();
}
