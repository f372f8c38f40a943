package org.quorate.membership.ratis;

import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/** Checks whether a leader's log is at rest, that is, Ratis will append no entry of its own. */
final class LogRest {

    private LogRest() {}

    /** Returns the entry at an index, or null if the log does not have it or has purged it. */
    @FunctionalInterface
    interface Entries {

        @Nullable
        LogEntryProto at(long index) throws RaftLogIOException;
    }

    /**
     * After each commit the leader appends a metadata entry with the commit index. The log is at rest if it
     * ends with such an entry, and only metadata entries follow that commit index.
     */
    static boolean isAtRest(long last, Entries entries) throws RaftLogIOException {
        var entry = entries.at(last);
        if (entry == null || !entry.hasMetadataEntry()) {
            return false;
        }
        long told = entry.getMetadataEntry().getCommitIndex();
        long index = last;
        while (entry != null && entry.hasMetadataEntry() && index > told) {
            index--;
            entry = entries.at(index);
        }
        return index == told;
    }
}
