package org.quorate.membership.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.FreePorts;
import org.quorate.membership.HostPort;

/** Our client and server, on loopback. */
class GrpcCallsTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final GrpcMethod ECHO = new GrpcMethod("/echo", GrpcMethod.Requests.MANY);
    private static final GrpcMethod HOLD = new GrpcMethod("/hold", GrpcMethod.Requests.MANY);
    private static final byte[] WORD = {1, 2, 3};

    private final HostPort address = FreePorts.next();
    private final List<CompletableFuture<byte[]>> held = new CopyOnWriteArrayList<>();
    private final GrpcClient client = clientOf(address);
    private GrpcServer server;

    @BeforeEach
    void listen() throws IOException {
        server = GrpcServer.listen(address, Optional.empty(), _ -> (path, request) -> switch (path) {
            case "/echo" -> CompletableFuture.completedFuture(request);
            case "/hold" -> {
                held.add(new CompletableFuture<>());
                yield held.getLast();
            }
            default -> throw new IOException("no\n" + path);
        });
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 16_379, 16_380, 65_536, 17 << 20})
    void messagesOfAnySizeArriveWhole(int size) {
        var message = new byte[size];
        new Random(size).nextBytes(message);
        for (var requests : GrpcMethod.Requests.values()) {
            assertThat(client.call(new GrpcMethod("/echo", requests), message)).succeedsWithin(LIMIT)
                    .isEqualTo(message);
        }
    }

    @Test
    void aRefusalGivesItsReasonInOneLineAndEndsNoOtherCall() {
        var other = client.call(HOLD, WORD);
        var path = "/" + "x".repeat(300);
        for (int i = 0; i <= Http2Connection.MOST_STREAMS; i++) {
            assertFails(client.call(new GrpcMethod(path, GrpcMethod.Requests.MANY), WORD), "no?" + path);
        }
        held.getFirst().complete(WORD);
        assertThat(other).succeedsWithin(LIMIT).isEqualTo(WORD);
    }

    @Test
    void aLateReplyIsNotTakenForTheNextRequests() {
        client.call(HOLD, WORD).cancel(false);
        var next = client.call(HOLD, WORD);
        await().atMost(LIMIT).until(() -> held.size() == 2);
        held.getFirst().complete(new byte[]{9});
        held.getLast().complete(WORD);
        assertThat(next).succeedsWithin(LIMIT).isEqualTo(WORD);
    }

    @Test
    void callsFailWhenTheServerEndsAndWorkWhenItIsBack() throws IOException {
        var open = client.call(HOLD, WORD);
        assertEchoes(client);
        server.close();
        assertFails(open, address.toString());
        assertFails(client.call(ECHO, WORD), address.toString());
        listen();
        assertEchoes(client);
    }

    @Test
    void aDroppedConnectionIsReplacedButAClosedClientStaysClosed() {
        var open = client.call(HOLD, WORD);
        client.disconnect();
        assertFails(open, "was dropped");
        assertEchoes(client);
        client.close();
        assertFails(client.call(ECHO, WORD), "the client is closed");
    }

    @Test
    void aPeerThatDoesNotReadBlocksNoCallerAndFillsNoHeap() throws IOException {
        try (var deaf = new ServerSocket(0, 1, InetAddress.getByName(address.host()));
                var caller = clientOf(new HostPort(address.host(), deaf.getLocalPort()))) {
            var first = caller.call(ECHO, new byte[FrameWriter.MOST_QUEUED_BYTES]);
            var _ = caller.call(ECHO, WORD);
            assertFails(first, "bytes unread");
        }
    }

    @Test
    void silentStrangersDisplaceEachOtherButNoPeer() throws IOException {
        var open = client.call(HOLD, WORD);
        assertEchoes(client);
        var strangers = new ArrayList<Socket>();
        try (var newcomer = clientOf(address)) {
            for (int i = 0; i <= GrpcServer.MOST_STRANGERS; i++) {
                strangers.add(connect());
            }
            assertThat(strangers.getFirst().getInputStream().read()).isEqualTo(-1);
            assertEchoes(newcomer);
            assertThat(open).isNotDone();
        } finally {
            for (var stranger : strangers) {
                stranger.close();
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"a frame that is too long, ffffff000000000001", "half a setting, 00000104000000000000",
            "a header that is cut off, 0000020104000000010005",
            "an endless number, 000005010400000001ffffffffff",
            "a stream of the server's, 000000010400000002", "too much padding, 000001010c00000001ff",
            "data within headers, 000000010000000001000000000000000001",
            "a message of 4 GiB, 00000001040000000100000500000000000100ffffffff",
            "a compressed message, 0000000104000000010000050000000000010100000001"})
    void wrongInputEndsOnlyItsOwnConnection(String what, String frames) throws IOException {
        try (var caller = connect()) {
            caller.getOutputStream()
                    .write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            caller.getOutputStream().write(HexFormat.of().parseHex(frames));
            assertThat(caller.getInputStream().readAllBytes()).as(what).hasSizeLessThan(100);
        }
        assertEchoes(client);
    }

    @Test
    void anUncheckedFailureOfAConnectionDoesNotEndTheDaemon() throws IOException {
        server.close();
        var uncaught = new CompletableFuture<Throwable>();
        var reader = new CompletableFuture<Thread>();
        server = GrpcServer.listen(address, Optional.empty(), _ -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> uncaught.complete(failure));
            reader.complete(Thread.currentThread());
            throw new IllegalArgumentException("an odd certificate");
        });
        var _ = client.call(ECHO, WORD);
        await().atMost(LIMIT).until(() -> reader.isDone() && !reader.join().isAlive());
        assertThat(uncaught).isNotDone();
    }

    @Test
    void aConnectionComesFromTheNodesOwnAddress() throws IOException {
        try (var peer = new ServerSocket(0, 1, InetAddress.getByName(address.host()));
                var caller = new GrpcClient(new GrpcClient.Route("127.0.0.9",
                        new HostPort(address.host(), peer.getLocalPort()), "peer"), Optional.empty())) {
            peer.setSoTimeout(15_000);
            var _ = caller.call(ECHO, WORD);

            try (var accepted = peer.accept()) {
                assertThat(accepted.getInetAddress().getHostAddress()).isEqualTo("127.0.0.9");
            }
        }
    }

    private static GrpcClient clientOf(HostPort peer) {
        return new GrpcClient(new GrpcClient.Route(peer.host(), peer, peer.host()), Optional.empty());
    }

    /** It gives up before the server would end a silent connection anyway. */
    private Socket connect() throws IOException {
        var socket = new Socket(InetAddress.getByName(address.host()), address.port());
        socket.setSoTimeout(15_000);
        return socket;
    }

    private static void assertEchoes(GrpcClient caller) {
        assertThat(caller.call(ECHO, WORD)).succeedsWithin(LIMIT).isEqualTo(WORD);
    }

    private static void assertFails(CompletableFuture<byte[]> reply, String why) {
        assertThat(reply).failsWithin(LIMIT).withThrowableOfType(ExecutionException.class)
                .withMessageContaining(why);
    }
}
