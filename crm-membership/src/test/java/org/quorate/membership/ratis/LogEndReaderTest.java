package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.raftlog.memory.MemoryRaftLog;
import org.junit.jupiter.api.Test;
import org.quorate.membership.lease.LogEnd;

class LogEndReaderTest {

    @Test
    void aWriterDoesNotHoldUpTheReader() throws IOException {
        var member = RaftGroupMemberId.valueOf(RaftPeerId.valueOf("n1"), RaftGroupId.randomId());
        try (var log = new MemoryRaftLog(member, () -> -1, new RaftProperties())) {
            log.open(-1, null);
            var reader = new LogEndReader(log);
            log.appendEntry(entry(0)).join();
            assertThat(reader.read()).isEqualTo(new LogEnd(1, 0));

            try (var _ = log.writeLock()) {
                log.appendEntry(entry(1)).join();
                assertThat(CompletableFuture.supplyAsync(reader::read)).succeedsWithin(Duration.ofMinutes(1))
                        .isEqualTo(new LogEnd(1, 0));
            }

            assertThat(reader.read()).isEqualTo(new LogEnd(1, 1));
        }
    }

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder().setTerm(1).setIndex(index).build();
    }
}
