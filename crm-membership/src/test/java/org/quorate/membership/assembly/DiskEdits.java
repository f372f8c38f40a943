package org.quorate.membership.assembly;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;

/** Copies, deletes and damages the files of a test cluster. */
final class DiskEdits {

    private DiskEdits() {}

    static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file).toString()));
            }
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
