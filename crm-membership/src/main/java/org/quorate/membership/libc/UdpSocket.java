package org.quorate.membership.libc;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.DatagramChannel;
import java.util.Optional;

/**
 * A UDP socket that never blocks and takes no lock. One thread uses and closes it. A socket of IPv6 reaches
 * IPv4 too, as the JDK's does. Buffers must have an array, and are used from its start.
 */
@SuppressWarnings("ByteBufferBackingArray")
public final class UdpSocket implements AutoCloseable {

    private static final short AF_INET = 2;
    private static final short AF_INET6 = 10;
    private static final int SOCK_DGRAM_NONBLOCK_CLOEXEC = 2 | 0x800 | 0x80000;
    private static final int IPPROTO_IP = 0;
    private static final int IP_FREEBIND = 15;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPV6_V6ONLY = 26;

    /** The offsets in struct sockaddr_in and sockaddr_in6, and the larger size. */
    private static final int PORT = 2;
    private static final int HOST_4 = 4;
    private static final int HOST_6 = 8;
    private static final int HOST_4_IN_6 = 20;
    private static final int SCOPE = 24;
    private static final int ADDRESS_BYTES = 28;
    /** The memory holds an address, its length and a datagram. */
    private static final int LENGTH = ADDRESS_BYTES;
    private static final int DATAGRAM = LENGTH + Integer.BYTES;

    private static final LibcFunction SOCKET = LibcFunction.named("socket");
    private static final LibcFunction SET_OPTION = LibcFunction.named("setsockopt");
    private static final LibcFunction BIND = LibcFunction.named("bind");
    private static final LibcFunction SEND = LibcFunction.named("sendto");
    private static final LibcFunction RECEIVE = LibcFunction.named("recvfrom");
    private static final LibcFunction CLOSE = LibcFunction.named("close");

    private final short family;
    private final int descriptor;
    private final NativeBytes memory;
    private final ByteBuffer bytes;
    /** The same bytes in the network's order. */
    private final ByteBuffer network;

    private UdpSocket(short family, int longest) {
        this.family = family;
        memory = NativeBytes.of(DATAGRAM + longest);
        bytes = memory.buffer();
        network = bytes.duplicate().order(ByteOrder.BIG_ENDIAN);
        descriptor = SOCKET.call(family, SOCK_DGRAM_NONBLOCK_CLOEXEC, 0);
    }

    /**
     * Opens a socket at that address.
     *
     * @param longest the bytes of a datagram. A longer one is received cut to that
     * @throws java.net.BindException if the address is taken, or not one of this machine
     */
    public static UdpSocket bind(InetSocketAddress local, int longest) throws IOException {
        boolean isVersion6 = local.getAddress() instanceof Inet6Address;
        var socket = new UdpSocket(isVersion6 ? AF_INET6 : AF_INET, longest);
        if (socket.bind(local)) {
            return socket;
        }
        socket.close();
        // Our calls of libc have no errno, so the JDK says why.
        try (var again = DatagramChannel
                .open(isVersion6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET)) {
            again.bind(local);
        } catch (UnsupportedOperationException e) {
            throw new IOException("this machine has no IPv6", e);
        }
        throw new IOException("cannot bind to " + local);
    }

    /** Opens a socket at an address that this machine does not have yet. It works once the address comes. */
    public static UdpSocket bindAhead(InetSocketAddress local, int longest) throws IOException {
        var socket = new UdpSocket(local.getAddress() instanceof Inet6Address ? AF_INET6 : AF_INET, longest);
        if (socket.setOption(IPPROTO_IP, IP_FREEBIND, 1) && socket.bind(local)) {
            return socket;
        }
        socket.close();
        throw new IOException("cannot bind to " + local);
    }

    private boolean setOption(int level, int option, int value) {
        bytes.putInt(LENGTH, value);
        return SET_OPTION.call(descriptor, level, option, memory.address() + LENGTH, Integer.BYTES) == 0;
    }

    private boolean bind(InetSocketAddress local) {
        return (family == AF_INET || setOption(IPPROTO_IPV6, IPV6_V6ONLY, 0))
                && put(local) && BIND.call(descriptor, memory.address(), ADDRESS_BYTES) == 0;
    }

    int descriptor() {
        return descriptor;
    }

    /** Sends the buffer up to its limit. Returns whether the kernel has taken it. */
    public boolean send(InetSocketAddress to, ByteBuffer datagram) {
        bytes.put(DATAGRAM, datagram.array(), 0, datagram.limit());
        return put(to) && SEND.callForLong(descriptor, memory.address() + DATAGRAM, datagram.limit(), 0,
                memory.address(), ADDRESS_BYTES) >= 0;
    }

    /** Makes the next datagram the buffer's content, and returns its source. Empty if none waits. */
    public Optional<InetSocketAddress> receive(ByteBuffer datagram) {
        bytes.putInt(LENGTH, ADDRESS_BYTES);
        int length = RECEIVE.call(descriptor, memory.address() + DATAGRAM, bytes.capacity() - DATAGRAM, 0,
                memory.address(), memory.address() + LENGTH);
        if (length < 0) {
            return Optional.empty();
        }
        bytes.get(DATAGRAM, datagram.array(), 0, length);
        datagram.clear().limit(length);
        return Optional.of(new InetSocketAddress(sourceHost(), network.getChar(PORT)));
    }

    /** False if this socket cannot reach that kind of address. */
    private boolean put(InetSocketAddress address) {
        var host = address.getAddress();
        bytes.putShort(0, family);
        network.putChar(PORT, (char) address.getPort());
        if (family == AF_INET) {
            bytes.put(HOST_4, host.getAddress());
            return host instanceof Inet4Address;
        }
        bytes.putInt(HOST_4, 0);
        if (host instanceof Inet6Address version6) {
            bytes.put(HOST_6, host.getAddress()).putInt(SCOPE, version6.getScopeId());
        } else {
            network.putLong(HOST_6, 0).putInt(HOST_6 + Long.BYTES, 0xffff).put(HOST_4_IN_6, host.getAddress())
                    .putInt(SCOPE, 0);
        }
        return true;
    }

    /** The JDK turns an address of IPv4 within IPv6 into one of IPv4. */
    private InetAddress sourceHost() {
        var host = new byte[family == AF_INET ? 4 : 16];
        bytes.get(family == AF_INET ? HOST_4 : HOST_6, host);
        int scope = family == AF_INET ? 0 : bytes.getInt(SCOPE);
        try {
            return scope == 0 ? InetAddress.getByAddress(host) : Inet6Address.getByAddress(null, host, scope);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }

    @Override
    public void close() {
        var _ = CLOSE.call(descriptor);
    }
}
