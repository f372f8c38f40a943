package org.quorate.daemon.enrolment;

import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.quorate.membership.HostPort;
import org.quorate.state.VoterChange;

/** Tries ports before a machine becomes a voter. A voter that cannot be reached would cost the quorum. */
public final class PortProbe implements AutoCloseable {

    private static final int CONNECT_MS = 3000;
    private static final Duration REOPENING = Duration.ofSeconds(5);
    private static final Duration AGAIN = Duration.ofMillis(200);
    private static final int ECHO_MS = 500;
    private static final int ECHO_TRIES = 4;
    private static final byte[] GREETING = "quorate?".getBytes(StandardCharsets.US_ASCII);

    private final List<Closeable> open = new ArrayList<>();

    /** Listens where the daemon will have its log. */
    void listen(HostPort log) throws IOException {
        var server = new ServerSocket();
        open.add(server);
        server.bind(address(log));
    }

    /** Returns the datagrams of {@link #echoes} where the daemon will have its heartbeats. */
    void echo(List<HostPort> heartbeats) throws IOException {
        for (var link : heartbeats) {
            var socket = new DatagramSocket(address(link));
            open.add(socket);
            Thread.startVirtualThread(() -> echo(socket));
        }
    }

    private static void echo(DatagramSocket socket) {
        try {
            while (!socket.isClosed()) {
                var packet = new DatagramPacket(new byte[GREETING.length], GREETING.length);
                socket.receive(packet);
                if (Arrays.equals(packet.getData(), GREETING)) {
                    socket.send(packet);
                }
            }
        } catch (IOException e) {
            socket.close();
        }
    }

    private static InetSocketAddress address(HostPort place) {
        return new InetSocketAddress(place.host(), place.port());
    }

    /** Whether a TCP connection can be opened. */
    public static boolean accepts(HostPort place) {
        try (var socket = new Socket()) {
            socket.connect(address(place), CONNECT_MS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Tries for some seconds, because the survivor of a pair closes its log for a moment to go on alone. */
    static boolean acceptsSoon(HostPort log) {
        long end = System.nanoTime() + REOPENING.toNanos();
        while (!accepts(log)) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            LockSupport.parkNanos(AGAIN.toNanos());
        }
        return true;
    }

    /** One link that works is enough. Status names the others once the machine has joined. */
    static Optional<String> closedPort(VoterChange.Add add, List<String> untried) {
        var closed = new ArrayList<String>();
        for (var link : add.heartbeats()) {
            var first = HostPort.parse(add.log());
            var log = closed.isEmpty() ? first : new HostPort(HostPort.parse(link).host(), first.port());
            if (!untried.contains(closed.isEmpty() ? add.log() : link) && !accepts(log)) {
                closed.add(log + " (TCP)");
            } else if (!untried.contains(link) && !echoes(HostPort.parse(link))) {
                closed.add(link + " (UDP)");
            } else {
                return Optional.empty();
            }
        }
        return Optional.of("the cluster does not reach this machine at " + String.join(" or ", closed)
                + "; open that port");
    }

    private static boolean echoes(HostPort place) {
        for (int i = 0; i < ECHO_TRIES; i++) {
            if (echoesOnce(place)) {
                return true;
            }
        }
        return false;
    }

    private static boolean echoesOnce(HostPort place) {
        try (var socket = new DatagramSocket()) {
            socket.setSoTimeout(ECHO_MS);
            socket.connect(address(place));
            socket.send(new DatagramPacket(GREETING, GREETING.length));
            socket.receive(new DatagramPacket(new byte[GREETING.length], GREETING.length));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (var each : open) {
            each.close();
        }
    }
}
