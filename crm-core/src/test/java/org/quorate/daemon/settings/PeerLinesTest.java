package org.quorate.daemon.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.codec.CommandCodec;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.MemberRole;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.Voter;
import org.quorate.state.Voters;

class PeerLinesTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final String OWN = "peer.n1  =  \"node me:1 me:2\"  # by name";

    private static Voter voter(String name, String... hosts) {
        return new Voter(new NodeName(name), NodeStatus.Kind.NODE, 1, hosts[0] + ":1",
                Stream.of(hosts).map(host -> host + ":2").toList());
    }

    private static Voters voters(Voter... all) {
        return Voters.NONE.or(List.of(all), Instant.EPOCH);
    }

    @Test
    void onlyTheLinesOfVotersThatMovedLeftOrCameAreChanged() {
        var lines = List.of("# peer.old = x", OWN, "peer.n2=node old:1 old:2",
                "peer.n3 = node c:1  c:2 # rack 2",
                "peer.gone = node g:1 g:2", "data = data");

        assertThat(PeerLines.following(lines,
                voters(voter("n1", "a"), voter("n2", "b"), voter("n3", "c"), voter("n4", "d")), N1))
                .containsExactly(lines.get(0), OWN, "peer.n2 = node b:1 b:2", lines.get(3), "data = data",
                        "peer.n4 = node d:1 d:2");
    }

    @Test
    void theOwnLineFollowsAnAddedLink() {
        assertThat(PeerLines.following(List.of(OWN), voters(voter("n1", "a", "z")), N1))
                .containsExactly("peer.n1 = node a:1 a:2 z:2");
    }

    @Test
    void aDaemonUsesNoLinkWhoseNumberHasChangedUntilItRestarts() {
        var bound = Stream.of("a:2", "b:2", "c:2").map(HostPort::parse).toList();
        var places = new VoterAddresses(N1,
                new TreeMap<>(Map.of(N1, new PeerSettings(bound, HostPort.parse("a:1"), MemberRole.NODE))));
        var story = Story.ofMembers(2);

        story.apply(CommandCodec.decode(CommandCodec.encode(new Command.SetLinks("key",
                List.of(voter("n1", "a", "b", "c"), voter("n2", "x", "y", "z")),
                List.of(voter("n1", "a", "c"), voter("n2", "x", "z")), Instant.EPOCH))));

        assertThat(places.heartbeats(story.state()).get(new NodeName("n2")))
                .containsExactly(HostPort.parse("x:2"));
    }
}
