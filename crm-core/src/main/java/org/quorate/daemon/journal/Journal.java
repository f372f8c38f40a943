package org.quorate.daemon.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.quorate.membership.setup.DurableFile;

/**
 * A series of frames in files of mode 0600, within a size limit. The oldest file goes first. Appends are not
 * synced: a crash may tear the end, and the next append cuts that off.
 *
 * <p>One thread writes. Any thread may call {@link #segments} and {@link Segment#frames}.
 */
final class Journal {

    private static final int MOST_SEGMENTS = 300;
    /** A segment is full at this share of the limit, not counting its first frame, or after a day. */
    private static final int SEGMENTS_IN_LIMIT = 20;
    private static final Duration SEGMENT_AGE = Duration.ofDays(1);
    private static final int FRAMES_IN_LIMIT = 8;
    private static final FileAttribute<?> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private final Path folder;
    private final String name;
    private final long limitBytes;
    private final List<Segment> segments = new CopyOnWriteArrayList<>();
    /** Where the next frame goes in the last segment. It overwrites a mark. */
    private long end;
    private long firstFrameBytes;
    private long olderBytes;
    private volatile long lastNumber;
    private Instant lastAt = Instant.EPOCH;

    /** One file. Its name holds its place in the series, and the number and time of its first frame. */
    record Segment(Path file, long sequence, long number, Instant at) {

        /** Reads the frames; empty if the file has been deleted meanwhile. */
        List<JournalFrame> frames() throws IOException {
            try {
                return JournalFrame.parse(Files.readAllBytes(file));
            } catch (NoSuchFileException e) {
                return List.of();
            }
        }

        long size() {
            return file.toFile().length();
        }
    }

    /** Changes a frame, or returns the same one. */
    @FunctionalInterface
    interface Rewrite {

        JournalFrame of(JournalFrame frame) throws IOException;
    }

    Journal(Path folder, String name, long limitBytes) {
        this.folder = folder;
        this.name = name;
        this.limitBytes = limitBytes;
    }

    /** Finds the files and the last whole frame. Call it first, and again after a failed write. */
    void load() throws IOException {
        var found = find();
        List<JournalFrame> frames = List.of();
        while (!found.isEmpty() && frames.isEmpty()) {
            frames = found.getLast().frames();
            if (frames.isEmpty()) {
                Files.deleteIfExists(found.removeLast().file());
            }
        }
        if (!segments.equals(found)) {
            segments.clear();
            segments.addAll(found);
        }
        end = frames.stream().filter(frame -> !frame.isMark()).mapToLong(JournalFrame::size).sum();
        olderBytes = found.reversed().stream().skip(1).mapToLong(Segment::size).sum();
        firstFrameBytes = frames.isEmpty() ? 0 : frames.getFirst().size();
        lastNumber = frames.isEmpty() ? 0 : frames.getLast().number();
        lastAt = frames.isEmpty() ? Instant.EPOCH : frames.getLast().at();
    }

    private List<Segment> find() throws IOException {
        var found = new ArrayList<Segment>();
        if (!Files.isDirectory(folder)) {
            return found;
        }
        Files.deleteIfExists(unfinished());
        var pattern = Pattern.compile(name + "-(\\d{1,18})-(\\d{1,18})-(\\d{1,18})");
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                var match = pattern.matcher(String.valueOf(file.getFileName()));
                if (match.matches()) {
                    var at = Instant.ofEpochMilli(Long.parseLong(match.group(3)));
                    found.add(new Segment(file, Long.parseLong(match.group(1)),
                            Long.parseLong(match.group(2)), at));
                }
            }
        }
        found.sort(Comparator.comparingLong(Segment::sequence));
        return found;
    }

    /** The segments, oldest first. */
    List<Segment> segments() {
        return List.copyOf(segments);
    }

    /** The number of the last frame; 0 for an empty journal. */
    long lastNumber() {
        return lastNumber;
    }

    Instant lastAt() {
        return lastAt;
    }

    boolean needsSegment(Instant at) {
        return segments.isEmpty() || end - firstFrameBytes > limitBytes / SEGMENTS_IN_LIMIT
                || at.isAfter(segments.getLast().at().plus(SEGMENT_AGE));
    }

    /** Appends a frame, in a new segment if the last one is full. */
    void add(JournalFrame frame) throws IOException {
        if (needsSegment(frame.at())) {
            begin(frame);
        } else {
            append(frame);
        }
    }

    /** Begins a new segment with this frame. */
    void begin(JournalFrame frame) throws IOException {
        long sequence = segments.isEmpty() ? 1 : segments.getLast().sequence() + 1;
        if (!segments.isEmpty()) {
            cutTornEnd(segments.getLast());
            olderBytes += segments.getLast().size();
        }
        var file = folder.resolve(
                name + "-" + sequence + "-" + frame.number() + "-" + Math.max(0, frame.at().toEpochMilli()));
        Files.createFile(file, OWNER_ONLY);
        segments.add(new Segment(file, sequence, frame.number(), frame.at()));
        end = 0;
        firstFrameBytes = frame.size();
        append(frame);
    }

    private void cutTornEnd(Segment segment) throws IOException {
        long whole = Math.max(end, segment.frames().stream().mapToLong(JournalFrame::size).sum());
        try (var channel = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            channel.truncate(whole);
        }
    }

    /** Appends a frame to the last segment. */
    void append(JournalFrame frame) throws IOException {
        if (frame.size() > limitBytes / FRAMES_IN_LIMIT) {
            throw new IOException("a record of " + frame.size() + " bytes is too large for the " + name);
        }
        dropBefore(_ -> olderBytes + end + frame.size() > limitBytes || segments.size() > MOST_SEGMENTS);
        try (var channel = FileChannel.open(segments.getLast().file(), StandardOpenOption.WRITE)) {
            write(channel.position(end), frame);
            channel.truncate(end + frame.size());
        }
        end += frame.isMark() ? 0 : frame.size();
        lastAt = frame.at();
        lastNumber = frame.number();
    }

    private static void write(FileChannel channel, JournalFrame frame) throws IOException {
        var bytes = frame.bytes();
        while (bytes.hasRemaining()) {
            channel.write(bytes);
        }
    }

    /** Puts the last segment on the disk. */
    void sync() throws IOException {
        if (!segments.isEmpty()) {
            DurableFile.force(segments.getLast().file());
        }
    }

    /** Deletes the oldest segments while the predicate accepts their successor as the first. */
    void dropBefore(Predicate<Segment> mayBeFirst) throws IOException {
        while (segments.size() > 1 && mayBeFirst.test(segments.get(1))) {
            var oldest = segments.removeFirst();
            olderBytes -= oldest.size();
            Files.deleteIfExists(oldest.file());
        }
    }

    /** Replaces each segment in which a frame changes, atomically. */
    void rewrite(Rewrite rewrite) throws IOException {
        for (var segment : segments) {
            var before = segment.frames();
            var after = new ArrayList<JournalFrame>();
            for (var frame : before) {
                after.add(rewrite.of(frame));
            }
            if (!after.equals(before)) {
                replace(segment, after);
            }
        }
        load();
    }

    private void replace(Segment segment, List<JournalFrame> frames) throws IOException {
        try (var channel = FileChannel.open(unfinished(),
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OWNER_ONLY)) {
            for (var frame : frames) {
                write(channel, frame);
            }
            channel.force(false);
        }
        Files.move(unfinished(), segment.file(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path unfinished() {
        return folder.resolve(name + ".new");
    }

    void clear() throws IOException {
        for (var segment : segments) {
            Files.deleteIfExists(segment.file());
        }
        load();
    }
}
