package org.quorate.membership;

import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The state machine that the log's commands are applied to. The user of the log implements it. Methods are
 * called one at a time, in log order. They must not block, because nothing else is applied meanwhile.
 */
public interface AgreedState {

    /**
     * Applies a command. Deterministic: every node must reach the same state and give the same reply. Indexes
     * grow but have gaps: the log keeps entries of its own.
     */
    byte[] apply(long index, byte[] command);

    /**
     * The whole state after the last apply. It must be immutable: another thread writes it later, while more
     * commands are applied.
     */
    Image snapshot();

    /** Whether these arbiters may submit a command without a data node's signature. It may be any bytes. */
    default boolean isOpenTo(Set<NodeName> arbiters, byte[] command) {
        return false;
    }

    /** A serializable state of any size. */
    @FunctionalInterface
    interface Image {

        /**
         * Passes the bytes in order, in parts that fit into a small heap. The consumer may keep each part.
         */
        void writeTo(Consumer<byte[]> taker);
    }

    /**
     * Replaces the whole state with a snapshot that covers the log up to {@code index}.
     *
     * @param parts the bytes in order
     * @return the index of the last command in the snapshot; less than {@code index} if the log's internal
     *     entries followed that command
     */
    long restore(long index, Iterator<byte[]> parts);
}
