package org.quorate.daemon.replica;

import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Consumer;

/** Adapts the log's snapshot parts to the codec's streams, and counts the bytes. */
final class Parts {

    private Parts() {}

    /** An output stream that emits its bytes as snapshot parts. */
    static final class Out extends OutputStream {

        private final Consumer<byte[]> taker;
        private long bytes;

        Out(Consumer<byte[]> taker) {
            this.taker = taker;
        }

        long bytes() {
            return bytes;
        }

        @Override
        public void write(int one) {
            write(new byte[]{(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] written, int from, int length) {
            bytes += length;
            taker.accept(Arrays.copyOfRange(written, from, from + length));
        }
    }

    /** An input stream over consecutive snapshot parts. */
    static final class In extends InputStream {

        private final Iterator<byte[]> parts;
        private byte[] part = new byte[0];
        private int next;
        private long bytes;

        In(Iterator<byte[]> parts) {
            this.parts = parts;
        }

        long bytes() {
            return bytes;
        }

        /** Advances to the next non-empty part if needed. Returns false at the end. */
        private boolean isAtByte() {
            while (next == part.length && parts.hasNext()) {
                part = parts.next();
                next = 0;
            }
            return next < part.length;
        }

        @Override
        public int read() {
            if (!isAtByte()) {
                return -1;
            }
            bytes++;
            next++;
            return part[next - 1] & 0xff;
        }

        @Override
        public int read(byte[] to, int from, int length) {
            if (length == 0) {
                return 0;
            }
            if (!isAtByte()) {
                return -1;
            }
            int count = Math.min(length, part.length - next);
            System.arraycopy(part, next, to, from, count);
            next += count;
            bytes += count;
            return count;
        }
    }
}
