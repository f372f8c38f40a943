package org.quorate.membership.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.protocol.RaftPeer;
import org.junit.jupiter.api.Test;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.VoterMarker;

class PeerAddressesTest {

    private static final NodeName N2 = new NodeName("n2");
    private static final NodeName N3 = new NodeName("n3");
    private static final HostPort PLACE = new HostPort("10.0.0.3", 7480);

    private final PeerAddresses peerAddresses = new PeerAddresses(Map.of(N3, PLACE));

    private static RaftPeer peer(NodeName node, HostPort at) {
        return RaftPeer.newBuilder().setId(VoterMarker.peerId(new UUID(1, 2), node, 1))
                .setAddress(at.toString())
                .build();
    }

    @Test
    void usesTheSettingsUntilTheLogHasAConfiguration() {
        assertThat(peerAddresses.at(PLACE)).containsExactly(N3);

        peerAddresses.knownBy(() -> List.of(peer(N2, PLACE)));

        assertThat(peerAddresses.at(PLACE)).containsExactly(N2);
    }

    /** A new voter reuses a former voter's address, and is not among the log's peers yet. */
    @Test
    void aNewVoterAtAReusedAddressIsNotMistakenForTheOldOne() {
        peerAddresses.knownBy(() -> List.of(peer(N2, new HostPort("10.0.0.2", 7480))));

        assertThat(peerAddresses.at(PLACE)).isEmpty();
    }
}
