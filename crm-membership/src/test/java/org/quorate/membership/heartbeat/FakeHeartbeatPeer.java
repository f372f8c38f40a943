package org.quorate.membership.heartbeat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.quorate.membership.HostPort;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.keys.HeartbeatKeys;
import org.quorate.membership.lease.Message;

/** Plays node n2 towards the real heartbeat thread of n1, through a loopback socket. */
final class FakeHeartbeatPeer {

    static final NodeName N1 = new NodeName("n1");
    static final NodeName N2 = new NodeName("n2");
    static final UUID CLUSTER = new UUID(1, 2);
    static final byte[] KEY = "0123456789abcdef".getBytes(US_ASCII);
    static final Duration LIMIT = Duration.ofSeconds(10);
    private static final long LIFE = 77;

    final Wire wire = new Wire(HeartbeatKeys.shared(KEY), CLUSTER);
    final List<Frame> received = new ArrayList<>();
    final DatagramChannel channel = open();
    /** The address of the heartbeat thread under test. */
    final HostPort target = freeAddress();
    private long theirLife;
    private long sequence;

    private static HostPort freeAddress() {
        try (var free = open()) {
            return address(free);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    long sequence() {
        return sequence;
    }

    static DatagramChannel open() {
        try {
            var channel = DatagramChannel.open();
            channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            channel.configureBlocking(false);
            return channel;
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    static HostPort address(DatagramChannel channel) {
        try {
            return new HostPort("127.0.0.1", ((InetSocketAddress) channel.getLocalAddress()).getPort());
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    byte[] seal(Wire with, Frame.Content content, Instant wall) {
        var buffer = ByteBuffer.allocate(Wire.LONGEST);
        with.write(new Frame(0, N2, N1, LIFE, theirLife, ++sequence, wall.toEpochMilli(), content), buffer);
        return Arrays.copyOf(buffer.array(), buffer.limit());
    }

    void send(byte[] datagram) {
        send(channel, datagram);
    }

    void send(DatagramChannel from, byte[] datagram) {
        try {
            from.send(ByteBuffer.wrap(datagram), new InetSocketAddress(target.host(), target.port()));
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    byte[] renew() {
        return seal(wire, new Frame.Core(new Message.Renew(new Incarnation(3), sequence + 1, 0,
                Message.Hearing.TWO_WAY), ReplicaTrailer.NONE), Instant.now());
    }

    /** Reads the pending frames. The first one reveals the other side's life. */
    void readAll() {
        var buffer = ByteBuffer.allocate(Wire.LONGEST);
        try {
            while (channel.receive(buffer.clear()) != null) {
                if (wire.read(buffer.flip()) instanceof Wire.Authentic(var frame)) {
                    theirLife = frame.life();
                    received.add(frame);
                }
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    void introduce() {
        await().atMost(LIMIT).until(() -> {
            readAll();
            return theirLife != Frame.NO_LIFE;
        });
        await().atMost(LIMIT).until(() -> {
            send(renew());
            readAll();
            for (var frame : List.copyOf(received)) {
                if (frame.content() instanceof Frame.Challenge(var nonce)) {
                    send(seal(wire, new Frame.Echo(nonce), Instant.now()));
                }
            }
            return answers() > 0;
        });
    }

    long answers() {
        readAll();
        return received.stream()
                .filter(frame -> frame.content() instanceof Frame.Core(var message, _, _)
                        && message instanceof Message.Answer)
                .count();
    }

    static boolean answeredTo(Frame frame, long sentAt) {
        return frame.content() instanceof Frame.Core(var message, _, _)
                && message instanceof Message.Answer answer
                && answer.sentAt() == sentAt;
    }

    long answersTo(long sentAt) {
        return received.stream().filter(frame -> answeredTo(frame, sentAt)).count();
    }
}
