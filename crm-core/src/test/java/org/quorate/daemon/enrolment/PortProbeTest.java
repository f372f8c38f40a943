package org.quorate.daemon.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.quorate.membership.HostPort;

class PortProbeTest {

    @Test
    void waitsForALogThatIsReopened() throws IOException {
        HostPort log;
        try (var closed = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            log = new HostPort("127.0.0.1", closed.getLocalPort());
        }
        var accepts = new FutureTask<>(() -> PortProbe.acceptsSoon(log));
        var caller = Thread.ofPlatform().daemon().start(accepts);
        await().until(() -> caller.getState() == Thread.State.TIMED_WAITING);

        try (var reopened = new PortProbe()) {
            reopened.listen(log);

            assertThat(accepts).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(true);
        }
    }
}
