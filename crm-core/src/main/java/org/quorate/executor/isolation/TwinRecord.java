package org.quorate.executor.isolation;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * A few numbers that the guardian may read at any time. They are written as two equal lines in one write. If
 * the lines differ, the reader knows that it saw a partial write.
 */
final class TwinRecord implements AutoCloseable {

    private static final int DIGITS = 19;

    /** Its code is much shorter than a channel's, which counts ten times a second with cold caches. */
    private final RandomAccessFile file;

    private TwinRecord(RandomAccessFile file) {
        this.file = file;
    }

    /** Opens the file and keeps its content. */
    static TwinRecord open(Path file) throws IOException {
        return new TwinRecord(new RandomAccessFile(file.toFile(), "rw"));
    }

    /** Overwrites in place, so the numbers have a fixed width. None may be negative. */
    void write(long... numbers) throws IOException {
        int length = numbers.length * (DIGITS + 1);
        var lines = new byte[2 * length];
        for (int place = 0; place < 2 * numbers.length; place++) {
            int end = place * (DIGITS + 1) + DIGITS;
            lines[end] = (byte) ((end + 1) % length == 0 ? '\n' : ' ');
            long rest = numbers[place % numbers.length];
            for (int at = end - 1; at >= end - DIGITS; at--, rest /= 10) {
                lines[at] = (byte) ('0' + rest % 10);
            }
        }
        file.seek(0);
        file.write(lines);
    }

    /** The numbers that an earlier run of the daemon wrote; none if the file is missing or empty. */
    static List<Long> read(Path file) throws IOException {
        var lines = Files.exists(file)
                ? Files.readAllLines(file, StandardCharsets.US_ASCII)
                : List.<String>of();
        if (lines.isEmpty()) {
            return List.of();
        }
        if (lines.size() < 2 || !lines.get(0).equals(lines.get(1))) {
            throw new IOException(file + " is damaged; if no resource runs on this node, remove it");
        }
        return Arrays.stream(lines.getFirst().split(" ", -1)).map(Long::valueOf).toList();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
