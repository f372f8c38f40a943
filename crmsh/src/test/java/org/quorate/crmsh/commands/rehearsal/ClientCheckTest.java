package org.quorate.crmsh.commands.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientCheckTest {

    private final AtomicInteger connections = new AtomicInteger();

    @Test
    void mysqlGetsNoSeriesOfBareConnections() throws IOException {
        try (var server = greeting("h\0\0\0\n5.5.5-10.11.6-MariaDB\0")) {
            assertThatThrownBy(() -> ClientCheck.start("tcp://127.0.0.1:" + server.getLocalPort()).close())
                    .hasMessageContaining("mysqladmin -h 127.0.0.1 -P " + server.getLocalPort() + " ping");
            assertThat(connections).hasValue(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "+OK\r\n", "220 mail ESMTP\r\n"})
    void otherServersAreAskedAgainAndAgain(String text) throws IOException {
        try (var server = greeting(text);
                var check = ClientCheck.start("tcp://127.0.0.1:" + server.getLocalPort())) {
            await().untilAsserted(() -> assertThat(check.answersSince(Long.MIN_VALUE)).isGreaterThan(2));
        }
    }

    private ServerSocket greeting(String text) throws IOException {
        var server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                try (var client = server.accept()) {
                    connections.incrementAndGet();
                    client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
                } catch (IOException _) {
                    // The check hangs up at once.
                }
            }
        });
        return server;
    }
}
