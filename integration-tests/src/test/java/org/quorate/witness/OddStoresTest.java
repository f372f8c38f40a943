package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.witness.TwoSigners.N1;
import static org.quorate.witness.TwoSigners.N2;
import static org.quorate.witness.TwoSigners.PILL;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.FenceDevice;
import org.quorate.witness.WitnessEffect.Upkeep;

/** A mock on loopback, with the habits of S3 servers that MinIO does not have. */
class OddStoresTest {

    private static final String DENIED = "<Error><Code>AccessDenied</Code></Error>";

    private final TwoSigners pair = new TwoSigners("ours", Path.of(""));
    private HttpServer server;
    private FenceDevice witness;

    private volatile String object = "";
    /** Whether a condition fits an ETag, which is without its quotes. */
    private volatile BiPredicate<String, String> fits = (condition, tag) -> condition.equals(quoted(tag));
    private volatile Map<String, String> headers = Map.of();
    private volatile boolean mayList = true;
    private volatile boolean mayRead = true;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::serve);
        server.start();
        witness = TwoSigners.device(Map.of("url", "s3://bucket", "access_key", "a", "secret", "b", "endpoint",
                "http://127.0.0.1:" + server.getAddress().getPort()));
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private static String quoted(String tag) {
        return '"' + tag + '"';
    }

    private void serve(HttpExchange call) throws IOException {
        var tag = Integer.toHexString(object.hashCode());
        var body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        var condition = call.getRequestHeaders().getFirst("If-Match");
        if (!call.getRequestMethod().equals("GET")) {
            boolean isMet = body.isEmpty()
                    || (condition == null ? object.isEmpty() : fits.test(condition, tag));
            object = isMet ? body : object;
            answer(call, isMet ? 200 : 412, "");
        } else if (!mayRead || (object.isEmpty() && !mayList)) {
            answer(call, 403, DENIED);
        } else if (object.isEmpty()) {
            answer(call, 404, "<Error><Code>NoSuchKey</Code></Error>");
        } else {
            headers.forEach(call.getResponseHeaders()::add);
            call.getResponseHeaders().add("ETag", quoted(tag));
            answer(call, 200, object);
        }
    }

    private static void answer(HttpExchange call, int status, String body) throws IOException {
        call.sendResponseHeaders(status, 0);
        call.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        call.close();
    }

    private void assertOnlyTheFirstPillLands() throws IOException {
        try (var first = pair.of(N1).open(witness); var second = pair.of(N2).open(witness)) {
            var seen = second.read(Upkeep.SIGN).version();
            first.write(new WitnessEffect.Write(N2, PILL, first.read(Upkeep.SIGN).version()));

            assertThatThrownBy(() -> second.write(new WitnessEffect.Write(N1, PILL, seen)))
                    .hasMessageContaining("another writer");
            assertThat(TwoSigners.mailOfSecond(second.read(Upkeep.SIGN))).containsExactly(PILL);
        }
    }

    @ParameterizedTest
    @CsvSource({"''", "of another program"})
    void aStoreThatWantsTheBareEtagServesLaterDaemonsToo(String before) throws IOException {
        fits = String::equals;
        object = before;

        assertThat(pair.add(witness, witness, true)).isEmpty();
        assertOnlyTheFirstPillLands();
    }

    @Test
    void aRefusedPillIsNotRepeatedInAFormThatTheStoreIgnores() throws IOException {
        fits = (condition, tag) -> condition.equals(quoted(tag)) || !condition.startsWith("\"");

        assertThat(pair.add(witness)).isEmpty();
        assertOnlyTheFirstPillLands();
    }

    @Test
    void aStoreThatRefusesOneFormAndIgnoresTheOtherIsRefused() {
        fits = (condition, _) -> !condition.startsWith("\"");

        assertThat(pair.add(witness)).contains("no conditional writes");
        assertThat(object).isEmpty();
    }

    @Test
    void theRightsToTheOneObjectAreEnough() {
        mayList = false;

        assertThat(pair.add(witness)).isEmpty();
    }

    @Test
    void anObjectThatMayNotBeReadIsLeftAlone() {
        object = "of another program";
        mayRead = false;

        assertThat(pair.add(witness)).contains("s3:GetObject");
        assertThat(object).isEqualTo("of another program");
    }

    @ParameterizedTest
    @CsvSource({"x-amz-replication-status, REPLICA, true", "x-rgw-replicated-from, east, true",
            "x-amz-replication-status, COMPLETED, false"})
    void aCopyFromAnotherSiteIsNoWitnessButItsSourceIs(String header, String value, boolean isCopy)
            throws IOException {
        assertThat(pair.add(witness)).isEmpty();
        headers = Map.of(header, value);

        assertThat(pair.add(witness).contains("another site")).isEqualTo(isCopy);
        try (var store = pair.of(N1).open(witness)) {
            assertThat(store.read(Upkeep.SIGN).mailboxes().isEmpty()).isEqualTo(isCopy);
        }
    }
}
