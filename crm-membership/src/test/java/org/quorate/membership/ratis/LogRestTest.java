package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.junit.jupiter.api.Test;

/** Ratis appends one more entry to a log that is not at rest. That entry could overtake a vote request. */
final class LogRestTest {

    private final List<LogEntryProto> log = new ArrayList<>();

    @Test
    void theLogIsAtRestOnceMetadataRecordsTheLastCommit() throws RaftLogIOException {
        command();
        assertThat(atRest()).isFalse();

        commit(0);
        assertThat(atRest()).isTrue();
    }

    @Test
    void metadataOfAnEarlierCommitIsNotEnough() throws RaftLogIOException {
        command();
        command();
        commit(0);
        assertThat(atRest()).isFalse();

        commit(1);
        assertThat(atRest()).isTrue();
    }

    @Test
    void aMetadataEntryNeedsNoFurtherMetadata() throws RaftLogIOException {
        command();
        commit(0);
        commit(0);
        assertThat(atRest()).isTrue();

        command();
        assertThat(atRest()).isFalse();
    }

    @Test
    void aLogWhoseLastEntryWasPurgedIsNotAtRest() throws RaftLogIOException {
        assertThat(LogRest.isAtRest(7, _ -> null)).isFalse();
    }

    private boolean atRest() throws RaftLogIOException {
        return LogRest.isAtRest(log.size() - 1, index -> log.get((int) index));
    }

    private void command() {
        log.add(LogEntryProto.newBuilder().setIndex(log.size())
                .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance()).build());
    }

    private void commit(long index) {
        log.add(LogEntryProto.newBuilder().setIndex(log.size())
                .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(index)).build());
    }
}
