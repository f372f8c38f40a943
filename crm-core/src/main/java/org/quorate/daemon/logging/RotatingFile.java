package org.quorate.daemon.logging;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A log file of mode 0600 that rotates to {@code FILE.1}, {@code FILE.2} and so on. If another program
 * moves, deletes or truncates it, writing continues under the original name. For one thread.
 */
final class RotatingFile implements AutoCloseable {

    /**
     * @param longest in bytes; a longer file is rotated before the next line
     * @param kept how many older files stay
     */
    record Limits(long longest, int kept) {

        static final Limits USUAL = new Limits(10 * 1024 * 1024, 5);
    }

    private static final FileAttribute<?> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    private static final FileAttribute<?> OWNERS_FOLDER = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private final Path file;
    private final Limits limits;
    private @Nullable FileChannel channel;
    /** Identifies the open file, even after a rename. */
    private @Nullable Object key;

    RotatingFile(Path file, Limits limits) {
        this.file = file;
        this.limits = limits;
    }

    /** Appends whole lines. */
    void write(byte[] lines) throws IOException {
        var open = opened();
        if (open.size() > 0 && open.size() + lines.length > limits.longest() && Files.isRegularFile(file)) {
            close();
            putAside();
            open = opened();
        }
        var bytes = ByteBuffer.wrap(lines);
        while (bytes.hasRemaining()) {
            open.write(bytes);
        }
    }

    private FileChannel opened() throws IOException {
        var open = channel;
        if (open != null && key != null && key.equals(keyOf(file))) {
            return open;
        }
        close();
        var folder = file.toAbsolutePath().getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            Files.createDirectories(folder, OWNERS_FOLDER);
        }
        open = FileChannel.open(file, Set.of(StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                OWNER_ONLY);
        channel = open;
        key = keyOf(file);
        return open;
    }

    /** Identifies a file for as long as it exists; null if it does not exist. */
    static @Nullable Object keyOf(Path file) throws IOException {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    private void putAside() throws IOException {
        for (int number = limits.kept(); number > 1; number--) {
            if (Files.exists(older(number - 1))) {
                Files.move(older(number - 1), older(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        Files.move(file, older(1), StandardCopyOption.REPLACE_EXISTING);
    }

    private Path older(int number) {
        return file.resolveSibling(file.getFileName() + "." + number);
    }

    /** Closes the file. The next line reopens it by name. */
    @Override
    public void close() throws IOException {
        var open = channel;
        channel = null;
        if (open != null) {
            open.close();
        }
    }
}
