package org.quorate.membership.libc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The other side is the JDK's socket. A wait that does not end fails by the timeout. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class UdpSocketTest {

    private static final int LONGEST = 8;
    private static final long FOR_EVER = Duration.ofHours(1).toNanos();

    private final ByteBuffer incoming = ByteBuffer.allocate(LONGEST);

    private static InetSocketAddress free(String host) throws IOException {
        try (var socket = new DatagramSocket(new InetSocketAddress(host, 0))) {
            return new InetSocketAddress(host, socket.getLocalPort());
        } catch (SocketException e) {
            throw new IOException("this test needs the address " + host + " on the loopback device", e);
        }
    }

    private static void send(DatagramSocket from, String text, InetSocketAddress to) throws IOException {
        from.send(new DatagramPacket(text.getBytes(US_ASCII), text.length(), to));
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 127.0.0.1", "0.0.0.0, 127.0.0.1", "::1, ::1", "::, ::1", "::, 127.0.0.1"})
    void exchangesDatagramsAndNamesTheirSource(String bound, String host) throws IOException {
        var reached = free(host);
        var local = new InetSocketAddress(bound, reached.getPort());
        try (var socket = UdpSocket.bind(local, LONGEST);
                var peer = new DatagramSocket(new InetSocketAddress(host, 0))) {
            var source = new InetSocketAddress(host, peer.getLocalPort());
            send(peer, "more than eight", reached);
            SocketWait.on(List.of(socket)).await(FOR_EVER);

            assertThat(socket.receive(incoming)).hasValue(source);
            assertThat(US_ASCII.decode(incoming).toString()).isEqualTo("more tha");
            assertThat(socket.receive(incoming)).isEmpty();

            assertThat(socket.send(source, ByteBuffer.wrap("yes!".getBytes(US_ASCII)).limit(3))).isTrue();
            var answer = new DatagramPacket(new byte[LONGEST], LONGEST);
            peer.receive(answer);

            assertThat(new String(answer.getData(), 0, answer.getLength(), US_ASCII)).isEqualTo("yes");
            assertThat(answer.getSocketAddress()).isEqualTo(reached);
        }
    }

    @Test
    void aSocketOfVersion4SendsNothingToVersion6() throws IOException {
        try (var socket = UdpSocket.bind(free("127.0.0.1"), LONGEST)) {
            assertThat(socket.send(free("::1"), ByteBuffer.allocate(1))).isFalse();
        }
    }

    @Test
    void anAddressIsTakenUntilItsSocketIsClosed() throws IOException {
        var local = free("127.0.0.1");
        try (var _ = UdpSocket.bind(local, LONGEST)) {
            assertThatThrownBy(() -> UdpSocket.bind(local, LONGEST)).isInstanceOf(BindException.class)
                    .hasMessageContaining("in use");
        }

        UdpSocket.bind(local, LONGEST).close();
    }

    @Test
    void aWakeUpOutlastsASleepAndEndsOnlyOneWait() throws IOException, InterruptedException {
        var wait = SocketWait.on(List.of());
        wait.wakeUp();
        wait.wakeUp();
        wait.sleep(1);
        wait.await(FOR_EVER);

        var waiter = Thread.ofPlatform().daemon().start(() -> wait.await(FOR_EVER));

        assertThat(waiter.join(Duration.ofMillis(200))).isFalse();
        wait.wakeUp();
        assertThat(waiter.join(Duration.ofSeconds(30))).isTrue();
    }
}
