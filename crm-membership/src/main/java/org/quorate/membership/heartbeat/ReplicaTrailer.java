package org.quorate.membership.heartbeat;

import java.nio.ByteBuffer;
import org.quorate.membership.Lineage;
import org.quorate.membership.NodeName;

/**
 * The trailer of every core message: the sender's replica number, and the last known progress of the
 * receiver's replica. Versions that predate the trailer neither write nor read it.
 *
 * @param number the number of the sender's replica (see {@code LogPeer}); 0 if absent
 * @param yourNumber the receiver's newest replica that the sender has heard of; 0 for none
 * @param yourIndex the highest index that this replica had applied; -1 for none
 */
record ReplicaTrailer(int number, int yourNumber, long yourIndex) {

    static final ReplicaTrailer NONE = new ReplicaTrailer(0, 0, -1);
    static final int BYTES = 2 * Integer.BYTES + Long.BYTES;

    /** Tells an expelled replica that a later one is expected, which makes it refuse to run. */
    ReplicaTrailer under(Lineage lineage, NodeName to) {
        int expelled = lineage.expelled().getOrDefault(to, 0);
        return expelled > 0 && yourNumber <= expelled ? new ReplicaTrailer(number, expelled + 1, -1) : this;
    }

    void write(ByteBuffer to) {
        to.putInt(number).putInt(yourNumber).putLong(yourIndex);
    }

    static ReplicaTrailer read(ByteBuffer from) {
        return from.remaining() < BYTES
                ? NONE
                : new ReplicaTrailer(from.getInt(), from.getInt(), from.getLong());
    }
}
