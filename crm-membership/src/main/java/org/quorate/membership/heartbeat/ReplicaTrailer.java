package org.quorate.membership.heartbeat;

import java.nio.ByteBuffer;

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

    void write(ByteBuffer to) {
        to.putInt(number).putInt(yourNumber).putLong(yourIndex);
    }

    static ReplicaTrailer read(ByteBuffer from) {
        return from.remaining() < BYTES
                ? NONE
                : new ReplicaTrailer(from.getInt(), from.getInt(), from.getLong());
    }
}
