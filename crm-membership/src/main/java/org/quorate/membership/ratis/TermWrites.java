package org.quorate.membership.ratis;

import java.io.IOException;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;

/**
 * Stores a replica's terms and votes one at a time, and never an older over a newer. An election that Ratis
 * begins stores its term without the division's monitor. If that thread is held up while the replica votes in
 * a later term, it would erase that vote, and after a restart the replica could vote there again.
 */
final class TermWrites implements RaftStorageMetadataFile {

    private final RaftStorageMetadataFile file;
    private RaftStorageMetadata newest = RaftStorageMetadata.getDefault();

    private TermWrites(RaftStorageMetadataFile file) {
        this.file = file;
    }

    /** Makes this log store its terms through the returned object. */
    static TermWrites of(RaftLog log, RaftStorage storage) {
        var writes = new TermWrites(storage.getMetadataFile());
        RatisInternals.storeIn(log, new Storage(storage, writes));
        return writes;
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        return file.getMetadata();
    }

    /** An outdated write repeats the newest one, which may have failed. */
    @Override
    public synchronized void persist(RaftStorageMetadata next) throws IOException {
        boolean hasVote = !next.getVotedFor().toString().isEmpty();
        if (next.getTerm() > newest.getTerm() || (next.getTerm() == newest.getTerm() && hasVote)) {
            newest = next;
        }
        file.persist(newest);
    }

    /** The newest term whose write has ended, whether or not it has reached the disk. */
    synchronized long newestTerm() {
        return newest.getTerm();
    }

    private record Storage(RaftStorage storage, TermWrites writes) implements RaftStorage {

        @Override
        public RaftStorageMetadataFile getMetadataFile() {
            return writes;
        }

        @Override
        public void initialize() throws IOException {
            storage.initialize();
        }

        @Override
        public RaftStorageDirectory getStorageDir() {
            return storage.getStorageDir();
        }

        @Override
        public CorruptionPolicy getLogCorruptionPolicy() {
            return storage.getLogCorruptionPolicy();
        }

        @Override
        public void close() throws IOException {
            storage.close();
        }
    }
}
