package org.quorate.membership.setup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Replaces a file atomically and durably. The old file stays intact until the new one is complete, even on a
 * full disk or a power loss.
 */
public final class DurableFile {

    private DurableFile() {}

    /** Like {@link #replace}, for a file that only its owner may read. */
    public static void replaceSecret(Path file, String text) throws IOException {
        var successor = file.resolveSibling(file.getFileName() + ".new");
        Files.deleteIfExists(successor);
        ClusterSetup.writePrivate(successor, "");
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Like {@link #replace}, for an operator's file. It keeps its owner, its mode, and the links to it. */
    public static void edit(Path file, String text) throws IOException {
        var real = file.toRealPath();
        Files.copy(real, real.resolveSibling(real.getFileName() + ".new"), StandardCopyOption.COPY_ATTRIBUTES,
                StandardCopyOption.REPLACE_EXISTING);
        replace(real, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns when the new content is on disk. A failure leaves no temporary file. */
    public static void replace(Path file, byte[] content) throws IOException {
        var successor = file.resolveSibling(file.getFileName() + ".new");
        try {
            try (var channel = FileChannel.open(successor, StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
                var bytes = ByteBuffer.wrap(content);
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
                channel.force(true);
            }
            Files.move(successor, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            Files.deleteIfExists(successor);
            throw e;
        }
        force(file.toAbsolutePath().resolveSibling(""));
    }

    /** Syncs a file or a folder to disk. */
    public static void force(Path fileOrFolder) throws IOException {
        try (var channel = FileChannel.open(fileOrFolder, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }
}
