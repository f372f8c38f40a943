package org.quorate.membership.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.membership.keys.RotatedKeys.ARBITER;
import static org.quorate.membership.keys.RotatedKeys.N1;
import static org.quorate.membership.keys.RotatedKeys.N2;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.Pem;

/** What an arbiter can do with all that it knew before it was restricted, and has been given since. */
class HeldKeysTest {

    @TempDir
    private Path folder;
    private RotatedKeys keys;

    @BeforeEach
    void rotate() throws Exception {
        keys = new RotatedKeys(folder);
    }

    private HeldKeys settled(NodeName voter) {
        return keys.after(voter).under(keys.taken()).orElseThrow();
    }

    private static List<SecretKey> accepted(HeldKeys by, NodeName from) {
        return new PairKeys(by).with(from).stream().flatMap(both -> both.receiving().stream()).toList();
    }

    @Test
    void theArbiterHoldsNoSecretOnceEveryVoterHasTheNewKeys() throws Exception {
        assertThat(settled(ARBITER).grant().secrets()).noneMatch(Secret::isWhole);
        assertThat(settled(ARBITER).authority()).isEmpty();
        assertThat(Grant.decrypted(keys.next().grants().getOrDefault(N1, ""),
                keys.after(ARBITER).own().privateKey()))
                .isEmpty();
    }

    @Test
    void theArbiterSignsOnlyItsOwnHeartbeats() {
        var itCanMake = Stream.of(keys.before(ARBITER), settled(ARBITER))
                .flatMap(held -> Stream.of(N1, N2).flatMap(peer -> new PairKeys(held).with(peer).stream()))
                .map(PairKeys.Both::sending).toList();

        assertThat(accepted(settled(N1), ARBITER)).singleElement().isIn(itCanMake);
        assertThat(accepted(settled(N1), N2)).singleElement().isNotIn(itCanMake)
                .isEqualTo(new PairKeys(settled(N2)).with(N1).getFirst().sending());
    }

    @Test
    void aNodeRefusesAKeyringThatTheArbiterMadeFromItsOldSecret() throws Exception {
        assertThat(settled(N1).under(keys.rotatedBy(keys.before(ARBITER), ARBITER))).isEmpty();
    }

    @Test
    void aDataNodeIsNeverRestricted() throws Exception {
        assertThat(keys.before(N2).under(keys.rotatedBy(keys.before(N1), N2))).isEmpty();
    }

    @Test
    void anOldCertificateCountsOnlyWhileItsVoterIsBehind() throws Exception {
        var old = new Credentials(keys.before(N2)).chain();

        new Credentials(keys.after(N1)).check(old);
        new Credentials(keys.before(N2)).check(new Credentials(keys.after(N1)).chain());

        assertThatThrownBy(() -> new Credentials(settled(N1)).check(old)).hasMessageContaining("not issued");
    }

    @Test
    void aRotationByANodeWhoseClockIsFarAheadGivesCertificatesThatAreValidNow() throws Exception {
        var next = keys.rotatedBy(keys.before(N1), ARBITER, Instant.now().plus(Duration.ofDays(30)));
        var shown = new Credentials(keys.before(N1).under(next).orElseThrow()).chain();

        assertThatCode(() -> new Credentials(keys.before(N2).under(next).orElseThrow()).check(shown))
                .doesNotThrowAnyException();
    }

    @Test
    void filesThatWouldNotStartTheDaemonAgainAreNoticed() throws IOException {
        assertThat(keys.of(N1).obstacleToRestart()).isEmpty();

        Files.delete(folder.resolve("n1/node.pem"));

        assertThat(keys.of(N1).obstacleToRestart()).get().asString().contains("node.pem");
    }

    @Test
    void theArbiterCannotIssueCertificates() throws Exception {
        var own = settled(ARBITER).own();
        var posing = CertificateAuthority.of(own.shown(), own.privateKey());
        var authority = CertificateAuthority.successorOf(own.shown());
        var key = Pem.newKeys().getPublic();

        for (var chain : List.of(posing.certify("n2", key, Instant.now()) + own.shown(),
                authority.certify("n2", key, Instant.now()) + posing.vouchFor(authority, Instant.now())
                        + own.shown())) {
            assertThatThrownBy(() -> new Credentials(settled(N1)).check(Pem.certificates(chain)))
                    .hasMessageContaining("not issued");
        }
    }

    @Test
    void theFileKeepsTheKeysAndNoticesDamage() throws IOException {
        var file = folder.resolve("keyring");
        var bearer = new HeldKeys.Bearer(N1, HeldKeys.Part.NODE);
        var text = KeyFile.text(keys.after(N1));

        Files.writeString(file, text.replace("\n", "\r\n"));
        assertThat(KeyFile.text(KeyFile.read(file, bearer))).isEqualTo(text);

        Files.writeString(file, text.replaceFirst("A", "B"));
        assertThatThrownBy(() -> KeyFile.read(file, bearer)).hasMessageContaining("damaged");
    }
}
