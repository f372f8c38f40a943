package org.quorate.membership.assembly;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/** Copies, deletes and damages the files of a test cluster. */
final class DiskEdits {

    private DiskEdits() {}

    /** Copies a folder as it was at one moment. A running node may write and rename files meanwhile. */
    static void copy(Path from, Path to) {
        await().atMost(TestCluster.LIMIT).pollDelay(Duration.ZERO).pollInSameThread()
                .ignoreExceptionsMatching(DiskEdits::hasVanished).until(() -> copyIfUnchanged(from, to));
    }

    private static boolean hasVanished(Throwable error) {
        return error instanceof NoSuchFileException || error.getCause() instanceof NoSuchFileException;
    }

    private static boolean copyIfUnchanged(Path from, Path to) throws IOException {
        if (Files.exists(to)) {
            delete(to);
        }
        var names = names(from);
        for (var name : names) {
            Files.copy(from.resolve(name), to.resolve(name));
        }
        for (var name : names) {
            var copy = to.resolve(name);
            if (Files.isRegularFile(copy) && Files.mismatch(from.resolve(name), copy) >= 0) {
                return false;
            }
        }
        return names.equals(names(from));
    }

    private static List<Path> names(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.map(folder::relativize).sorted().toList();
        }
    }

    static void delete(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    static void truncate(Path file, long bytes) throws IOException {
        try (var access = new RandomAccessFile(file.toFile(), "rw")) {
            access.setLength(bytes);
        }
    }

    static void flip(Path file, long at) throws IOException {
        try (var access = new RandomAccessFile(file.toFile(), "rw")) {
            access.seek(at);
            int old = access.read();
            access.seek(at);
            access.write(old ^ 0x10);
        }
    }

    /**
     * The end of a segment's entries, each a varint length, a body and a checksum. Zeros follow them, but a
     * checksum may end in one too.
     */
    static int written(Path file, int header) throws IOException {
        var bytes = Files.readAllBytes(file);
        var entries = CodedInputStream.newInstance(bytes, header, bytes.length - header);
        int end = header;
        while (end < bytes.length && bytes[end] != 0) {
            entries.skipRawBytes(entries.readRawVarint32() + Integer.BYTES);
            end = header + entries.getTotalBytesRead();
        }
        return end;
    }
}
