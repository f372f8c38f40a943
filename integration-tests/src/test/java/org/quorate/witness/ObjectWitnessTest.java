package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.witness.TwoSigners.N1;
import static org.quorate.witness.TwoSigners.N2;
import static org.quorate.witness.TwoSigners.PILL;
import static org.quorate.witness.TwoSigners.device;
import static org.quorate.witness.TwoSigners.mailOfSecond;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.FenceDevice;
import org.quorate.codec.Json;
import org.quorate.witness.WitnessEffect.Upkeep;

/** Azurite with TLS, MinIO, and mocks of the metadata services and of faulty stores. All are on loopback. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class ObjectWitnessTest {

    private final List<Process> processes = new ArrayList<>();
    private final Map<ObjectServer, URI> servers = new EnumMap<>(ObjectServer.class);
    private final TwoSigners pair = new TwoSigners("ours", Path.of(""));
    private HttpServer mock;
    private String certificate;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        certificate = folder + "/certificate.pem";
        Programs.require(List.of("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj",
                "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", folder + "/key.pem", "-out",
                certificate));
        for (var kind : ObjectServer.values()) {
            boolean isAzure = kind == ObjectServer.AZURITE;
            URI server;
            try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                server = URI.create((isAzure ? "https" : "http") + "://127.0.0.1:" + free.getLocalPort());
            }
            var command = new ArrayList<>(kind.command(server, folder));
            command.addAll(isAzure
                    ? List.of("--oauth", "basic", "--cert", certificate, "--key", folder + "/key.pem")
                    : List.of());
            processes.add(new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(folder.resolve(kind + ".log").toFile()).start());
            Awaitility.await().atMost(Duration.ofSeconds(50)).untilAsserted(() -> Programs.require(Stream
                    .concat(kind.creation(server).stream(), Stream.of("--cacert", certificate)).toList()));
            servers.put(kind, server);
        }
    }

    @AfterAll
    void end() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    @BeforeEach
    void startMock() throws IOException {
        mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mock.start();
    }

    @AfterEach
    void stopMock() {
        mock.stop(0);
    }

    private String mockUrl() {
        return "http://127.0.0.1:" + mock.getAddress().getPort();
    }

    private static void answer(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getResponseHeaders().add("ETag", "\"" + body.hashCode() + "\"");
        exchange.sendResponseHeaders(status, 0);
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    /** Each has a folder of its own. An empty value takes a parameter away. */
    private FenceDevice witness(ObjectServer kind, Map<String, String> changes) {
        var server = Objects.requireNonNull(servers.get(kind));
        var parameters = new TreeMap<>(kind == ObjectServer.MINIO
                ? Map.of("endpoint", server.toString(), "access_key", ObjectServer.ACCOUNT)
                : Map.of("ca_file", certificate));
        parameters.putAll(
                Map.of("url", kind.url(server) + "/" + UUID.randomUUID(), "secret", ObjectServer.KEY));
        parameters.putAll(changes);
        return device(parameters);
    }

    @ParameterizedTest
    @EnumSource
    void anAdditionThatWasKilledCanBeRepeated(ObjectServer kind) {
        for (int steps = 2; steps <= 6; steps++) {
            var witness = witness(kind, Map.of());
            assertThat(pair.addUntilKilled(witness, steps)).contains("killed");

            assertThat(pair.add(witness)).as("after %d steps", steps).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void onlyTheFirstOfTwoPillsLands(ObjectServer kind) throws IOException {
        var witness = witness(kind, Map.of());
        assertThat(pair.add(witness)).isEmpty();

        try (var first = pair.of(N1).open(witness); var second = pair.of(N2).open(witness)) {
            var seen = second.read(Upkeep.SIGN).version();
            first.write(new WitnessEffect.Write(N2, PILL, first.read(Upkeep.SIGN).version()));

            assertThatThrownBy(() -> second.write(new WitnessEffect.Write(N1, PILL, seen)))
                    .hasMessageContaining("another writer");
            assertThat(pair.add(witness)).isEmpty();
            assertThat(mailOfSecond(second.read(Upkeep.SIGN_AND_EMPTY))).containsExactly(PILL);
        }
    }

    @ParameterizedTest
    @EnumSource
    void badInputGetsItsCause(ObjectServer kind) {
        var taken = witness(kind, Map.of());
        assertThat(new TwoSigners("theirs", Path.of("")).add(taken)).isEmpty();

        assertThat(pair.add(taken)).contains("another cluster");
        assertThat(pair.add(witness(kind, Map.of("secret", "d3Jvbmc=")))).contains("refuses the credentials")
                .doesNotContain("d3Jvbmc=");
        assertThat(pair
                .add(witness(kind, Map.of("url", kind.url(Objects.requireNonNull(servers.get(kind))) + "2"))))
                .contains("create that first");
        assertThat(pair.add(taken, taken, true)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aFailedTrialLeavesNoObjectAndAMissingOneIsNotClean(ObjectServer kind) throws IOException {
        var witness = witness(kind, Map.of());

        assertThat(pair.add(witness, witness(kind, Map.of()), false)).startsWith("on n2")
                .doesNotContain("may be left");
        try (var store = pair.of(N1).open(witness)) {
            assertThat(store.read(Upkeep.SIGN)).satisfies(
                    reading -> assertThat(reading.fault()).contains("is missing"),
                    reading -> assertThat(reading.mailboxes()).isEmpty());
        }
    }

    @Test
    void anUnknownCertificateIsRefused() {
        assertThat(pair.add(witness(ObjectServer.AZURITE, Map.of("ca_file", "")))).contains("certific");
    }

    @Test
    void aManagedIdentityNeedsNoKey() {
        long now = Instant.now().getEpochSecond();
        var claims = Json.object().put("aud", "https://storage.azure.com/")
                .put("iss", "https://sts.windows.net/tenant/").put("iat", now - 60).put("nbf", now - 60)
                .put("exp", now + 3600).done();
        var token = Stream
                .of(Json.object().put("alg", "RS256").put("typ", "JWT").done(), claims, Json.nothing())
                .map(part -> Base64.getUrlEncoder().withoutPadding().encodeToString(part.bytes()))
                .collect(Collectors.joining("."));
        mock.createContext("/metadata/identity/oauth2/token",
                call -> answer(call,
                        "true".equals(call.getRequestHeaders().getFirst("Metadata")) && call.getRequestURI()
                                .getQuery().endsWith("resource=https://storage.azure.com/&client_id=mine")
                                        ? 200
                                        : 400,
                        Json.object().put("access_token", token).done().line()));

        assertThat(pair.add(witness(ObjectServer.AZURITE,
                Map.of("secret", "", "identity", mockUrl(), "client_id", "mine")))).isEmpty();
        assertThat(pair.add(witness(ObjectServer.AZURITE, Map.of("secret", "", "identity", mockUrl()))))
                .contains("give this machine an identity");
    }

    /** The mock hands out temporary keys that MinIO has issued. */
    @Test
    void anInstanceRoleNeedsNoKey() throws IOException {
        var issued = Programs.require(ObjectServer.curl("--aws-sigv4", "aws:amz:us-east-1:sts", "--user",
                ObjectServer.ACCOUNT + ":" + ObjectServer.KEY, "--data",
                "Action=AssumeRole&Version=2011-06-15", servers.get(ObjectServer.MINIO) + "/"));
        var keys = Json.object();
        Stream.of("AccessKeyId", "SecretAccessKey", "Token")
                .forEach(name -> keys.put(name, issued.replaceFirst("(?s).*?" + name + ">([^<]+)<.*", "$1")));
        var role = keys.done().line();
        mock.createContext("/latest/api/token",
                call -> answer(call, call.getRequestMethod().equals("PUT") ? 200 : 405, "session"));
        mock.createContext("/latest/meta-data/iam/security-credentials/", call -> answer(call,
                "session".equals(call.getRequestHeaders().getFirst("X-aws-ec2-metadata-token")) ? 200 : 401,
                call.getRequestURI().getPath().endsWith("/node") ? role : "node"));

        assertThat(pair.add(
                witness(ObjectServer.MINIO, Map.of("secret", "", "access_key", "", "identity", mockUrl()))))
                .isEmpty();
    }

    /**
     * The mock is the proxy in front of MinIO, and answers in its place. Every other request is throttled.
     */
    @ParameterizedTest
    @ValueSource(ints = {200, 501})
    void aStoreWithoutConditionalWritesIsRefused(int toACondition) {
        var stored = new AtomicReference<>("");
        var calls = new AtomicInteger();
        mock.createContext("/witness", call -> {
            if (calls.incrementAndGet() % 2 == 1) {
                answer(call, 503, "<Error><Code>SlowDown</Code></Error>");
            } else if (!call.getRequestMethod().equals("GET")) {
                stored.set(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                answer(call, call.getRequestHeaders().containsKey("If-Match") ? toACondition : 200, "");
            } else {
                answer(call, stored.get().isEmpty() ? 404 : 200,
                        stored.get().isEmpty() ? "<Error><Code>NoSuchKey</Code></Error>" : stored.get());
            }
        });

        assertThat(pair.add(witness(ObjectServer.MINIO, Map.of("proxy", mockUrl()))))
                .contains("no conditional writes");
        assertThat(stored).hasValue("");
    }

    @Test
    void anAnswerThatNeverEndsMeetsTheDeadline() {
        mock.createContext("/", call -> call.sendResponseHeaders(200, 0));

        assertThat(pair.add(witness(ObjectServer.MINIO, Map.of("endpoint", mockUrl()))))
                .contains("does not answer within 3s");
    }
}
