package org.quorate.membership.ratis;

import java.io.ObjectInputFilter;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;

/** What Ratis would let any peer do, and no honest one does. Thread-safe. */
final class PeerLimits {

    private static final Pattern TRANSFER = Pattern.compile("[0-9a-f-]{1,64}");
    private static final Pattern SNAPSHOT = Pattern.compile("sm/snapshot\\.\\d{1,19}_\\d{1,19}");

    static {
        // Ratis deserializes the exceptions in a peer's replies.
        if (ObjectInputFilter.Config.getSerialFilter() == null) {
            ObjectInputFilter.Config.setSerialFilter(PeerLimits::exceptionsOnly);
        }
    }

    private final SignedState state;
    private volatile RaftServer.@Nullable Division division;

    PeerLimits(SignedState state) {
        this.state = state;
    }

    void follow(RaftServer.Division started) {
        division = started;
    }

    private static ObjectInputFilter.Status exceptionsOnly(ObjectInputFilter.FilterInfo read) {
        var type = read.serialClass();
        while (type != null && type.isArray()) {
            type = type.componentType();
        }
        return type == null || type.isPrimitive() || Throwable.class.isAssignableFrom(type)
                || List.of("java.lang", "java.util", "java.util.concurrent", "org.apache.ratis.protocol")
                        .contains(type.getPackageName())
                                ? ObjectInputFilter.Status.ALLOWED
                                : ObjectInputFilter.Status.REJECTED;
    }

    /** Ratis would write a snapshot's file wherever the leader says. */
    static Optional<String> strayFile(Object message) {
        return message instanceof InstallSnapshotRequestProto request && request.hasSnapshotChunk()
                && !(TRANSFER.matcher(request.getSnapshotChunk().getRequestId()).matches()
                        && request.getSnapshotChunk().getFileChunksList().stream()
                                .allMatch(chunk -> SNAPSHOT.matcher(chunk.getFilename()).matches()))
                                        ? Optional.of("that is not the name of a snapshot")
                                        : Optional.empty();
    }

    /**
     * A restricted arbiter must not send commands, nor write the part of a log in which unsigned entries
     * count.
     */
    Optional<String> ofRestrictedArbiter(Object message) {
        if (message instanceof RemoteCommandMethod) {
            return Optional.of("a restricted arbiter sends no remote command");
        }
        if (!(message instanceof AppendEntriesRequestProto
                || message instanceof InstallSnapshotRequestProto)) {
            return Optional.empty();
        }
        if (state.keyring().isEmpty()) {
            return Optional.of("this voter takes its first entries only from a data node");
        }
        return message instanceof AppendEntriesRequestProto request
                && request.getEntriesList().stream().anyMatch(this::replacesCommitted)
                        ? Optional.of("an entry differs from a committed one")
                        : Optional.empty();
    }

    private boolean replacesCommitted(LogEntryProto entry) {
        var known = division;
        if (known == null || entry.getIndex() > known.getRaftLog().getLastCommittedIndex()) {
            return false;
        }
        var own = known.getRaftLog().getTermIndex(entry.getIndex());
        return own != null && !own.equals(TermIndex.valueOf(entry));
    }
}
