package org.quorate.daemon.enrolment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.FakeControl;
import org.quorate.api.control.Invitations.Role;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeldKeys;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.keys.NodeKeys;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.Pem;
import org.quorate.state.Voter;

class JoinRequestsTest {

    private static final NodeName NEW = new NodeName("n4");

    @TempDir
    private Path folder;
    private final FakeControl control = new FakeControl();
    private final PortProbe machine = new PortProbe();
    private final Instant made = Instant.now();
    private Instant now = made;
    private CertificateAuthority authority;
    private JoinToken token;
    private HeldKeys held;
    private KeyPair keys;
    private HostPort place;
    private final List<NodeName> restricted = new ArrayList<>();
    private String kind = "node";

    @BeforeEach
    void makeAToken() throws Exception {
        var setup = new ClusterSetup(folder);
        var first = new NodeName("n1");
        setup.make(new TreeSet<>(Set.of(first)));
        held = NodeKeys
                .open(setup.security(first), new HeldKeys.Bearer(first, HeldKeys.Part.NODE), "", folder)
                .held();
        authority = CertificateAuthority.open(folder.resolve("ca"));
        token = JoinToken.make(Pem.certificate(authority.own()));
        keys = Pem.newKeys();
        try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.74.82"))) {
            place = new HostPort("127.0.74.82", free.getLocalPort());
        }
        machine.listen(place);
        machine.echo(List.of(place));
        desk().expect(TokenBook.digest(token.text()), made.plusSeconds(60));
    }

    @AfterEach
    void end() throws IOException {
        machine.close();
    }

    /** A new one each time, as after a restart of the daemon. */
    private JoinRequests desk() {
        return new JoinRequests(control, new Keys(), () -> now, new TokenBook(folder.resolve("tokens")));
    }

    private JsonAt ask(KeyPair with, Duration ahead) throws Exception {
        var request = Json.object().put("secret", token.secret()).put("node", NEW.value()).put("kind", kind)
                .put("log", place.toString()).put("heartbeats", Json.texts(List.of(place)))
                .put("key", Pem.text(with.getPublic())).put("clock", now.plus(ahead).toString())
                .put("proof", JoinWire.proof(with.getPrivate(), token.secret()));
        return JsonAt.root(desk().answer(JsonAt.root(request.done()), authority).done());
    }

    @Test
    void aClockThatIsFarOffIsRefusedAndSpendsNothing() throws Exception {
        assertThat(ask(keys, Duration.ofHours(-2)).text("refused")).contains("7200 s behind");
        assertThat(control.state().voters().awaited()).isEmpty();

        assertThat(Pem.certificate(ask(Pem.newKeys(), Duration.ZERO).text("certificate"))
                .getSubjectX500Principal())
                .hasToString("CN=n4");
    }

    @Test
    void anArbitersTokenAdmitsNoDataNode() throws Exception {
        token = JoinToken.make(Pem.certificate(authority.own()));
        desk().expect(token.digest(Role.ARBITER), made.plusSeconds(60));

        assertThat(ask(keys, Duration.ZERO).text("refused")).contains("only for an arbiter");
        assertThat(control.state().voters().awaited()).isEmpty();
        kind = "arbiter";
        ask(keys, Duration.ZERO);
        assertThat(restricted).extracting(NodeName::value).containsExactly("n4");
    }

    @Test
    void aUsedTokenServesOnlyTheHolderOfItsKey() throws Exception {
        var first = ask(keys, Duration.ZERO);
        var other = Pem.newKeys();

        assertThat(ask(other, Duration.ZERO).names()).containsExactly("refused");
        assertThat(ask(new KeyPair(keys.getPublic(), other.getPrivate()), Duration.ZERO).names())
                .containsExactly("refused");
        assertThat(ask(keys, Duration.ZERO).whole("number")).isEqualTo(first.whole("number"));
        assertThat(folder.resolve("tokens")).content().doesNotContain(token.secret());
    }

    @Test
    void aRepeatedRequestNeverGetsTheNumberOfTheVoterThatItReplaces() throws Exception {
        long first = ask(keys, Duration.ZERO).whole("number");
        now = made.plusSeconds(61);
        token = JoinToken.make(Pem.certificate(authority.own()));
        var again = Pem.newKeys();
        // What a daemon leaves that dies before it has committed the replacement.
        new TokenBook(folder.resolve("tokens")).put(
                TokenBook.Entry.unused(TokenBook.digest(token.text()), now.plusSeconds(60))
                        .usedBy(NEW.value(), TokenBook.digest(Pem.text(again.getPublic())), (int) first),
                now);

        assertThat(ask(again, Duration.ZERO).whole("number")).isEqualTo(first + 1);
        assertThat(ask(again, Duration.ZERO).whole("number")).isEqualTo(first + 1);
    }

    @Test
    void aMachineThatNeverStartsIsForgotten() throws Exception {
        ask(keys, Duration.ZERO);

        now = made.plusSeconds(61);
        desk().giveUp();
        assertThat(control.state().voters().awaited(NEW)).isPresent();
        now = made.plusSeconds(200);
        desk().giveUp();

        assertThat(control.state().voters().awaited()).isEmpty();
    }

    @Test
    void aTokenOfAnEarlierAuthorityIsVoid() throws Exception {
        authority = CertificateAuthority.successorOf(authority.own());

        assertThat(ask(keys, Duration.ZERO).text("refused")).contains("has not made that token");
    }

    /** The keys of the set-up. */
    private final class Keys implements JoinKeys {

        @Override
        public HeldKeys held() {
            return held;
        }

        @Override
        public Voter otherHost() throws IOException {
            throw new IOException("not expected");
        }

        @Override
        public void invite(KeyEntry.Invite invite) throws IOException {
            throw new IOException("not expected");
        }

        @Override
        public void restrict(NodeName arbiter) {
            restricted.add(arbiter);
        }
    }
}
