package org.quorate.executor.tracking;

import java.lang.foreign.Arena;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import org.quorate.executor.linux.NodeAddress;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.Sockets;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Announces an IPv4 address by gratuitous ARP (RFC 5227), as often as the agent does by default. */
public final class GratuitousArp {

    private static final Logger LOG = LoggerFactory.getLogger(GratuitousArp.class);
    private static final int ETHERNET_BYTES = 6;
    private static final int TIMES = 5;
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final short AF_PACKET = 17;
    private static final short ETH_P_ARP = 0x0806;
    private static final short ETH_P_IP = 0x0800;
    private static final short ETHERNET = 1;
    private static final short REQUEST = 1;
    private static final short REPLY = 2;
    private static final int FRAME = 42;

    private final NetworkInterface link;
    private final byte[] mac;

    private GratuitousArp(NetworkInterface link, byte[] mac) {
        this.link = link;
        this.mac = mac;
    }

    /** Empty unless that is an Ethernet interface. */
    public static Optional<GratuitousArp> on(String nic) throws SocketException {
        var link = NetworkInterface.getByName(nic);
        var mac = link == null ? null : link.getHardwareAddress();
        return link == null || mac == null || mac.length != ETHERNET_BYTES
                ? Optional.empty()
                : Optional.of(new GratuitousArp(link, mac));
    }

    /** Announces in the background. */
    public void begin(NodeAddress address) {
        Threads.start(Thread.ofPlatform().name("announce").daemon(), () -> announce(address));
    }

    /** Takes a second. Stops if the address is removed, so as not to divert traffic from its next owner. */
    private void announce(NodeAddress address) {
        int socket = Sockets.open(AF_PACKET);
        try (var arena = Arena.ofConfined()) {
            var place = arena.allocate(20, Integer.BYTES);
            place.asByteBuffer().putShort(2, ETH_P_ARP).order(ByteOrder.nativeOrder()).putShort(0, AF_PACKET)
                    .putInt(4, link.getIndex());
            var frame = arena.allocate(FRAME);
            boolean isTold = Sockets.bind(socket, place);
            for (int turn = 0; turn < TIMES && PresentAddresses.now().all().contains(address); turn++) {
                // Send both a request and a reply, because some devices accept only one kind.
                for (short operation : new short[]{REQUEST, REPLY}) {
                    write(frame.asByteBuffer(), operation, address.address());
                    isTold &= Sockets.send(socket, frame);
                }
                Thread.sleep(PAUSE);
            }
            if (!isTold) {
                LOG.warn("not every gratuitous ARP for {} was sent: neighbours may update late", address);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Posix.close(socket);
        }
    }

    private void write(ByteBuffer frame, short operation, InetAddress address) {
        byte[] all = {-1, -1, -1, -1, -1, -1};
        var ip = address.getAddress();
        frame.put(all).put(mac).putShort(ETH_P_ARP).putShort(ETHERNET).putShort(ETH_P_IP)
                .put((byte) mac.length)
                .put((byte) ip.length).putShort(operation).put(mac).put(ip).put(all).put(ip);
    }
}
