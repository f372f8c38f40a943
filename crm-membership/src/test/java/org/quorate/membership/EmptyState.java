package org.quorate.membership;

import java.util.Iterator;
import org.quorate.membership.AgreedState.Image;

/** A state that keeps nothing, and opens no command to arbiters. */
public final class EmptyState implements AgreedState {

    @Override
    public byte[] apply(long index, byte[] command) {
        return new byte[0];
    }

    @Override
    public Image snapshot() {
        return _ -> {};
    }

    @Override
    public long restore(long index, Iterator<byte[]> parts) {
        return index;
    }
}
