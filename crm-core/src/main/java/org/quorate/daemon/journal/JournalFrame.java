package org.quorate.daemon.journal;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;

/**
 * One record of a journal. On disk it is the payload's length (4 bytes), a CRC-32 of the rest (4), the number
 * (8), the time in milliseconds (8), and the payload: deflated lines of JSON.
 */
final class JournalFrame {

    static final int HEADER_BYTES = 24;
    private static final int CHECKSUM_AT = 4;
    private static final int NUMBER_AT = 8;
    private static final int TIME_AT = 16;

    private final ByteBuffer bytes;

    /** Writes a payload. */
    @FunctionalInterface
    interface Content {

        void writeTo(OutputStream out) throws IOException;
    }

    private JournalFrame(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    static JournalFrame of(long number, Instant at, Content content) throws IOException {
        var payload = new ByteArrayOutputStream();
        try (var out = OffHeapZlib.deflating(payload)) {
            content.writeTo(out);
        }
        return framed(number, at, payload.toByteArray());
    }

    static JournalFrame ofLines(long number, Instant at, List<? extends Json> lines) throws IOException {
        return of(number, at, out -> {
            for (var line : lines) {
                out.write(line.bytes());
                out.write('\n');
            }
        });
    }

    /** A frame without payload. It says that nothing is missing up to this number. */
    static JournalFrame mark(long number, Instant at) {
        return framed(number, at, new byte[0]);
    }

    private static JournalFrame framed(long number, Instant at, byte[] payload) {
        var bytes = ByteBuffer.allocate(HEADER_BYTES + payload.length).putInt(payload.length).putInt(0)
                .putLong(number).putLong(at.toEpochMilli()).put(payload).flip();
        return new JournalFrame(bytes.putInt(CHECKSUM_AT, checksum(bytes)));
    }

    /** The frames of a file, up to the first that is torn or damaged. */
    static List<JournalFrame> parse(byte[] file) {
        var frames = new ArrayList<JournalFrame>();
        var all = ByteBuffer.wrap(file);
        for (int at = 0; file.length - at >= HEADER_BYTES; at += frames.getLast().size()) {
            int length = all.getInt(at);
            if (length < 0 || length > file.length - at - HEADER_BYTES) {
                break;
            }
            var bytes = all.slice(at, HEADER_BYTES + length);
            if (bytes.getInt(CHECKSUM_AT) != checksum(bytes)) {
                break;
            }
            frames.add(new JournalFrame(bytes));
        }
        return frames;
    }

    private static int checksum(ByteBuffer frame) {
        var crc = new CRC32();
        crc.update(frame.duplicate().position(NUMBER_AT));
        return (int) crc.getValue();
    }

    long number() {
        return bytes.getLong(NUMBER_AT);
    }

    Instant at() {
        return Instant.ofEpochMilli(bytes.getLong(TIME_AT));
    }

    int size() {
        return bytes.limit();
    }

    boolean isMark() {
        return size() == HEADER_BYTES;
    }

    ByteBuffer bytes() {
        return bytes.duplicate();
    }

    InputStream payload() {
        return isMark()
                ? InputStream.nullInputStream()
                : OffHeapZlib.inflating(bytes().position(HEADER_BYTES));
    }

    /** The first lines of the payload. The rest is not inflated. */
    List<JsonAt> lines(int most) throws IOException {
        try (var in = new BufferedReader(new InputStreamReader(payload(), StandardCharsets.UTF_8), 512)) {
            return in.lines().limit(most)
                    .map(line -> JsonAt.root(Json.read(line.getBytes(StandardCharsets.UTF_8)))).toList();
        }
    }
}
