package org.quorate.daemon.journal;

import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * Streams in the zlib format. The JDK's own pin their arrays while zlib works, and a garbage collection must
 * wait for that. So the heartbeats would wait for a thread of normal priority. Each stream is for one thread,
 * and must be closed.
 */
final class OffHeapZlib {

    private static final int CHUNK = 8192;

    private OffHeapZlib() {}

    /** Closing it leaves {@code packed} open. */
    static OutputStream deflating(OutputStream packed) {
        return new BufferedOutputStream(new Deflating(packed), CHUNK);
    }

    static InputStream inflating(ByteBuffer packed) {
        return new Inflating(packed);
    }

    private static final class Deflating extends OutputStream {

        private final Arena arena = Arena.ofConfined();
        private final ByteBuffer in = arena.allocate(CHUNK).asByteBuffer();
        private final ByteBuffer out = arena.allocate(CHUNK).asByteBuffer();
        private final Deflater deflater = new Deflater();
        private final OutputStream packed;

        Deflating(OutputStream packed) {
            this.packed = packed;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[]{(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            for (int done = 0; done < length; done += CHUNK) {
                deflater.setInput(in.clear().put(bytes, from + done, Math.min(CHUNK, length - done)).flip());
                while (!deflater.needsInput()) {
                    pass();
                }
            }
        }

        private void pass() throws IOException {
            var bytes = new byte[deflater.deflate(out.clear())];
            out.get(0, bytes);
            packed.write(bytes);
        }

        @Override
        public void close() throws IOException {
            try (arena; deflater) {
                deflater.setInput(in.limit(0));
                deflater.finish();
                while (!deflater.finished()) {
                    pass();
                }
            }
        }
    }

    private static final class Inflating extends InputStream {

        private final Arena arena = Arena.ofConfined();
        private final ByteBuffer out = arena.allocate(CHUNK).asByteBuffer();
        private final Inflater inflater = new Inflater();

        Inflating(ByteBuffer packed) {
            inflater.setInput(arena.allocate(packed.remaining()).asByteBuffer().put(packed).flip());
        }

        @Override
        public int read() throws IOException {
            var one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] bytes, int from, int length) throws IOException {
            try {
                int count = inflater.inflate(out.clear().limit(Math.min(CHUNK, length)));
                if (count > 0 || length == 0) {
                    out.get(0, bytes, from, count);
                    return count;
                }
            } catch (DataFormatException e) {
                throw new ZipException(e.getMessage());
            }
            if (!inflater.finished()) {
                throw new EOFException("the compressed data is cut short");
            }
            return -1;
        }

        @Override
        public void close() {
            inflater.close();
            if (arena.scope().isAlive()) {
                arena.close();
            }
        }
    }
}
