package org.quorate.membership;

import java.time.Duration;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/** An event of the membership layer. Events arrive one at a time, in order. The listener must not block. */
public sealed interface MembershipEvent {

    /**
     * The lease of this node's incarnation was granted or extended. Normally sent about every D/5.
     *
     * @param lease the L that was added to the request's send time to get the end of the lease
     */
    record LeaseHeld(Incarnation mine, long untilBoottimeNanos, Duration lease) implements MembershipEvent {}

    /** The lease has ended. This node must isolate its resources within B. */
    record LeaseEnded(Incarnation mine, String why) implements MembershipEvent {}

    /**
     * This node's heartbeats have not run for that long, which is over half of what a lease outlasts. It
     * comes before the end of the lease that it causes. One of over {@link Hiccups#LONGEST} is not told.
     *
     * @param isWithoutLastingDc whether no lease would have outlasted it, at a time when no leader lasts
     */
    record StoodStill(Duration length, boolean isWithoutLastingDc) implements MembershipEvent {}

    /** A voter says that this incarnation is lost. It never becomes a member again. */
    record DeclaredLost(Incarnation mine) implements MembershipEvent {}

    record LeadershipChanged(Leadership leadership) implements MembershipEvent {}

    /** Leader only: a majority of voters has just confirmed that it has not heard the node for D. */
    record NodeSilent(NodeName node, Incarnation incarnation,
            SortedMap<NodeName, Duration> silentForByVoter) implements MembershipEvent {

        public NodeSilent {
            silentForByVoter = Collections.unmodifiableSortedMap(new TreeMap<>(silentForByVoter));
        }
    }

    /**
     * The node sends heartbeats, but it lags behind the log and its applied index has not advanced for
     * {@code stoodStillFor}. It cannot stay a member. A node hears this about itself first, and must stop its
     * resources and exit. The leader hears it about another node much later.
     */
    record NodeStalled(NodeName node, Incarnation incarnation, long appliedIndex,
            Duration stoodStillFor) implements MembershipEvent {}

    /** Leader only: no majority of voters has answered for L. The leader stops submitting and resigns. */
    record ContactLost(Duration since) implements MembershipEvent {}

    /** A majority of voters has confirmed that none of the question's possible owners can still be active. */
    record TakeoverCleared(long questionId) implements MembershipEvent {}

    /** A rate-limited message for the operator, such as a wrong key, clock skew or a duplicate node name. */
    record Notice(String text) implements MembershipEvent {}

    /**
     * This node's log cannot be written or has closed itself. The daemon must give up its resources and exit.
     */
    record LogFailed(String why) implements MembershipEvent {}
}
