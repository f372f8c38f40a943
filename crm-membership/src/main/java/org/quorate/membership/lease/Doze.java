package org.quorate.membership.lease;

import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;

/**
 * Says how long a node that runs nothing may leave its datagrams unread (docs/design/transport.md). To the
 * protocol that is a slow network, so no safety rests on it.
 */
public final class Doze {

    /** The node must listen. */
    public static final long NONE = Long.MIN_VALUE;

    /** Slower heartbeats cost little, and an unexpected datagram would wait too long. */
    private static final long LONGEST_PERIOD_NANOS = 200_000_000;
    /** The part of a period by which a doze outlasts the expected arrival of a Renew. */
    private static final int SLACK = 200;
    /** The part of a period by which the node's own Renew may be put off, to fall into step. */
    private static final int SHIFT = 20;

    private Doze() {}

    /**
     * The end of the doze, or {@link #NONE}. That is just after the next Renew of a listening voter is due.
     *
     * @param wakeAt that of the last {@link Step}
     */
    public static long until(NodeName self, HeartbeatState state, long wakeAt, long now) {
        var standings = state.applied().standings();
        long period = standings.timings().heartbeatPeriod().toNanos();
        if (!standings.dozers().contains(self) || period > LONGEST_PERIOD_NANOS || !awaitsNothing(state)) {
            return NONE;
        }
        long until = wakeAt + period / SHIFT;
        for (var voter : standings.voters()) {
            if (voter.equals(self)) {
                continue;
            }
            // Each way between two dozers can take a period.
            boolean dozes = standings.dozers().contains(voter);
            long roundBegan = now - period / 2 - (dozes ? period : 0);
            long renewedAt = renewedAt(state, voter);
            var hears = state.contact().hears(voter, roundBegan - period);
            if (renewedAt < roundBegan || hears.size() < standings.voters().size()) {
                return NONE;
            }
            until = dozes ? until : Math.min(until, renewedAt + period + period / SLACK);
        }
        return until < state.leaseUntil() ? until : NONE;
    }

    private static boolean awaitsNothing(HeartbeatState state) {
        return (state.leadership() instanceof Leadership.Leads
                || state.leadership() instanceof Leadership.Follows)
                && state.detector().inquiries().isEmpty() && state.takeovers().isEmpty()
                && state.applied().standings().awaited().isEmpty()
                && state.logEnd().index() == state.applied().index();
    }

    /** When a member's last Renew arrived, if it had this node's state and so the same list of dozers. */
    private static long renewedAt(HeartbeatState state, NodeName voter) {
        var known = state.applied().standings().nodes().get(voter);
        if (known == null || known.standing() != Standing.MEMBER) {
            return NONE;
        }
        var member = new Owner(voter, known.incarnation());
        return state.book().appliedIndexes().get(member, NONE) == state.applied().index()
                ? state.book().lastHeardAt(member)
                : NONE;
    }
}
