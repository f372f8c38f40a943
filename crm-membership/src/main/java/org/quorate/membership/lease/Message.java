package org.quorate.membership.lease;

import java.util.List;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Owner;
import org.quorate.membership.Standing;

/**
 * The messages between nodes and voters. Times are boottime nanoseconds of the original sender. Only that
 * sender compares them with its clock.
 */
public sealed interface Message {

    /** A reply uses the link on which the request arrived. All other messages use every link. */
    sealed interface Reply extends Message {}

    /** Whether the sender has heard a voter other than itself within L. */
    enum Hearing {
        TWO_WAY, ONE_WAY
    }

    /** A node asks a voter for its standing. {@code appliedIndex} is the newest log entry it has applied. */
    record Renew(Incarnation incarnation, long sentAt, long appliedIndex, Hearing hearing)
            implements
                Message {}

    /**
     * The voter's answer; {@code incarnation} and {@code sentAt} are those of the Renew.
     *
     * @param appliedIndex how far the voter's log has come; -1 while it has no leader and so cannot go on
     * @param hears the nodes that the voter has heard within D, in order
     */
    record Answer(Incarnation incarnation, long sentAt, Standing standing, long appliedIndex,
            long votersVersion, List<NodeName> hears) implements Reply {

        public Answer {
            hears = List.copyOf(hears);
        }

        Answer withoutIndex() {
            return new Answer(incarnation, sentAt, standing, -1, votersVersion, hears);
        }
    }

    /**
     * Asks how long the voter has not heard a node. {@link Incarnation#NONE} means any incarnation and is
     * used to ask about the leader. A node that knows no leader asks about itself in that way; a voter that
     * hears a leader then answers with {@link LogEnd#EMPTY}.
     */
    record SilenceAsk(long inquiry, Owner about) implements Message {}

    /** {@code logEnd} is the end of the voter's log. It ranks the candidates for an election. */
    record SilenceTell(long inquiry, long silentNanos, LogEnd logEnd) implements Reply {

        /** In place of the silence, to a node that looks for a leader: this voter stands, so wait. */
        static final long STANDING = -1;
    }

    /** Asks when the voter last answered "member" to these owners, and whether it has applied their loss. */
    record TakeoverAsk(long question, List<Owner> owners) implements Message {

        public TakeoverAsk {
            owners = List.copyOf(owners);
        }
    }

    /**
     * Sent only by a voter that counts.
     *
     * @param memberAges the age of the last "member" answer to each owner, in the order asked
     */
    record TakeoverTell(long question, long appliedIndex, long votersVersion, List<Long> memberAges)
            implements
                Reply {

        public TakeoverTell {
            memberAges = List.copyOf(memberAges);
        }
    }
}
