package org.quorate.daemon.witness;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.quorate.membership.priority.UrgentProcess;

/**
 * Talks to the child process that reads and writes one disk ({@code witness-disk.pl}). Not thread-safe, but
 * for {@link #close}.
 */
final class DiskChannel {

    private final List<String> command;
    private volatile Optional<Process> child = Optional.empty();

    /** @param size of one sector, in bytes */
    record Sectors(int size, ByteBuffer bytes) {

        int count() {
            return bytes.capacity() / size;
        }

        boolean areBlank() {
            return bytes.equals(ByteBuffer.allocate(bytes.capacity()));
        }
    }

    DiskChannel(Path script, String device) {
        command = List.of("perl", script.toString(), device);
    }

    /** @param first negative to count from the end */
    Sectors read(int first, int count) throws IOException {
        return ask("read " + first + " " + count);
    }

    void write(int first, ByteBuffer sectors) throws IOException {
        var bytes = new byte[sectors.capacity()];
        sectors.get(0, bytes);
        ask("write " + first + " " + HexFormat.of().formatHex(bytes));
    }

    /** Throws if the kernel uses the disk. */
    void claim() throws IOException {
        ask("claim");
    }

    private Sectors ask(String request) throws IOException {
        if (child.filter(Process::isAlive).isEmpty()) {
            child = Optional.of(UrgentProcess
                    .start(new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD)));
        }
        var process = child.orElseThrow(DiskChannel::ended);
        process.getOutputStream().write((request + "\n").getBytes(StandardCharsets.US_ASCII));
        process.getOutputStream().flush();
        var words = line(process.getInputStream()).split(" ", 2);
        if (!words[0].equals("ok")) {
            throw new IOException(words[1]);
        }
        var numbers = words[1].split(" ", 2);
        var bytes = new byte[Integer.parseInt(numbers[1])];
        if (process.getInputStream().readNBytes(bytes, 0, bytes.length) < bytes.length) {
            throw ended();
        }
        return new Sectors(Integer.parseInt(numbers[0]), ByteBuffer.wrap(bytes));
    }

    private static String line(InputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw ended();
            }
            line.append((char) next);
        }
        return line.toString();
    }

    private static IOException ended() {
        return new IOException("the process that reads it has ended");
    }

    void close() {
        child.ifPresent(process -> process.toHandle().destroyForcibly());
        child = Optional.empty();
    }
}
