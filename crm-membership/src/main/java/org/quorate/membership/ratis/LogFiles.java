package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.SizeInBytes;

/** The segments and snapshots of a log as they are on disk, read without Ratis' own server. */
final class LogFiles {

    private static final SizeInBytes LONGEST_ENTRY = SizeInBytes.valueOf("8MB");
    private static final int HEADER = 8;

    private final List<Segment> segments = new ArrayList<>();
    private final List<Snapshot> snapshots = new ArrayList<>();

    /** @param last the last index according to the file name; -1 while the segment is open */
    private record Segment(LogSegmentPath path, long first, long last) {

        String file() {
            return path.getPath().toString();
        }

        boolean isOpen() {
            return last < 0;
        }
    }

    private record Snapshot(Path file, long term, long index) {}

    private LogFiles() {}

    /** @param group the folder of a log, with "current" for its segments and "sm" for its snapshots */
    static LogFiles in(Path group) throws IOException {
        var found = new LogFiles();
        for (var file : list(group.resolve("current"))) {
            var path = LogSegmentPath.matchLogSegment(file);
            if (path != null) {
                found.segments.add(segment(path));
            }
        }
        for (var file : list(group.resolve("sm"))) {
            if (SimpleStateMachineStorage.SNAPSHOT_REGEX.matcher(name(file)).matches()) {
                var at = SimpleStateMachineStorage.getTermIndexFromSnapshotFile(file.toFile());
                found.snapshots.add(new Snapshot(file, at.getTerm(), at.getIndex()));
            }
        }
        found.segments.sort(Comparator.comparingLong(Segment::first));
        found.snapshots.sort(Comparator.comparingLong(Snapshot::index));
        return found;
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(Objects::nonNull).toList();
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /** Parses the name, log_FIRST-LAST or log_inprogress_FIRST. Ratis exposes the range in no other way. */
    private static Segment segment(LogSegmentPath path) {
        var name = name(path.getPath());
        var numbers = name.substring(name.lastIndexOf('_') + 1).split("-", -1);
        return new Segment(path, Long.parseLong(numbers[0]),
                numbers.length < 2 ? -1 : Long.parseLong(numbers[1]));
    }

    /** The first corrupted segment, if any. */
    Optional<String> damagedSegment() {
        return segments.stream().filter(LogFiles::isDamaged).map(Segment::file).findFirst();
    }

    /** Checks only the newest snapshot, because a starting server reads no other. */
    Optional<String> damagedSnapshot() {
        return snapshots.isEmpty() || isWhole(snapshots.getLast().file())
                ? Optional.empty()
                : Optional.of(snapshots.getLast().file().toString());
    }

    private static boolean isWhole(Path snapshot) {
        try {
            MD5FileUtil.verifySavedMD5(snapshot.toFile(), MD5FileUtil.computeMd5ForFile(snapshot.toFile()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isDamaged(Segment segment) {
        try {
            int entries = entries(segment);
            return !segment.isOpen() && entries != segment.last() - segment.first() + 1;
        } catch (IOException | IllegalStateException e) {
            return true;
        }
    }

    private static int entries(Segment segment) throws IOException {
        return entries(segment, _ -> {});
    }

    private static int entries(Segment segment, Consumer<LogEntryProto> taker) throws IOException {
        return LogSegment.readSegmentFile(segment.path().getPath().toFile(), segment.path().getStartEnd(),
                LONGEST_ENTRY, CorruptionPolicy.EXCEPTION, null, taker);
    }

    /** The submitted entries after that index. */
    SortedMap<Long, byte[]> entriesAfter(long index) throws IOException {
        var later = new TreeMap<Long, byte[]>();
        for (var segment : segments) {
            if (segment.isOpen() || segment.last() > index) {
                entries(segment, entry -> {
                    if (entry.getIndex() > index && entry.hasStateMachineLogEntry()) {
                        later.put(entry.getIndex(),
                                entry.getStateMachineLogEntry().getLogData().toByteArray());
                    }
                });
            }
        }
        if (snapshotIndex() > index) {
            throw new IOException("a snapshot up to " + snapshotIndex() + " has not been applied");
        }
        return later;
    }

    /** Term of the last entry that is in the log or in a snapshot; 0 when there is none. */
    long lastTerm() throws IOException {
        var last = new AtomicLong(snapshots.isEmpty() ? 0 : snapshots.getLast().term());
        for (var segment : segments) {
            entries(segment, entry -> last.accumulateAndGet(entry.getTerm(), Math::max));
        }
        return last.get();
    }

    /** Whether the peers follow from the entries: no snapshot hides any, or one after it names the peers. */
    boolean impliesPeers() throws IOException {
        var newest = new AtomicLong(-1);
        for (var segment : segments) {
            entries(segment, entry -> {
                if (entry.hasConfigurationEntry()) {
                    newest.set(entry.getIndex());
                }
            });
        }
        return snapshots.isEmpty() || newest.get() > snapshotIndex();
    }

    /** Finds a closed segment that is empty. Ratis would delete it silently and continue. */
    Optional<String> emptiedSegment() throws IOException {
        for (var segment : segments) {
            if (!segment.isOpen() && isEmpty(segment.path().getPath())) {
                return Optional.of(segment.file());
            }
        }
        return Optional.empty();
    }

    private static boolean isEmpty(Path file) throws IOException {
        try (var content = Files.newInputStream(file)) {
            var begin = content.readNBytes(HEADER + 1);
            return begin.length <= HEADER || begin[HEADER] == 0;
        }
    }

    /** The first entry that is missing between the newest snapshot and the log, or within the log. */
    Optional<Long> firstMissing() {
        long known = snapshotIndex();
        for (var segment : segments) {
            if (segment.first() > known + 1) {
                return Optional.of(known + 1);
            }
            known = Math.max(known, segment.last());
        }
        return Optional.empty();
    }

    private long snapshotIndex() {
        return snapshots.isEmpty() ? -1 : snapshots.getLast().index();
    }

    /** The open segment, if it ends before the newest snapshot does. */
    Optional<Path> overtakenSegment() throws IOException {
        if (segments.isEmpty() || segments.getLast().first() > snapshotIndex()) {
            return Optional.empty();
        }
        var newest = segments.getLast();
        return newest.isOpen() && end(newest) < snapshotIndex()
                ? Optional.of(newest.path().getPath())
                : Optional.empty();
    }

    private static long end(Segment segment) throws IOException {
        return segment.first() + entries(segment) - 1;
    }

    /** Index of the last entry that is in the log or in a snapshot. */
    long last() throws IOException {
        return segments.isEmpty() ? snapshotIndex() : Math.max(snapshotIndex(), end(segments.getLast()));
    }
}
