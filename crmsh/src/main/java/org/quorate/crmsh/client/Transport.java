package org.quorate.crmsh.client;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;

/** The bytes of one connection. Each deadline is a time of {@link System#nanoTime}. */
interface Transport extends Closeable {

    /** Waits for some bytes. False at the end of the stream. */
    boolean read(ByteBuffer into, long deadline) throws IOException;

    void write(ByteBuffer bytes, long deadline) throws IOException;

    /** The milliseconds that are left. Throws if none are, or the user has interrupted. */
    static long left(long deadline) throws IOException {
        if (Thread.interrupted()) {
            throw new InterruptedIOException("interrupted");
        }
        long left = (deadline - System.nanoTime()) / 1_000_000;
        if (left <= 0) {
            throw new IOException("no answer in time");
        }
        return left;
    }
}
