package org.quorate.executor.folders;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Captures stdout or stderr of one run, and keeps the last bytes. It uses a file on tmpfs, so a service that
 * inherits it can neither block nor die of SIGPIPE (docs/design/executor.md). Not thread-safe.
 */
public final class AgentOutput {

    private static final Logger LOG = LoggerFactory.getLogger(AgentOutput.class);
    public static final String REASON_PREFIX = "ocf-exit-reason:";
    /** The bytes kept of each output stream of an operation. */
    public static final int KEPT = 64 * 1024;
    /** The size in bytes above which the file is truncated while its agent runs. */
    public static final int LONGEST = 1024 * 1024;

    private final Path file;
    private final int kept;
    private byte[] earlier = {};

    /** Keeps the last {@code kept} bytes, at most {@link #LONGEST}. */
    AgentOutput(Path file, int kept) {
        this.file = file;
        this.kept = kept;
    }

    public Path file() {
        return file;
    }

    /** Truncates an oversized file. Its writers append, so they continue at the start. */
    public void bound() {
        if (file.toFile().length() > LONGEST) {
            earlier = tail();
            cut(file);
        }
    }

    /** The last bytes, as text. */
    public String text() {
        return new String(tail(), StandardCharsets.UTF_8);
    }

    private byte[] tail() {
        if (file.toFile().length() == 0) {
            return earlier;
        }
        try (var open = new RandomAccessFile(file.toFile(), "r")) {
            long length = open.length();
            int wanted = (int) Math.min(length, kept);
            open.seek(length - wanted);
            int before = Math.min(earlier.length, kept - wanted);
            var bytes = Arrays.copyOfRange(earlier, earlier.length - before, earlier.length + wanted);
            int got = open.read(bytes, before, wanted);
            return got == wanted || wanted == 0 ? bytes : Arrays.copyOf(bytes, before + Math.max(0, got));
        } catch (IOException e) {
            return earlier;
        }
    }

    static void cut(Path file) {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.setLength(0);
        } catch (IOException e) {
            LOG.warn("cannot cut file={}: {}", file, e.getMessage());
        }
    }

    public static void delete(Path file) {
        try {
            // The first is quicker, and the second says what is wrong.
            var _ = file.toFile().delete() || Files.deleteIfExists(file);
        } catch (IOException e) {
            LOG.warn("cannot delete file={}: {}", file, e.getMessage());
        }
    }

    /** The last line that is not blank. */
    public static String lastLine(String text) {
        var rest = text.stripTrailing();
        return rest.substring(rest.lastIndexOf('\n') + 1).strip();
    }

    /** The last reason that an agent gave on stderr (OCF 1.1), or nothing. */
    public static String exitReason(String stderr) {
        int last = stderr.lastIndexOf(REASON_PREFIX);
        if (last < 0) {
            return "";
        }
        int from = last + REASON_PREFIX.length();
        int end = stderr.indexOf('\n', from);
        return stderr.substring(from, end < 0 ? stderr.length() : end).strip();
    }
}
