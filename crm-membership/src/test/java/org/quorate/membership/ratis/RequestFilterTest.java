package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.VoterMarker;

class RequestFilterTest {

    private static final RequestVoteRequestProto FROM_N2 = RequestVoteRequestProto.newBuilder()
            .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(ByteString.copyFromUtf8(
                    VoterMarker.peerId(new UUID(1, 2), new NodeName("n2"), 1))))
            .build();

    @Test
    void aClosingVoterTakesNoEntriesButStillVotes() {
        var entries = AppendEntriesRequestProto.getDefaultInstance();
        assertThat(RequestFilter.tooLate(entries, () -> false)).isEmpty();
        assertThat(RequestFilter.tooLate(entries, () -> true)).hasValue("this voter is closing");
        assertThat(RequestFilter.tooLate(FROM_N2, () -> true)).isEmpty();
    }

    @Test
    void aCertificateAuthenticatesOnlyTheNodeThatItNames() {
        assertThat(RequestFilter.forged(FROM_N2, Optional.of("n2"))).isEmpty();
        assertThat(RequestFilter.forged(FROM_N2, Optional.of("n1"))).hasValue("node n1 claims to be n2");
        assertThat(RequestFilter.forged(FROM_N2, Optional.empty())).isEmpty();
        assertThat(RequestFilter.forged("what a client sends", Optional.of("n1"))).isEmpty();
    }
}
