package org.quorate.api.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.access.Rights;
import org.quorate.api.FakeControl;
import org.quorate.api.callers.Caller;
import org.quorate.api.routes.Routes;
import org.quorate.membership.HostPort;
import org.quorate.state.Access.Right;

class TcpPortTest {

    private static final String WAIT = "GET /v1/wait?until=member:n9&limit=";

    private final Routes routes = Routes.of(new FakeControl(), InstantSource.system());
    private final AtomicInteger running = new AtomicInteger();

    private TcpPort open(int most) throws IOException {
        int free;
        try (var probe = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            free = probe.getLocalPort();
        }
        return TcpPort.open("api", new HostPort("127.0.0.1", free), most,
                visitor -> visitor.serve(visitor.socket(), request -> {
                    running.incrementAndGet();
                    var reply = routes.answer(_ -> new Caller("ann", Rights.of(Right.READ)),
                            request.with(visitor.patience()));
                    running.decrementAndGet();
                    return Response.of(reply);
                }));
    }

    private Socket waiter(TcpPort port, String limit) throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), port.port());
        socket.getOutputStream().write((WAIT + limit + " HTTP/1.1\r\n\r\n").getBytes(US_ASCII));
        await().until(() -> running.get() == 1);
        return socket;
    }

    @Test
    void aWaitEndsWhenItsCallerHangsUp() throws IOException {
        try (var port = open(4)) {
            waiter(port, "10min").close();

            await().untilAsserted(() -> assertThat(running).hasValue(0));
        }
    }

    @Test
    void aWaitEndsWhenItsCallerIsPushedOut() throws IOException {
        try (var port = open(1);
                var _ = waiter(port, "10min");
                var _ = new Socket(InetAddress.getLoopbackAddress(), port.port())) {
            await().untilAsserted(() -> assertThat(running).hasValue(0));
        }
    }

    @Test
    void lookingForAHangUpLosesNothingOfTheNextRequest() throws IOException {
        try (var port = open(4); var caller = waiter(port, "1500ms")) {
            caller.getOutputStream().write("GET /v1/log HTTP/1.0\r\n\r\n".getBytes(US_ASCII));

            assertThat(new String(caller.getInputStream().readAllBytes(), US_ASCII))
                    .containsSubsequence("HTTP/1.1 200", "waiting", "HTTP/1.1 200", "logFile");
        }
    }
}
