package org.quorate.executor;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;

/**
 * A few numbers that the guardian may read at any time. They are written as two equal lines in one write. If
 * the lines differ, the reader knows that it saw a partial write.
 */
final class TwinRecord implements AutoCloseable {

    private static final int DIGITS = 19;

    private final FileChannel file;

    private TwinRecord(FileChannel file) {
        this.file = file;
    }

    /** Opens the file and keeps its content. */
    static TwinRecord open(Path file) throws IOException {
        return new TwinRecord(
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE));
    }

    /** Overwrites in place, so the numbers have a fixed width. None may be negative. */
    void write(long... numbers) throws IOException {
        var line = new StringBuilder();
        for (long number : numbers) {
            var digits = Long.toString(number);
            line.repeat('0', DIGITS - digits.length()).append(digits).append(' ');
        }
        line.setCharAt(line.length() - 1, '\n');
        var bytes = ByteBuffer.wrap(line.toString().repeat(2).getBytes(StandardCharsets.US_ASCII));
        long at = 0;
        while (bytes.hasRemaining()) {
            at += file.write(bytes, at);
        }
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
