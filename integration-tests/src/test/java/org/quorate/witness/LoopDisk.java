package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** A block device of 8 MiB over a file. */
record LoopDisk(Path file, String device) implements AutoCloseable {

    static LoopDisk blank(Path folder, int sectorSize) throws IOException {
        var file = Files.write(Files.createTempFile(folder, "disk", ".img"), new byte[8 << 20]);
        var output = Programs.run(List.of("losetup", "--find", "--show", "--sector-size",
                Integer.toString(sectorSize), file.toString()));
        assertThat(output.exit()).as("this test needs root and loop devices: %s", output.text()).isZero();
        return new LoopDisk(file, output.text().strip());
    }

    /** Runs Debian's sbd without real-time priority. Never give it {@code watch}, which arms the watchdog. */
    String sbd(String... words) throws IOException {
        return Programs
                .require(Stream.concat(Stream.of("sbd", "-R", "-d", device), Stream.of(words)).toList());
    }

    long checksum() throws IOException {
        var sum = new CRC32();
        sum.update(Files.readAllBytes(file));
        return sum.getValue();
    }

    @Override
    public void close() throws IOException {
        Programs.require(List.of("losetup", "--detach", device));
    }
}
