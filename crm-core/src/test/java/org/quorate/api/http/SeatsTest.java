package org.quorate.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.ApiServer;
import org.quorate.api.FakeControl;
import org.quorate.api.RawClient;
import org.quorate.state.Activity;

/** No caller of the unix socket can keep another out. */
class SeatsTest {

    private static final int CONNECTIONS = 4;
    private static final int WAITS = CONNECTIONS * ApiSettings.WAITS_PER_CONNECTION;
    private static final String NEVER = "/v1/wait?until=member:n9&limit=";

    @TempDir
    private Path folder = Path.of("/nowhere");
    private Path socket = Path.of("/nowhere");
    private final FakeControl control = new FakeControl();
    private AutoCloseable server = () -> {};

    @BeforeEach
    void start() throws IOException {
        socket = folder.resolve("q.sock");
        server = ApiServer.start(new ApiSettings(socket, "root", CONNECTIONS, ApiSettings.IDLE), control,
                InstantSource.system());
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    @Test
    void callsThatWaitKeepNoOtherCallOut() throws IOException {
        var waiters = waiters(WAITS);

        try (var client = new RawClient(socket)) {
            assertThat(client.get("/v1/log").status()).isEqualTo(200);
            assertThat(
                    client.post("/v1/agent/command", "{\"command\": \"crm_node\", \"arguments\": [\"-n\"]}")
                            .body().text("out"))
                    .isEqualTo("n1\n");
            assertThat(client.get(NEVER + "10min").firstProblem())
                    .isEqualTo(": too many calls are waiting; try again");
        }
        for (var waiter : waiters) {
            waiter.close();
        }
    }

    @Test
    void callersThatGiveUpFreeTheirPlacesButOneThatOnlyEndsItsSendingIsAnswered() throws IOException {
        var waiters = waiters(WAITS);
        try (var patient = waiters.removeFirst(); var client = new RawClient(socket)) {
            patient.endSending();
            for (var waiter : waiters) {
                waiter.close();
            }

            await().atMost(Duration.ofSeconds(20)).pollInSameThread()
                    .until(() -> client.get(NEVER + "1100ms").status() == 200);
            control.runs("web", FakeControl.N1, new Activity.Inactive());

            assertThat(patient.hear().status()).isEqualTo(200);
        }
    }

    /** Callers that wait for the next change, and are known to have arrived. */
    private List<RawClient> waiters(int count) throws IOException {
        var waiters = new ArrayList<RawClient>();
        for (int i = 1; i <= count; i++) {
            var waiter = new RawClient(socket);
            waiters.add(waiter);
            waiter.send(
                    "GET /v1/status?limit=10min&since=" + control.view().revision() + " HTTP/1.1\r\n\r\n");
            await().pollInterval(Duration.ofMillis(2)).until(() -> control.watchers() == waiters.size());
        }
        return waiters;
    }

    @Test
    @Tag("clusters")
    void otherUsersCannotTakeTheSeatsOfRoot() throws Exception {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"),
                "only root can be another user");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));

        try (var agent = new RawClient(socket)) {
            var other = new ProcessBuilder("setpriv", "--reuid", "65534", "--regid", "0", "--clear-groups",
                    "perl", "-MSocket", "-e", "for (1 .. 20) { socket my $s, AF_UNIX, SOCK_STREAM, 0;"
                            + " connect $s, sockaddr_un $ARGV[0] or die $!; push @open, $s;"
                            + " syswrite $s, qq(GET /v1/log HTTP/1.1\\r\\n\\r\\n); <$s> =~ /200/ or die }",
                    socket.toString()).start();

            assertThat(other.waitFor()).isZero();
            assertThat(agent.get("/v1/log").status()).isEqualTo(200);
        }
    }
}
