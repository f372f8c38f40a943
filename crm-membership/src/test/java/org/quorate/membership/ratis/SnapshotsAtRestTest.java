package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.StorageImplUtils;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotsAtRestTest {

    private final Snapshots snapshots = new Snapshots();
    private final BlockingQueue<Thread> writers = new LinkedBlockingQueue<>();
    private final List<Long> asked = new ArrayList<>();
    @AutoClose
    private final RaftStorage storage;
    private int stateBytes = 100;

    SnapshotsAtRestTest(@TempDir Path folder) throws IOException {
        storage = StorageImplUtils.newRaftStorage(folder.toFile(), SizeInBytes.ZERO,
                RaftStorage.StartupOption.FORMAT, CorruptionPolicy.EXCEPTION);
        storage.initialize();
        snapshots.init(storage);
    }

    private Optional<SignedState.Earlier> state(TermIndex at) {
        asked.add(at.getIndex());
        return Optional.of(new SignedState.Earlier(at, taker -> {
            writers.add(Thread.currentThread());
            if (stateBytes < 0) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
            taker.accept(new byte[stateBytes]);
        }));
    }

    private void restAt(long... indexes) throws InterruptedException {
        for (long index : indexes) {
            snapshots.takeAtRest(TermIndex.valueOf(1, index), 0, this::state);
            if (asked.contains(index)) {
                writers.take().join();
            }
        }
    }

    @Test
    void oneIsTakenWhenItSparesEnoughEntriesAndTwoAreKept() throws InterruptedException {
        restAt(31, 32, 63, 64, 100);

        assertThat(asked).containsExactly(32L, 64L, 100L);
        assertThat(storage.getStorageDir().getStateMachineDir().list()).containsOnly("snapshot.1_64",
                "snapshot.1_64.md5", "snapshot.1_100", "snapshot.1_100.md5");
    }

    @Test
    void aLargeStateNeedsMoreEntries() throws InterruptedException {
        stateBytes = 500 << 10;

        restAt(40, 571, 572);

        assertThat(asked).containsExactly(40L, 572L);
    }

    @Test
    void aLongLogIsLeftToTheSnapshotThatPurges() throws InterruptedException {
        restAt(20_001);

        assertThat(asked).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {100, -1})
    void ratisGetsNeitherItsResultNorItsFailure(int bytes) throws InterruptedException {
        stateBytes = bytes;
        restAt(40);
        stateBytes = 100;

        long taken = await().until(() -> snapshots.take(TermIndex.valueOf(1, 50), this::state),
                index -> index >= 0);

        assertThat(taken).isEqualTo(50);
    }
}
