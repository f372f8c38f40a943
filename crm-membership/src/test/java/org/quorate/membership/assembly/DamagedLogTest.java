package org.quorate.membership.assembly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;

/** A voter refuses to start if its log was damaged while it was down. It starts if the log is intact. */
@Tag("clusters")
class DamagedLogTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final int HEADER = 8;
    /** Enough entries for a snapshot and a purge: see RaftOptions. */
    private static final int MANY = 1200;
    /**
     * Enough entries to fill a segment, but too few for a snapshot, whose files would change during a copy.
     */
    private static final int FEW = 600;
    private static final int AT_ONCE = 200;
    /** The padding of an entry. A few hundred such entries fill a segment. */
    private static final String LONG = "x".repeat(2000);

    @TempDir
    Path folder;

    @AutoClose
    private TestCluster cluster = new TestCluster(Path.of("unset"));

    private TestCluster.Node started() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1").insecure();
        return cluster.start("n1");
    }

    /** Simulates a power loss by undoing the effects of a clean stop, such as its snapshot. */
    private void crashAfter(int commands) throws IOException, LogStartFailed {
        var node = started();
        agree(node, commands);
        if (commands == MANY) {
            await().atMost(TestCluster.LIMIT)
                    .until(() -> !find("snapshot.*md5").isEmpty() && find("log_0-.*").isEmpty());
        }
        var asItIs = folder.resolve("as-it-is");
        DiskEdits.copy(cluster.dataFolder(N1), asItIs);
        cluster.crash(node);
        DiskEdits.delete(cluster.dataFolder(N1));
        Files.move(asItIs, cluster.dataFolder(N1));
    }

    private static void agree(TestCluster.Node node, int commands) {
        for (int begun = 0; begun < commands; begun += AT_ONCE) {
            var answers = new ArrayList<CompletableFuture<Submission>>();
            for (int i = begun; i < Math.min(commands, begun + AT_ONCE); i++) {
                var line = ("line " + i + LONG).getBytes(StandardCharsets.US_ASCII);
                answers.add(node.membership().log().submit(line, TestCluster.LIMIT).toCompletableFuture());
            }
            answers.forEach(answer -> assertThat(answer.join()).isInstanceOf(Submission.Agreed.class));
        }
    }

    private List<Path> find(String pattern) throws IOException {
        return find(cluster.dataFolder(N1), pattern);
    }

    private static List<Path> find(Path data, String pattern) throws IOException {
        try (var files = Files.walk(data)) {
            var found = new ArrayList<>(
                    files.filter(file -> file.getFileName().toString().matches(pattern)).toList());
            found.sort((one, other) -> Long.compare(number(one), number(other)));
            return found;
        }
    }

    /** The last number of a file's name, by which segments and snapshots are ordered. */
    private static long number(Path file) {
        var name = file.getFileName().toString().replaceAll("\\.md5$", "");
        return Long.parseLong(name.replaceAll("^.*[^0-9]", ""));
    }

    private Path open() throws IOException {
        return find("log_inprogress_.*").getLast();
    }

    /** One character for each byte, to find a command in. The other entries vary with timing. */
    private static String text(Path log) throws IOException {
        return Files.readString(log, StandardCharsets.ISO_8859_1);
    }

    private ThrowingCallable start() {
        return () -> cluster.start("n1");
    }

    private void startsWith(int lines) throws LogStartFailed {
        var state = cluster.start("n1").state();
        await().atMost(TestCluster.LIMIT).until(() -> state.lines().size() == lines);
    }

    private void refuses(String what, Path file) {
        assertThatThrownBy(start()).isInstanceOf(LogStartFailed.class).hasMessageContaining(what)
                .hasMessageContaining(file.toString().replaceAll("/$", ""))
                .hasMessageContaining("crm cluster replace")
                .hasMessageContaining("quorated rejoin");
    }

    @Test
    void aTruncatedLogIsDetected() throws IOException, LogStartFailed {
        crashAfter(30);
        var log = open();
        DiskEdits.truncate(log, text(log).indexOf("line 15x"));

        refuses("the log is truncated", log.resolveSibling(""));
    }

    @Test
    void aZeroedLogTailIsDetected() throws IOException, LogStartFailed {
        crashAfter(30);
        var log = open();
        long size = Files.size(log);
        // Zeros from the start of an entry would look like a truncated log, so they begin inside one.
        DiskEdits.truncate(log, text(log).indexOf("line 15x"));
        DiskEdits.truncate(log, size);

        refuses("the log is damaged", log);
    }

    @Test
    void aSegmentWithoutAnEntryIsFound() throws IOException, LogStartFailed {
        crashAfter(30);
        var log = open();
        DiskEdits.truncate(log, HEADER);

        refuses("the log is truncated", log.resolveSibling(""));
    }

    @Test
    void aMissingSegmentIsFound() throws IOException, LogStartFailed {
        crashAfter(30);
        var log = open();
        Files.delete(log);

        refuses("the log is truncated", log.resolveSibling(""));
    }

    @Test
    void aFlippedBitAnywhereInTheLogIsDetected() throws IOException, LogStartFailed {
        crashAfter(5);
        var log = open();
        var whole = Files.readAllBytes(log);
        // What follows the last command may not be applied yet, and may then be lost.
        int end = text(log).lastIndexOf(LONG) + LONG.length();
        for (int at = 0; at < end; at += 37) {
            DiskEdits.flip(log, at);
            int where = at;
            assertThatThrownBy(start()).as("byte %d of %d", where, end).isInstanceOf(LogStartFailed.class)
                    .hasMessageContaining("crm cluster replace");
            Files.write(log, whole);
        }
        startsWith(5);
    }

    @Test
    void anEmptiedSegmentBeforeTheLastIsFound() throws IOException, LogStartFailed {
        crashAfter(FEW);
        var closed = find("log_[0-9]+-[0-9]+").getFirst();
        DiskEdits.truncate(closed, HEADER);
        var before = Files.readAllBytes(closed);

        refuses("the log is damaged", closed);

        assertThat(closed).hasBinaryContent(before);
    }

    @Test
    void aDamagedSnapshotIsFound() throws IOException, LogStartFailed {
        crashAfter(MANY);
        var snapshot = find("snapshot\\.[0-9_]+").getLast();
        DiskEdits.flip(snapshot, Files.size(snapshot) / 2);

        refuses("the snapshot of the state is damaged", snapshot);
    }

    @Test
    void aTruncatedSnapshotIsDetected() throws IOException, LogStartFailed {
        crashAfter(MANY);
        var snapshot = find("snapshot\\.[0-9_]+").getLast();
        DiskEdits.truncate(snapshot, Files.size(snapshot) - 1);

        refuses("the snapshot of the state is damaged", snapshot);
    }

    @Test
    void missingSnapshotsAreFound() throws IOException, LogStartFailed {
        crashAfter(MANY);
        for (var snapshot : find("snapshot\\..*")) {
            Files.delete(snapshot);
        }

        refuses("is missing", find("log_.*").getFirst().resolveSibling(""));
    }

    /** Ratis installs a received snapshot with two renames. */
    @Test
    void anInterruptedSnapshotInstallationIsRolledBack() throws IOException, LogStartFailed {
        crashAfter(MANY);
        var snapshots = find("snapshot\\.[0-9_]+").getLast().resolveSibling("");
        Files.move(snapshots, snapshots.resolveSibling("sm.tmp20261219_001122_333"));

        startsWith(MANY);

        assertThat(find("sm\\.tmp.*")).isEmpty();
    }

    /** On a full disk Ratis leaves the file empty, or with its first bytes. */
    @ParameterizedTest
    @ValueSource(ints = {0, 9})
    void aTruncatedPeersFileIsTakenFromTheLog(int bytes) throws IOException, LogStartFailed {
        crashAfter(5);
        DiskEdits.truncate(find("raft-meta\\.conf").getFirst(), bytes);

        startsWith(5);
    }

    /** The voters of the settings are no substitute, because the cluster may have changed them since. */
    @Test
    void anEmptiedPeersFileIsRefusedIfTheLogNamesNoPeers() throws IOException, LogStartFailed {
        crashAfter(MANY);
        var peers = find("raft-meta\\.conf").getFirst();
        DiskEdits.truncate(peers, 0);

        refuses("the list of voters is damaged", peers);
    }

    @Test
    void anEmptiedPeersFileIsRepairedBeforeTheLogIsPurged() throws IOException, LogStartFailed {
        var node = started();
        assertThat(node.submit("first")).isInstanceOf(Submission.Agreed.class);
        var peers = find("raft-meta\\.conf").getFirst();
        var whole = Files.readAllBytes(peers);
        Files.write(peers, new byte[0]);

        agree(node, MANY);

        await().atMost(TestCluster.LIMIT).until(() -> !find("snapshot.*md5").isEmpty());
        assertThat(peers).hasBinaryContent(whole);
    }

    /** A mark that was created on a full disk is empty. */
    @Test
    void anEmptyAppliedMarkIsIgnored() throws IOException, LogStartFailed {
        crashAfter(5);
        Files.write(find("applied").getFirst(), new byte[0]);

        startsWith(5);
    }

    /** A crash may come between writing a snapshot and its digest. */
    @Test
    void aSnapshotThatWasNotFinishedDoesNoHarm() throws IOException, LogStartFailed {
        crashAfter(MANY);
        var snapshot = find("snapshot\\.[0-9_]+").getLast();
        long last = number(snapshot);
        var newer = snapshot.resolveSibling(
                snapshot.getFileName().toString().replaceAll("[0-9]+$", Long.toString(last + 1)));
        Files.copy(snapshot.resolveSibling(snapshot.getFileName() + ".md5"),
                newer.resolveSibling(newer.getFileName() + ".md5"));
        Files.copy(snapshot, newer.resolveSibling(newer.getFileName() + ".writing"));

        startsWith(MANY);
    }

    @Test
    void anOldCopyOfTheLogAloneIsFound() throws IOException, LogStartFailed {
        crashAfter(5);
        var log = open();
        var old = Files.copy(log, folder.resolve("old"));
        var node = cluster.start("n1");
        for (int i = 0; i < 5; i++) {
            assertThat(node.submit("later " + i)).isInstanceOf(Submission.Agreed.class);
        }
        cluster.crash(node);
        for (var segment : find("log_.*")) {
            Files.delete(segment);
        }
        for (var snapshot : find("snapshot\\..*")) {
            Files.delete(snapshot);
        }
        Files.copy(old, log, StandardCopyOption.REPLACE_EXISTING);

        refuses("the log is truncated", log.resolveSibling(""));
    }

    @Test
    void aDamagedMarkIsFound() throws IOException, LogStartFailed {
        crashAfter(5);
        var mark = find("applied").getFirst();
        DiskEdits.flip(mark, 3);

        refuses("damaged", mark);
    }

    /** A crash may lose all or part of an entry that was never acknowledged. */
    @Test
    void aTornLastEntryIsTolerated() throws IOException, LogStartFailed {
        crashAfter(5);
        var log = open();
        int end = DiskEdits.written(log, HEADER);
        var bytes = Files.readAllBytes(log);
        var torn = Arrays.copyOf(bytes, end + 20);
        System.arraycopy(bytes, HEADER, torn, end, 20);
        Files.write(log, torn);

        startsWith(5);
    }

    /** The snapshot of a clean stop, or of a log at rest, holds all that the node has applied. */
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n1 n2 n3"})
    void aLogThatEndsBeforeItsSnapshotHasLostNothing(String nodes) throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, nodes.split(" ", -1)).insecure().startAll();
        agreeEverywhere("first");
        agreeEverywhere("cut off");
        var before = cluster.node("n1").state().lines();
        stopWithSnapshot(N1);
        DiskEdits.truncate(open(), Math.max(HEADER, text(open()).indexOf("cut off")));

        cluster.start("n1");
        agreeEverywhere("later");
        cluster.crash(cluster.node("n1"));
        cluster.start("n1");
        agreeEverywhere("last");

        assertThat(cluster.node("n1").state().lines()).containsSequence(before).contains("later", "last");
    }

    /** Ratis renames a received snapshot first, and purges the older log afterwards. */
    @Test
    void aCrashJustAfterASnapshotHasArrivedDoesNoHarm() throws IOException, LogStartFailed {
        cluster = new TestCluster(folder, "n1", "n2", "n3").insecure().startAll();
        agreeEverywhere("first");
        cluster.close(cluster.node("n1"));
        agreeEverywhere("missed");
        var sent = stopWithSnapshot(N2).resolveSibling("");
        var own = cluster.dataFolder(N1).resolve(cluster.dataFolder(N2).relativize(sent));
        DiskEdits.delete(own);
        DiskEdits.copy(sent, own);

        cluster.start("n1");
        agreeEverywhere("later");

        assertThat(cluster.node("n1").state().lines()).containsSubsequence("first", "missed", "later");
    }

    @Test
    void closedSegmentsThatEndBeforeTheSnapshotArePurgedToo() throws IOException, LogStartFailed {
        crashAfter(FEW);
        var current = open().resolveSibling("");
        var old = folder.resolve("old");
        DiskEdits.copy(current, old);
        cluster.start("n1");
        agreeEverywhere("later");
        stopWithSnapshot(N1);
        for (var segment : find("log_.*")) {
            Files.delete(segment);
        }
        for (var segment : find(old, "log_.*")) {
            Files.copy(segment, current.resolve(segment.getFileName()));
        }

        cluster.start("n1");
        agreeEverywhere("last");

        assertThat(cluster.node("n1").state().lines()).hasSizeGreaterThan(FEW).contains("later", "last");
        assertThat(find("log_0-.*")).isEmpty();
    }

    /** Returns the snapshot of all that the node has applied. A stop does not wait long for one. */
    private Path stopWithSnapshot(NodeName name) {
        var data = cluster.dataFolder(name);
        return await().atMost(TestCluster.LIMIT).pollInSameThread().until(() -> {
            cluster.close(cluster.running.containsKey(name)
                    ? cluster.node(name.value())
                    : cluster.start(name.value()));
            long applied = ByteBuffer.wrap(Files.readAllBytes(data.resolve("applied"))).getLong();
            return find(data, "snapshot\\.[0-9]+_" + applied);
        }, found -> !found.isEmpty()).getFirst();
    }

    private void agreeEverywhere(String line) {
        await().atMost(TestCluster.LIMIT)
                .until(() -> cluster.leader().submit(line) instanceof Submission.Agreed);
        await().atMost(TestCluster.LIMIT).until(
                () -> cluster.running.values().stream()
                        .allMatch(node -> node.state().lines().contains(line)));
    }

    @Test
    void anIntactLogSurvivesRepeatedRestarts() throws IOException, LogStartFailed {
        crashAfter(MANY);
        for (int life : Collections.nCopies(3, 0)) {
            assertThat(life).isZero();
            var again = cluster.start("n1");
            assertThat(again.submit("more")).isInstanceOf(Submission.Agreed.class);
            cluster.crash(again);
        }
        startsWith(MANY + 3);
    }
}
