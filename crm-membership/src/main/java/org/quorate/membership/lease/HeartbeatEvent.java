package org.quorate.membership.lease;

import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Leadership;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standings;
import org.quorate.membership.TakeoverQuestion;

/** An input of the heartbeat core. */
public sealed interface HeartbeatEvent {

    /** Time has passed. */
    record Tick() implements HeartbeatEvent {}

    /** An authentic, fresh message came in. */
    record Received(NodeName from, Message message) implements HeartbeatEvent {}

    record IncarnationTaken(Incarnation mine) implements HeartbeatEvent {}

    record StandingsApplied(Standings standings) implements HeartbeatEvent {}

    /**
     * The log has applied all entries up to {@code logIndex}. The newest command among them is at
     * {@code commandIndex}, and has been passed to the state.
     */
    record LogApplied(long commandIndex, long logIndex) implements HeartbeatEvent {}

    /** The entry at {@code index} carries the token of this daemon run; it may not have been applied yet. */
    record TokenAgreed(long index) implements HeartbeatEvent {}

    record LeadershipKnown(Leadership leadership) implements HeartbeatEvent {}

    record LogGrew(LogEnd end) implements HeartbeatEvent {}

    record Watch(SortedSet<Owner> members) implements HeartbeatEvent {

        public Watch {
            members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        }
    }

    /** Requests a leadership transfer. It happens only if that voter is as well connected as this node. */
    record HandOverAsked(NodeName to) implements HeartbeatEvent {}

    record Asked(TakeoverQuestion question) implements HeartbeatEvent {}

    record Withdrawn(long questionId) implements HeartbeatEvent {}
}
