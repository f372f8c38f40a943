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
 * Guards Ratis' file raft-meta.conf, which lists the replicas. On a full disk Ratis 3.3.0 leaves it empty and
 * continues. The configuration entry must not be purged from the log until the file is intact.
 */
final class PeersFile {

    private final Path file;
    private @Nullable LogEntryProto newest;

    /** @param current the folder of the log's segments */
    PeersFile(Path current) {
        file = current.resolve("raft-meta.conf");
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
