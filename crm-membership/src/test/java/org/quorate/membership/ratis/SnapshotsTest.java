package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ratis starts a snapshot when it closes, and a pair opens the same folder again at once. */
class SnapshotsTest {

    private static final int MOST_PARTS = 60_000;

    @TempDir
    Path folder;

    private final Snapshots snapshots = new Snapshots();
    private final CompletableFuture<Thread> writer = new CompletableFuture<>();
    private RaftStorage storage;

    @BeforeEach
    void beginASlowSnapshot() throws IOException {
        storage = StorageImplUtils.newRaftStorage(folder.toFile(), SizeInBytes.ZERO,
                RaftStorage.StartupOption.FORMAT, CorruptionPolicy.EXCEPTION);
        storage.initialize();
        snapshots.init(storage);
        assertThat(snapshots.take(TermIndex.valueOf(1, 7),
                at -> Optional.of(new SignedState.Earlier(at, taker -> {
                    writer.complete(Thread.currentThread());
                    for (int part = 0; part < MOST_PARTS; part++) {
                        taker.accept(new byte[1]);
                        LockSupport.parkNanos(1_000_000);
                    }
                })))).isNegative();
        writer.join();
    }

    @AfterEach
    void closeTheStorage() throws IOException {
        storage.close();
    }

    @Test
    void anAbandonedSnapshotLeavesNoWriterAndNoFile() throws InterruptedException {
        snapshots.abandon();

        assertNothingIsLeft();
    }

    @Test
    void aReceivedSnapshotEndsTheOneOfTheOldState() throws IOException, InterruptedException {
        snapshots.replaced();

        assertNothingIsLeft();
    }

    private void assertNothingIsLeft() throws InterruptedException {
        assertThat(storage.getStorageDir().getStateMachineDir()).isEmptyDirectory();
        // A thread lives for a moment after its last statement.
        assertThat(writer.join().join(Duration.ofSeconds(30))).isTrue();
    }
}
