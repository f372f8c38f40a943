package org.quorate.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;

/** Damage to the files of a log while its daemon is down. */
enum Damage {

    /** A partial entry at the end, as a crash leaves it. */
    TORN_END, END_CUT_OFF, END_ZEROED, BIT_FLIPPED, LOG_REMOVED, SNAPSHOT_FLIPPED, SNAPSHOT_CUT_OFF;

    private static final String OPEN_SEGMENT = "log_inprogress_[0-9]+";
    private static final String SNAPSHOT = "snapshot\\.[0-9]+_[0-9]+";
    private static final int HEADER = 8;
    private static final int PART = 20;
    /** Far more entries than a node can have stored without having applied them. */
    private static final int LEAST_APPLIED = 20;

    /** Whether a snapshot must exist. A daemon writes one when it stops. */
    boolean needsSnapshot() {
        return this == SNAPSHOT_FLIPPED || this == SNAPSHOT_CUT_OFF;
    }

    /** A torn entry was never acknowledged, so nothing is lost. */
    boolean isHarmless() {
        return this == TORN_END;
    }

    /**
     * Whether damage to the second half of the log would cost the node something that it has applied. It
     * would not if a snapshot holds all of that, or if the segment has only just begun.
     */
    static boolean isLogNeeded(Path data) throws IOException {
        long applied = ByteBuffer.wrap(Files.readAllBytes(data.resolve("applied"))).getLong();
        try {
            return find(data, SNAPSHOT + "|" + OPEN_SEGMENT)
                    .filter(kept -> applied - number(kept) >= LEAST_APPLIED).isPresent();
        } catch (UncheckedIOException _) {
            // A running daemon has just renamed a file.
            return false;
        }
    }

    void todo(Path data) throws IOException {
        var file = newest(data, needsSnapshot() ? SNAPSHOT : OPEN_SEGMENT);
        var bytes = Files.readAllBytes(file);
        int end = end(bytes);
        switch (this) {
            case TORN_END -> {
                var torn = Arrays.copyOf(bytes, end + PART);
                ByteBuffer.wrap(torn).put(end, bytes, HEADER, PART);
                Files.write(file, torn);
            }
            case END_CUT_OFF -> keep(file, end / 2);
            case SNAPSHOT_CUT_OFF -> keep(file, bytes.length / 2);
            case END_ZEROED -> {
                keep(file, end / 2);
                keep(file, bytes.length);
            }
            case BIT_FLIPPED, SNAPSHOT_FLIPPED -> {
                bytes[end / 2] ^= 4;
                Files.write(file, bytes);
            }
            case LOG_REMOVED -> Files.delete(file);
        }
    }

    private static Path newest(Path folder, String pattern) throws IOException {
        return find(folder, pattern).orElseThrow(() -> new IOException("no " + pattern + " in " + folder));
    }

    private static Optional<Path> find(Path folder, String pattern) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches(pattern))
                    .max(Comparator.comparingLong(Damage::number));
        }
    }

    private static long number(Path file) {
        return Long.parseLong(String.valueOf(file.getFileName()).replaceAll("^.*[^0-9]", ""));
    }

    /** The end of the data. Zeros follow up to the preallocated size. */
    private static int end(byte[] bytes) {
        int end = bytes.length;
        while (end > 0 && bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private static void keep(Path file, int length) throws IOException {
        try (var access = new RandomAccessFile(file.toFile(), "rw")) {
            access.setLength(length);
        }
    }
}
