package org.quorate.membership.heartbeat;

import java.nio.ByteBuffer;
import org.quorate.membership.Lineage;

/**
 * Follows the {@link ReplicaTrailer} once a log has left its first epoch. Only a descendant knows both
 * epochs, so each side tells the other what it makes of its epoch.
 *
 * @param epoch the sender's epoch
 * @param known the receiver's epoch, if it is in the sender's lineage; otherwise 0
 * @param strange the receiver's epoch, if it is not; otherwise 0
 */
record EpochTrailer(long epoch, long known, long strange) {

    static final EpochTrailer NONE = new EpochTrailer(Lineage.FIRST, 0, 0);
    static final int BYTES = 3 * Long.BYTES;

    void write(ByteBuffer to) {
        to.putLong(epoch).putLong(known).putLong(strange);
    }

    static EpochTrailer read(ByteBuffer from) {
        return from.remaining() < BYTES
                ? NONE
                : new EpochTrailer(from.getLong(), from.getLong(), from.getLong());
    }
}
