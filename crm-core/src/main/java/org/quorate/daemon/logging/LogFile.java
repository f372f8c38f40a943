package org.quorate.daemon.logging;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import org.quorate.model.text.Printable;

/**
 * The daemon's log file. Writers never wait for the disk, because a separate thread writes it. Lines also go
 * to standard output, unless that is the log itself or the output file of {@code crm cluster start}. While
 * the file cannot be written, they go to standard output in any case.
 */
public final class LogFile extends OutputStream {

    /** The file in which {@code crm cluster start} captures a daemon's output before its log is open. */
    private static final String OUTPUT = "quorated.out";

    /** The first UTF-8 byte of the C1 control characters. */
    private static final byte C1_LEAD_BYTE = (byte) 0xc2;

    private static final Path STANDARD_OUTPUT = Path.of("/proc/self/fd/1");

    private final Path path;
    private final RotatingFile file;
    private final OutputStream console;
    private final boolean isCopied;
    private final boolean isJournal;
    private final LineQueue toFile = new LineQueue(lines -> put(shown(lines)));
    /** Apart from the file's, because a journal or a pipe may stop reading. */
    private final LineQueue toConsole = new LineQueue(this::writeToConsole);
    private boolean isFailing;

    private LogFile(Path path, RotatingFile.Limits limits, OutputStream console, Path output) {
        this.path = path;
        this.console = console;
        file = new RotatingFile(path, limits);
        isCopied = !isLog(path, output);
        isJournal = isJournal(output);
    }

    /**
     * Opens the log, and starts the threads that write it.
     *
     * @param console the standard output as it was when the daemon started
     */
    public static LogFile open(Path path, OutputStream console) {
        return open(path, RotatingFile.Limits.USUAL, console, STANDARD_OUTPUT);
    }

    /** @param output the file behind {@code console} */
    static LogFile open(Path path, RotatingFile.Limits limits, OutputStream console, Path output) {
        var log = new LogFile(path, limits, console, output);
        log.toFile.start("quorate-log");
        log.toConsole.start("quorate-output");
        return log;
    }

    /** The variable is inherited, so it must name this very stream. */
    private static boolean isJournal(Path output) {
        var stream = System.getenv("JOURNAL_STREAM");
        try {
            return stream != null && stream.endsWith(":" + Files.getAttribute(output, "unix:ino"));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isLog(Path log, Path output) {
        try {
            var key = RotatingFile.keyOf(output);
            return key != null && (key.equals(RotatingFile.keyOf(log))
                    || key.equals(RotatingFile.keyOf(log.resolveSibling(OUTPUT))));
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void write(int one) {
        write(new byte[]{(byte) one}, 0, 1);
    }

    /** Queues lines. Thread-safe. */
    @Override
    public void write(byte[] bytes, int from, int length) {
        toFile.add(Arrays.copyOfRange(bytes, from, from + length));
    }

    /** Reopens the file by its name, as after rotation. */
    public void reopen() {
        var _ = toFile.offer(this::closeFile);
    }

    /** Waits until all queued lines are written; false if the limit expires first. */
    boolean await(Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        return toFile.await(limit) && toConsole.await(Duration.ofNanos(deadline - System.nanoTime()));
    }

    /** Escapes control characters. */
    private static byte[] shown(byte[] lines) {
        for (int i = 0; i < lines.length; i++) {
            boolean isOfTwo = lines[i] == C1_LEAD_BYTE && i + 1 < lines.length;
            char each = (char) (isOfTwo ? lines[i + 1] & 0xff : Math.max(' ', lines[i]));
            if (Printable.isControl(each) || (lines[i] >= 0 && lines[i] < ' ' && lines[i] != '\n'
                    && lines[i] != '\t')) {
                return text(Printable.text(new String(lines, StandardCharsets.UTF_8)));
            }
        }
        return lines;
    }

    private void put(byte[] lines) {
        boolean isWritten = true;
        try {
            file.write(lines);
            isFailing = false;
        } catch (IOException e) {
            isWritten = false;
            if (!isFailing) {
                isFailing = true;
                toConsole.add(text(
                        "quorated: the log " + path + " cannot be written, so it goes to standard output: "
                                + e + "\n"));
            }
        }
        if (isCopied || !isWritten) {
            toConsole.add(isJournal ? withPriority(lines) : lines);
        }
    }

    /** Prefixes each line with the event's level, as sd-daemon(3) describes. */
    static byte[] withPriority(byte[] lines) {
        var event = new String(lines, StandardCharsets.UTF_8);
        var level = event.split("\\s+", 3);
        var prefix = switch (level.length < 2 ? "" : level[1]) {
            case "ERROR", "FATAL" -> "<3>";
            case "WARN" -> "<4>";
            case "DEBUG", "TRACE" -> "<7>";
            default -> "";
        };
        return prefix.isEmpty() ? lines : text(event.replaceAll("(?m)^", prefix));
    }

    private void writeToConsole(byte[] lines) {
        try {
            console.write(lines);
            console.flush();
        } catch (IOException _) {
            // There is no other place to say so.
        }
    }

    private static byte[] text(String line) {
        return line.getBytes(StandardCharsets.UTF_8);
    }

    private void closeFile() {
        try {
            file.close();
        } catch (IOException e) {
            toConsole.add(text("quorated: closing the log " + path + ": " + e + "\n"));
        }
    }
}
