package org.quorate.daemon.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.ApiServer;
import org.quorate.api.callers.PinnedAuthority;
import org.quorate.api.http.ApiSettings;
import org.quorate.api.http.RoutesFixture;
import org.quorate.membership.HostPort;

/** The ports of a daemon whose settings name none, with openssl as the client. */
class PortsTest extends RoutesFixture {

    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.74.84");

    @TempDir
    private Path folder;
    private ApiServer api;
    private Ports ports;
    private HostPort address;
    private int renewals;

    @BeforeEach
    void start() throws IOException {
        try (var free = new ServerSocket(0, 1, HOST)) {
            address = new HostPort(HOST.getHostAddress(), free.getLocalPort());
        }
        api = ApiServer.start(
                new ApiSettings(folder.resolve("q.sock"), "haclient", 8, Duration.ofSeconds(20)),
                control, InstantSource.system());
        ports = new Ports(Ports.Wanted.NONE, control, api,
                new ApiCertificates.Places(folder.resolve("kept.pem"), folder.resolve("company.pem")),
                address);
    }

    @AfterEach
    void end() throws Exception {
        ports.close();
        api.close();
    }

    private boolean isOpen() {
        try (var _ = new Socket(HOST, address.port())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private void open(String properties) {
        assertThat(commit("property " + properties).status()).isEqualTo(200);
        await().atMost(Duration.ofSeconds(30)).until(this::isOpen);
    }

    private String sh(String script) throws IOException {
        var process = new ProcessBuilder(List.of("sh", "-c", script)).directory(folder.toFile())
                .redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String shown(String options) throws IOException {
        return sh("openssl s_client -connect " + address + " " + options
                + " </dev/null 2>/dev/null | openssl x509 -noout -subject -ext subjectAltName");
    }

    private void company(String name, String key, String files) throws IOException {
        sh("openssl req -x509 -nodes -newkey " + key + " -subj /CN=" + name + " -keyout " + name
                + ".key -out "
                + name + ".crt && cat " + files + " >company.pem");
        Files.setLastModifiedTime(folder.resolve("company.pem"),
                FileTime.from(Instant.EPOCH.plusSeconds(++renewals)));
    }

    @Test
    void anOptionOpensAPortAndClosesIt() {
        assertThat(isOpen()).isFalse();
        open("metrics=" + address);

        commit("property metrics=\"\"");

        await().atMost(Duration.ofSeconds(30)).until(() -> !isOpen());
    }

    @Test
    void aWrongAddressOrNameIsRefused() {
        assertThat(problems(commit("property api=7484 api-names=\"ha.example.org 10.0.0.300\"")))
                .satisfiesExactly(api -> assertThat(api).startsWith("property api: '7484' is not an address"),
                        name -> assertThat(name).startsWith("property api-names: '10.0.0.300' is neither"));
    }

    @Test
    @Tag("clusters")
    void theClustersCertificateGetsFurtherNames() throws IOException {
        open("api=" + address);
        assertThat(shown("")).contains("DNS:n1").doesNotContain("example");

        commit("property api-names=\"ha.example.org 10.0.0.100\"");

        assertThat(shown("")).contains("DNS:n1", "DNS:ha.example.org", "IP Address:10.0.0.100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rsa:2048", "ec -pkeyopt ec_paramgen_curve:P-384"})
    @Tag("clusters")
    void allButTheShellGetTheCompanysCertificateAndItsRenewal(String key) throws IOException {
        company("first", key, "first.crt first.key");
        open("api=" + address);

        assertThat(List.of(shown(""), shown("-tls1_2"), shown("-alpn h2,http/1.1")))
                .allMatch(certificate -> certificate.contains("first"));
        assertThat(shown("-alpn " + PinnedAuthority.PROTOCOL)).contains("DNS:n1");
        company("second", key, "second.key second.crt");
        assertThat(shown("")).contains("second");
    }

    @ParameterizedTest
    @ValueSource(strings = {"second.crt", "second.key", "second.crt first.key", "/dev/null"})
    @Tag("clusters")
    void aFileThatCannotBeUsedLeavesTheClustersCertificate(String files) throws IOException {
        company("first", "ec -pkeyopt ec_paramgen_curve:P-256", "first.crt");
        company("second", "ec -pkeyopt ec_paramgen_curve:P-256", files);

        open("api=" + address);

        assertThat(shown("")).contains("DNS:n1");
    }
}
