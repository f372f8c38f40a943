package org.quorate.membership.setup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.membership.EmptyState;
import org.quorate.membership.FreePorts;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.NodeName;
import org.quorate.membership.Timings;
import org.quorate.membership.assembly.MemberRole;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.assembly.MembershipSettings;
import org.quorate.membership.assembly.PeerSettings;

/** A node whose certificate the others would refuse does not start, and says why. */
class WrongCertificateTest {

    private static final NodeName N1 = new NodeName("n1");
    private static final NodeName N2 = new NodeName("n2");
    private static final List<String> FILES = List.of("ca.pem", "node.pem", "node-key.pem");

    @TempDir
    Path folder;

    private ClusterSetup ours = new ClusterSetup(Path.of("unset"));

    @BeforeEach
    void make() throws IOException, InterruptedException {
        ours = made("ours");
    }

    private ClusterSetup made(String name) throws IOException, InterruptedException {
        var setup = new ClusterSetup(folder.resolve(name));
        setup.make(new TreeSet<>(List.of(N1, N2)));
        return setup;
    }

    private void take(Path from, List<String> files) throws IOException {
        for (var file : files) {
            Files.copy(from.resolve(file), ours.folder(N1).resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private void isRefusedBecause(String why) {
        var peers = new TreeMap<NodeName, PeerSettings>();
        for (var node : List.of(N1, N2)) {
            peers.put(node, new PeerSettings(List.of(FreePorts.next()), FreePorts.next(), MemberRole.NODE));
        }
        var settings = new MembershipSettings(N1, peers, ours.dataFolder(N1), ours.security(N1),
                Timings.DEFAULT);

        assertThatThrownBy(
                () -> MembershipAssembly.open(settings, settings.keys(""), new EmptyState(), _ -> {}))
                .isInstanceOf(LogStartFailed.class).hasMessageContaining(why)
                .hasMessageContaining("Copy ca.pem");
    }

    private void issue(Instant at) throws IOException {
        Files.delete(ours.folder(N1).resolve("node-key.pem"));
        CertificateAuthority.open(folder.resolve("ours/ca")).issue(N1, ours.folder(N1), at);
    }

    @Test
    void refusesAnExpiredCertificate() throws IOException {
        issue(Instant.now().minus(Duration.ofDays(8000)));

        isRefusedBecause("the certificate has expired");
    }

    @Test
    void refusesACertificateThatIsNotValidYet() throws IOException {
        issue(Instant.now().plus(Duration.ofDays(3)));

        isRefusedBecause("the clock of this machine is behind that");
    }

    @Test
    void refusesAnotherNodesCertificate() throws IOException {
        take(ours.folder(N2), FILES);

        isRefusedBecause("the certificate belongs to node n2, not to n1");
    }

    @Test
    void refusesAnotherNodesKey() throws IOException {
        take(ours.folder(N2), List.of("node-key.pem"));

        isRefusedBecause("the private key does not belong to the certificate");
    }

    @Test
    void refusesAnotherClustersCertificate() throws IOException, InterruptedException {
        take(made("theirs").folder(N1), FILES);

        isRefusedBecause("the CA belongs to another cluster");
    }

    @Test
    void refusesACertificateFromAnotherCa() throws IOException, InterruptedException {
        take(made("theirs").folder(N1), List.of("node.pem", "node-key.pem"));

        isRefusedBecause("the certificate was not issued by this cluster's CA");
    }
}
