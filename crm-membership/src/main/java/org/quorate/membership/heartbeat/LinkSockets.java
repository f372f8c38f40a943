package org.quorate.membership.heartbeat;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.membership.HostPort;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.libc.SocketWait;
import org.quorate.membership.libc.UdpSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sockets of the links. Only the heartbeat thread uses them, unless a method says otherwise. */
final class LinkSockets implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LinkSockets.class);
    /** The most datagrams read from one link before the next link is served. */
    private static final int MOST_AT_ONCE = 64;

    /** Handles a received datagram. */
    interface Receiver {

        void received(int link, InetSocketAddress source, ByteBuffer datagram);
    }

    private final UdpSocket[] sockets;
    private final SocketWait wait;
    private final ByteBuffer incoming = ByteBuffer.allocate(Wire.LONGEST + 1);
    private volatile long mutedUntil = System.nanoTime();

    private LinkSockets(List<UdpSocket> sockets) throws IOException {
        this.sockets = sockets.toArray(UdpSocket[]::new);
        this.wait = SocketWait.on(sockets);
    }

    static LinkSockets open(List<HostPort> addresses) throws IOException, LogStartFailed {
        var sockets = new ArrayList<UdpSocket>();
        try {
            for (var address : addresses) {
                sockets.add(bind(address, addresses));
            }
            return new LinkSockets(sockets);
        } catch (IOException | LogStartFailed e) {
            sockets.forEach(UdpSocket::close);
            throw e;
        }
    }

    /** A link may lack its address while another has one. A machine with none is the wrong machine. */
    private static UdpSocket bind(HostPort address, List<HostPort> all) throws IOException, LogStartFailed {
        var local = new InetSocketAddress(address.host(), address.port());
        if (local.isUnresolved()) {
            throw new UnknownHostException("no address for host " + address.host());
        }
        try {
            return UdpSocket.bind(local, Wire.LONGEST + 1);
        } catch (BindException e) {
            if (!AddressBook.isOwn(address.host())
                    && all.stream().map(HostPort::host).anyMatch(AddressBook::isOwn)) {
                LOG.warn("this machine lacks the address {}; its link is used when it comes", address.host());
                return UdpSocket.bindAhead(local, Wire.LONGEST + 1);
            }
            throw new LogStartFailed("the heartbeat port is taken", address.toString(),
                    "Another daemon runs here, or the address is not one of this machine (udp, "
                            + e.getMessage() + ")");
        }
    }

    int count() {
        return sockets.length;
    }

    /** Thread-safe, also after the sockets are closed. */
    void wakeUp() {
        wait.wakeUp();
    }

    /** Waits for a datagram, a wake-up or the timeout. */
    void await(long nanos) {
        wait.await(nanos);
    }

    /** Lets datagrams gather for that long. */
    void gather(long nanos) {
        wait.sleep(nanos);
    }

    /** Drops all datagrams, in and out, for that long. Thread-safe. */
    void mute(Duration length) {
        mutedUntil = System.nanoTime() + length.toNanos();
    }

    private boolean isMuted() {
        return System.nanoTime() - mutedUntil < 0;
    }

    /** Passes received datagrams to the receiver, a limited number per link. */
    void receive(Receiver receiver) {
        boolean isMuted = isMuted();
        for (int link = 0; link < sockets.length; link++) {
            for (int count = 0; count < MOST_AT_ONCE; count++) {
                var source = sockets[link].receive(incoming);
                if (source.isEmpty()) {
                    break;
                }
                if (!isMuted && incoming.limit() <= Wire.LONGEST) {
                    receiver.received(link, source.get(), incoming);
                }
            }
        }
    }

    /** Sends a datagram. A failure to send is treated as packet loss. */
    void send(int link, InetSocketAddress to, ByteBuffer datagram) {
        if (!isMuted() && !sockets[link].send(to, datagram)) {
            LOG.debug("link={} to={} not sent", link, to);
        }
    }

    @Override
    public void close() {
        for (var socket : sockets) {
            socket.close();
        }
    }
}
