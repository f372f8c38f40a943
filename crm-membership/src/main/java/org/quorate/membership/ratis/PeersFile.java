package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;
import org.quorate.membership.setup.DurableFile;

/**
 * Guards Ratis' file raft-meta.conf, which lists the replicas. On a full disk Ratis leaves it truncated,
 * and cannot start from it. The configuration entry must not be purged from the log until the file is intact.
 */
final class PeersFile {

    static final String NAME = "raft-meta.conf";
    private static final String OF_FIRST_START = "raft-meta.bootstrap";

    private final Path file;
    private @Nullable LogEntryProto newest;

    /** @param current the folder of the log's segments */
    PeersFile(Path current) {
        file = current.resolve(NAME);
    }

    /**
     * Makes that peer the only replica, from the entry after {@code last} on. Of all lists that Ratis finds
     * here and in the log, the one with the highest index counts.
     */
    void reduceTo(RaftPeer sole, long last) throws IOException {
        store(LogEntryProto.newBuilder().setIndex(last + 1)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder().addPeers(sole.getRaftPeerProto()))
                .build());
    }

    /** Returns when that list of replicas is on disk. */
    void store(LogEntryProto entry) throws IOException {
        DurableFile.replace(file, entry.toByteArray());
    }

    /**
     * Removes what would keep Ratis from starting, and says whether the replicas are still known. A damaged
     * list is removed only if the log replaces it. The list of the first start is always removed: until the
     * first election the settings name the peers, and an operator may correct them.
     */
    boolean prepareStart(LogFiles log) throws IOException {
        Files.deleteIfExists(file.resolveSibling(OF_FIRST_START));
        if (Files.exists(file) && !isWhole()) {
            if (!log.impliesPeers()) {
                return false;
            }
            Files.delete(file);
        }
        return true;
    }

    /** Records the expected content, which Ratis has just written. */
    void expectContent(LogEntryProto entry) {
        newest = entry;
    }

    /** Repairs the file if it is damaged. Throws if that fails. */
    void repairIfDamaged() throws IOException {
        var entry = newest;
        if (entry != null && !isWhole()) {
            store(entry);
        }
    }

    private boolean isWhole() throws IOException {
        try {
            return Files.exists(file)
                    && LogEntryProto.parseFrom(Files.readAllBytes(file)).hasConfigurationEntry();
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }
}
