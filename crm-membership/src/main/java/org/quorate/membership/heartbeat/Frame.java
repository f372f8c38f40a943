package org.quorate.membership.heartbeat;

import org.quorate.membership.NodeName;
import org.quorate.membership.lease.Message;

/**
 * One datagram.
 *
 * @param link the index of its link, from 0
 * @param life identifies the sender's process: a random number chosen at its start, never 0
 * @param toLife the receiver's life as the sender knows it; 0 if unknown
 * @param sequence grows with every datagram of this run of the daemon
 * @param wallMillis the sender's wall clock, used only to report clock skew
 */
record Frame(int link, NodeName from, NodeName to, long life, long toLife, long sequence, long wallMillis,
        Content content) {

    /** Stands for an unknown life. */
    static final long NO_LIFE = 0;

    sealed interface Content {}

    /** A message of the heartbeat core, with its trailers. */
    record Core(Message message, ReplicaTrailer trailer, EpochTrailer epochs) implements Content {

        Core(Message message, ReplicaTrailer trailer) {
            this(message, trailer, EpochTrailer.NONE);
        }
    }

    /** Asks the receiver to prove that it is live by sending the nonce back. */
    record Challenge(long nonce) implements Content {}

    record Echo(long nonce) implements Content {}

    /** Reports a problem that the receiver cannot detect itself. The text is for its operator. */
    record Objection(String text) implements Content {}
}
