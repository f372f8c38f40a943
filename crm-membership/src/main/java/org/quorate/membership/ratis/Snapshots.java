package org.quorate.membership.ratis;

import static org.quorate.membership.ratis.SnapshotFolders.UNFINISHED;
import static org.quorate.membership.ratis.SnapshotFolders.below;
import static org.quorate.membership.ratis.SnapshotFolders.clear;
import static org.quorate.membership.ratis.SnapshotFolders.deleteUnfinished;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotRetentionPolicy;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.AgreedState.Image;
import org.quorate.membership.priority.Threads;
import org.quorate.membership.setup.DurableFile;

/**
 * Stores snapshots of the state. The log waits for a small snapshot. A large one continues on its own thread,
 * and the log is purged once it is complete. Everything else runs on Ratis' apply thread.
 */
final class Snapshots extends SimpleStateMachineStorage {

    /** The longest time that a snapshot may delay the applying of entries. */
    private static final Duration MAX_APPLY_DELAY = Duration.ofMillis(500);
    /** If the previous snapshot had more bytes than this, the log does not wait at all. */
    private static final long LARGE = 4 << 20;
    /** The number of entries between a failed snapshot (as on a full disk) and the next attempt. */
    private static final long AFTER_FAILURE = 100;
    /** How long an abandoned snapshot may take to end. Only a stalled disk needs it. */
    private static final Duration END_LIMIT = Duration.ofSeconds(20);
    private static final long NONE = -1;
    /** A snapshot at rest must spare a start this many entries, and one for each KiB of the last snapshot. */
    private static final long LEAST_SPARED = 32;
    private static final long BYTES_PER_SPARED = 1024;
    /** A start counts Ratis' entries from the newest snapshot, so crashes could put off every purge. */
    private static final long MOST_UNPURGED = 20_000;
    private static final SnapshotRetentionPolicy KEEP_TWO = new SnapshotRetentionPolicy() {

        @Override
        public int getNumSnapshotsRetained() {
            return 2;
        }
    };

    private final Object names = new Object();
    /** The folder in which Ratis collects a snapshot from the leader until it is complete. */
    private Path received = Path.of("");
    private @Nullable Writing writing;
    private long waitUntil;
    private long notBefore;
    /** Whether {@link #writing} was begun at rest, so that nobody asks for its result. */
    private boolean isUnasked;

    /** A snapshot in progress. Cancelling its task ends the writer at the next part. */
    private final class Writing {

        final FutureTask<Long> task;
        final CountDownLatch ended = new CountDownLatch(1);

        Writing(SignedState.Earlier state) {
            task = new FutureTask<>(() -> write(state.at(), taker -> state.image().writeTo(part -> {
                endIfAbandoned();
                taker.accept(part);
            })));
        }

        void start() {
            Threads.start(Thread.ofPlatform().name("snapshot").daemon(), () -> {
                task.run();
                ended.countDown();
            });
        }

        private void endIfAbandoned() {
            if (task.isCancelled()) {
                throw new CancellationException("the snapshot is no longer needed");
            }
        }
    }

    @Override
    public void init(RaftStorage storage) throws IOException {
        received = storage.getStorageDir().getTmpDir().toPath();
        clear(received);
        deleteUnfinished(storage.getStorageDir().getStateMachineDir().toPath());
        super.init(storage);
    }

    /**
     * Starts a snapshot, or checks the one in progress.
     *
     * @return the index of the completed snapshot, or -1; Ratis then asks again after each entry
     */
    long take(TermIndex at, Function<TermIndex, Optional<SignedState.Earlier>> state) throws IOException {
        forgetUnasked();
        if (writing == null) {
            var last = getLatestSnapshot();
            var due = Optional.of(at).filter(_ -> at.getIndex() >= notBefore).flatMap(state)
                    .filter(one -> last == null || one.at().equals(at)
                            || one.at().getIndex() > last.getIndex());
            if (due.isEmpty()) {
                return NONE;
            }
            writing = new Writing(due.get());
            isUnasked = false;
            boolean isLarge = last != null && last.getFile().getFileSize() > LARGE;
            waitUntil = System.nanoTime() + (isLarge ? 0 : MAX_APPLY_DELAY.toNanos());
            writing.start();
        }
        try {
            long index = writing.task.get(Math.max(0, waitUntil - System.nanoTime()), TimeUnit.NANOSECONDS);
            writing = null;
            return index;
        } catch (TimeoutException e) {
            return NONE;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return NONE;
        } catch (ExecutionException e) {
            writing = null;
            notBefore = at.getIndex() + AFTER_FAILURE;
            throw new IOException("no snapshot at " + at + ": " + e.getCause(), e);
        }
    }

    /**
     * Starts a snapshot if that spares the next start enough entries. Nothing waits for it, and nothing is
     * purged: a node that was away needs the entries for its history.
     */
    void takeAtRest(TermIndex at, long firstInLog, Function<TermIndex, Optional<SignedState.Earlier>> state) {
        forgetUnasked();
        if (writing != null || at.getIndex() - firstInLog > MOST_UNPURGED) {
            return;
        }
        var last = getLatestSnapshot();
        long due = LEAST_SPARED
                + (last == null ? 0 : last.getIndex() + last.getFile().getFileSize() / BYTES_PER_SPARED);
        Optional.of(at).filter(_ -> at.getIndex() >= due).flatMap(state).filter(one -> one.at().equals(at))
                .map(Writing::new).ifPresent(begun -> {
                    begun.start();
                    writing = begun;
                    isUnasked = true;
                });
    }

    /** If it has failed, the next start only takes longer. */
    private void forgetUnasked() {
        if (isUnasked && writing != null && writing.task.isDone()) {
            writing = null;
        }
    }

    /** Ends the snapshot in progress, so that nothing writes to the folder afterwards. */
    void abandon() {
        var old = writing;
        writing = null;
        if (old != null) {
            old.task.cancel(false);
            try {
                var _ = old.ended.await(END_LIMIT.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Syncs a received snapshot to disk. Ratis does not, and it purges the log as soon as the snapshot is
     * renamed.
     */
    void syncReceived() throws IOException {
        for (var file : below(received)) {
            DurableFile.force(file);
        }
    }

    /** Judges a file. */
    interface Check {

        boolean passes(Path file) throws IOException;
    }

    /** Deletes each received snapshot that fails, as those of broken transfers do. Throws if none is left. */
    void keepReceived(Check check) throws IOException {
        boolean isAnyLeft = false;
        for (var file : below(received)) {
            if (Files.isRegularFile(file) && !file.toString().endsWith(MD5FileUtil.MD5_SUFFIX)) {
                if (passes(check, file)) {
                    isAnyLeft = true;
                } else {
                    Files.delete(file);
                }
            }
        }
        if (!isAnyLeft) {
            clear(received);
            throw new IOException("no data node has signed it, or it is older than this node's state");
        }
    }

    private static boolean passes(Check check, Path file) {
        try {
            return check.passes(file);
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /** Called when a received snapshot replaces the state. */
    void replaced() throws IOException {
        abandon();
        notBefore = 0;
        DurableFile.force(received.resolveSibling(""));
        clear(received);
    }

    /** Writes the digest first, because a snapshot without a digest would look like a damaged one. */
    private long write(TermIndex at, Image image) throws IOException {
        var file = getSnapshotFile(at.getTerm(), at.getIndex()).toPath();
        var unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
        try {
            var digest = writeDurably(unfinished, image);
            synchronized (names) {
                MD5FileUtil.saveMD5File(file.toFile(), digest);
                Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
            }
            DurableFile.force(file.resolveSibling(""));
            updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, digest), at));
            cleanupOldSnapshots(KEEP_TWO);
            return at.getIndex();
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private static MD5Hash writeDurably(Path file, Image image) throws IOException {
        var digest = MD5FileUtil.newMD5();
        try (var channel = FileChannel.open(file, StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            image.writeTo(part -> {
                digest.update(part);
                write(channel, ByteBuffer.wrap(part));
            });
            channel.force(true);
        } catch (UncheckedIOException e) {
            throw new IOException(e.getCause());
        }
        return MD5Hash.newInstance(digest.digest());
    }

    private static void write(FileChannel channel, ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Takes the lock, because Ratis would delete the digest of a snapshot that is about to be renamed. */
    @Override
    public void cleanupOldSnapshots(SnapshotRetentionPolicy policy) throws IOException {
        synchronized (names) {
            super.cleanupOldSnapshots(policy);
        }
    }
}
