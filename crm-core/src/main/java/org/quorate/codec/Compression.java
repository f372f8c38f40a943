package org.quorate.codec;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.quorate.model.Limits;

/** Unpacks a file that is compressed with gzip or bzip2, as Pacemaker's saved inputs are. */
final class Compression {

    private Compression() {}

    /** Other bytes are returned as they are. A damaged or unknown format is a {@link CodecException}. */
    static byte[] unpacked(byte[] bytes) {
        if (begins(bytes, 0xfd, '7', 'z', 'X', 'Z') || begins(bytes, 'P', 'K', 3, 4)
                || begins(bytes, 0x28, 0xb5, 0x2f, 0xfd)) {
            throw new CodecException("is compressed, but not with gzip or bzip2; unpack it first", "");
        }
        if (begins(bytes, 'B', 'Z', 'h')) {
            try {
                return unpacked(() -> Bzip2.open(bytes));
            } catch (NoClassDefFoundError e) {
                throw new CodecException("is compressed with bzip2; unpack it first", "");
            }
        }
        return begins(bytes, 0x1f, 0x8b)
                ? unpacked(() -> new GZIPInputStream(new ByteArrayInputStream(bytes)))
                : bytes;
    }

    static boolean begins(byte[] bytes, int... start) {
        if (bytes.length < start.length) {
            return false;
        }
        for (int i = 0; i < start.length; i++) {
            if ((bytes[i] & 0xff) != start[i]) {
                return false;
            }
        }
        return true;
    }

    /** Apart, because the daemon's class path lacks the library. */
    private static final class Bzip2 {

        static InputStream open(byte[] bytes) throws IOException {
            return new BZip2CompressorInputStream(new ByteArrayInputStream(bytes), true);
        }
    }

    private interface Unpacking {

        InputStream open() throws IOException;
    }

    private static byte[] unpacked(Unpacking packed) {
        try (var in = packed.open()) {
            var unpacked = in.readNBytes(Limits.FILE + 1);
            if (unpacked.length > Limits.FILE) {
                throw new CodecException("the file unpacks to more than 100 MB", "");
            }
            return unpacked;
        } catch (IOException e) {
            throw new CodecException("the packed file is damaged or cut short", "");
        }
    }
}
