package org.quorate.crmsh.history;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * Reads and writes a report as a folder or a gzipped tar archive (ustar). Files are keyed by relative name.
 */
public final class ReportArchive {

    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int SIZE_AT = 124;
    private static final int SIZE_DIGITS = 11;
    private static final int CHECKSUM_AT = 148;
    private static final int PREFIX_AT = 345;
    private static final int PREFIX_BYTES = 155;
    /** No more than this is read from a report. */
    private static final long MOST_BYTES = 256L << 20;
    private static final int FOLDER_DEPTH = 3;

    private ReportArchive() {}

    /** Writes the archive atomically with mode 0600, with all files under {@code top}. */
    public static void pack(Path archive, String top, SortedMap<String, String> files, Instant at)
            throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(packed)) {
            for (var file : files.entrySet()) {
                var bytes = file.getValue().getBytes(StandardCharsets.UTF_8);
                out.write(header(top + "/" + file.getKey(), bytes.length, at));
                out.write(bytes);
                out.write(new byte[Math.floorMod(-bytes.length, BLOCK)]);
            }
            out.write(new byte[2 * BLOCK]);
        }
        replace(archive, packed.toByteArray());
    }

    /** Writes a file atomically and durably, with mode 0600. */
    public static void replace(Path file, byte[] bytes) throws IOException {
        var unfinished = Files.createTempFile(file.toAbsolutePath().resolveSibling(""), ".unfinished", "");
        try {
            Files.write(unfinished, bytes, StandardOpenOption.SYNC);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static byte[] header(String path, int size, Instant at) throws IOException {
        int slash = path.lastIndexOf('/');
        var prefix = path.substring(0, slash).getBytes(StandardCharsets.UTF_8);
        var name = path.substring(slash + 1).getBytes(StandardCharsets.UTF_8);
        if (prefix.length > PREFIX_BYTES || name.length > NAME_BYTES) {
            throw new IOException("the name is too long for a tar archive: " + path);
        }
        // The header fields: mode, user, group, size, time, blank checksum, type (plain file), empty link
        // name, magic.
        var fields = String.format(Locale.ROOT, "0000600 0000000 0000000 %011o %011o %9s", size,
                at.getEpochSecond(), "0") + "\0".repeat(NAME_BYTES) + "ustar\0" + "00";
        var header = ByteBuffer.allocate(BLOCK).put(0, name).put(PREFIX_AT, prefix).put(NAME_BYTES,
                fields.getBytes(StandardCharsets.US_ASCII));
        int sum = IntStream.range(0, BLOCK).map(i -> Byte.toUnsignedInt(header.get(i))).sum();
        var checksum = String.format(Locale.ROOT, "%06o\0", sum);
        return header.put(CHECKSUM_AT, checksum.getBytes(StandardCharsets.US_ASCII)).array();
    }

    /** Writes a new folder of mode 0700. */
    public static void spread(Path folder, SortedMap<String, String> files) throws IOException {
        Files.createDirectory(folder,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        for (var file : files.entrySet()) {
            var path = folder.resolve(file.getKey());
            Files.createDirectories(path.resolveSibling(""));
            Files.write(path, file.getValue().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Reads a folder or an archive into memory. Nothing is unpacked to disk. */
    public static SortedMap<String, String> read(Path report) throws IOException {
        var files = new TreeMap<String, String>();
        if (!Files.isDirectory(report)) {
            try (var raw = Files.newInputStream(report); var in = new GZIPInputStream(raw)) {
                unpack(in, files);
            }
            return files;
        }
        try (var paths = Files.walk(report, FOLDER_DEPTH)) {
            long total = 0;
            for (var path : paths.filter(Files::isRegularFile).toList()) {
                total = within(total + Files.size(path));
                files.put(report.relativize(path).toString(),
                        new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
            }
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        }
        return files;
    }

    private static void unpack(InputStream in, Map<String, String> files) throws IOException {
        long total = 0;
        var header = in.readNBytes(BLOCK);
        while (header.length == BLOCK && header[0] != 0) {
            var digits = field(header, SIZE_AT, SIZE_DIGITS);
            if (!digits.matches("[0-7]+")) {
                throw new IOException("not a tar archive");
            }
            long size = Long.parseLong(digits, 8);
            total = within(total + BLOCK + size);
            var path = field(header, PREFIX_AT, PREFIX_BYTES) + "/" + field(header, 0, NAME_BYTES);
            files.put(path.substring(path.indexOf('/', 1) + 1),
                    new String(in.readNBytes((int) size), StandardCharsets.UTF_8));
            in.skipNBytes(Math.floorMod(-size, BLOCK));
            header = in.readNBytes(BLOCK);
        }
    }

    private static long within(long bytes) throws IOException {
        if (bytes > MOST_BYTES) {
            throw new IOException("larger than " + (MOST_BYTES >> 20) + " MiB");
        }
        return bytes;
    }

    private static String field(byte[] header, int at, int length) {
        return new String(header, at, length, StandardCharsets.UTF_8).split("\0", 2)[0];
    }
}
