package org.quorate.executor.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and removes this node's addresses through rtnetlink(7), because starting a command may take longer
 * than the isolation budget. Thread-safe and non-blocking.
 */
public final class Rtnetlink {

    private static final Logger LOG = LoggerFactory.getLogger(Rtnetlink.class);

    static final int AF_NETLINK = 16;
    private static final short NLMSG_ERROR = 2;
    private static final short RTM_NEWLINK = 16;
    private static final short RTM_GETLINK = 18;
    private static final short IFLA_IFNAME = 3;
    /** IFF_UP and IFF_RUNNING. */
    private static final int CARRIES = 0x41;
    private static final short RTM_NEWADDR = 20;
    private static final short RTM_DELADDR = 21;
    private static final short RTM_GETADDR = 22;
    private static final short REQUEST = 1;
    private static final short ACKNOWLEDGE = 4;
    private static final short DUMP = 0x300;
    private static final short IFA_ADDRESS = 1;
    private static final short IFA_LOCAL = 2;

    private static final int IFA_F_PERMANENT = 0x80;
    private static final int HEADER = 16;
    /** The size of the buffer for one part of the kernel's answer, in bytes. */
    private static final int LONGEST = 64 * 1024;
    private static final int LONGEST_NAME = 16;

    private static final LibcFunction NAME = LibcFunction.named("if_indextoname");

    private Rtnetlink() {}

    /**
     * An address reported by the kernel.
     *
     * @param isLasting whether it is permanent; DHCP and autoconfigured addresses have a lifetime
     * @param told the body of the kernel's message, which also identifies the address in a request
     */
    public record Told(NodeAddress address, boolean isLasting, ByteBuffer told) {}

    /** The state of a network interface. It is up only while it has a link. */
    public enum Link {
        UP, DOWN, MISSING
    }

    public static Link link(String name) throws IOException {
        var bytes = name.getBytes(StandardCharsets.UTF_8);
        if (bytes.length >= LONGEST_NAME) {
            return Link.MISSING;
        }
        var body = ByteBuffer.allocate(20 + LONGEST_NAME).order(ByteOrder.nativeOrder()).position(16)
                .putShort((short) (4 + bytes.length + 1)).putShort(IFLA_IFNAME).put(bytes);
        try (var kernel = new NetlinkSocket()) {
            kernel.send(RTM_GETLINK, REQUEST,
                    body.rewind().limit(NetlinkSocket.aligned(20 + bytes.length + 1)));
            var answer = kernel.receive();
            if (answer.getShort(4) != RTM_NEWLINK) {
                return Link.MISSING;
            }
            return (answer.getInt(HEADER + 8) & CARRIES) == CARRIES ? Link.UP : Link.DOWN;
        }
    }

    /** All addresses of this node. */
    public static List<Told> addresses() throws IOException {
        try (var kernel = new NetlinkSocket()) {
            return kernel.addresses();
        }
    }

    /** Removes those of the addresses that are present, and returns them. */
    public static List<Told> remove(Set<NodeAddress> meant) throws IOException {
        try (var kernel = new NetlinkSocket()) {
            var removed = new ArrayList<Told>();
            for (var told : kernel.addresses()) {
                if (meant.contains(told.address())) {
                    keepSecondaries(told.address().nic());
                    if (kernel.does(RTM_DELADDR, told.told())) {
                        removed.add(told);
                    }
                }
            }
            return removed;
        }
    }

    /**
     * Makes the kernel keep secondary addresses. Otherwise removing an address would also remove the others
     * in its network.
     */
    private static void keepSecondaries(String nic) {
        try {
            Files.writeString(Path.of("/proc/sys/net/ipv4/conf", nic, "promote_secondaries"), "1");
        } catch (IOException e) {
            LOG.debug("promote_secondaries stays as it is nic={}: {}", nic, e.getMessage());
        }
    }

    private static final class NetlinkSocket implements AutoCloseable {

        private final Arena arena = Arena.ofConfined();
        private final MemorySegment buffer = arena.allocate(LONGEST, Integer.BYTES);
        private final int socket;

        NetlinkSocket() throws IOException {
            socket = Sockets.open(AF_NETLINK);
            if (socket < 0) {
                arena.close();
                throw new IOException("this node's addresses cannot be listed: no netlink socket");
            }
        }

        List<Told> addresses() throws IOException {
            send(RTM_GETADDR, (short) (REQUEST | DUMP), ByteBuffer.allocate(8));
            var found = new ArrayList<Told>();
            while (true) {
                var answer = receive();
                while (answer.remaining() >= HEADER) {
                    int at = answer.position();
                    int length = answer.getInt(at);
                    if (answer.getShort(at + 4) != RTM_NEWADDR) {
                        return found;
                    }
                    var body = new byte[length - HEADER];
                    answer.get(at + HEADER, body);
                    found.add(told(body));
                    answer.position(Math.min(aligned(at + length), answer.limit()));
                }
            }
        }

        boolean does(short type, ByteBuffer body) throws IOException {
            send(type, (short) (REQUEST | ACKNOWLEDGE), body);
            var answer = receive();
            return answer.getShort(4) == NLMSG_ERROR && answer.getInt(HEADER) == 0;
        }

        private Told told(byte[] body) throws UnknownHostException {
            var fields = ByteBuffer.wrap(body).order(ByteOrder.nativeOrder());
            byte[] address = {};
            for (int at = 8; at + 4 <= body.length;) {
                int length = Math.max(fields.getShort(at), 4);
                short type = fields.getShort(at + 2);
                // On a point-to-point link, IFA_ADDRESS is the peer's address and IFA_LOCAL is ours.
                if (type == IFA_LOCAL || (type == IFA_ADDRESS && address.length == 0)) {
                    address = new byte[length - 4];
                    fields.get(at + 4, address);
                }
                at = aligned(at + length);
            }
            return new Told(
                    new NodeAddress(InetAddress.getByAddress(address), body[1] & 0xff,
                            name(fields.getInt(4))),
                    (body[2] & IFA_F_PERMANENT) != 0, fields.rewind());
        }

        private String name(int index) {
            var name = arena.allocate(LONGEST_NAME);
            return NAME.callForLong(index, name.address()) == 0 ? "" : name.getString(0);
        }

        private static int aligned(int length) {
            return length + 3 & ~3;
        }

        private void send(short type, short flags, ByteBuffer body) throws IOException {
            int length = HEADER + body.remaining();
            buffer.asByteBuffer().order(ByteOrder.nativeOrder()).putInt(length).putShort(type).putShort(flags)
                    .putInt(1).putInt(0).put(body.duplicate());
            if (!Sockets.send(socket, buffer.asSlice(0, length))) {
                throw new IOException("the kernel refused the address query");
            }
        }

        private ByteBuffer receive() throws IOException {
            long length = Sockets.receive(socket, buffer);
            if (length < HEADER) {
                throw new IOException("the kernel did not report this node's addresses");
            }
            return buffer.asSlice(0, length).asByteBuffer().order(ByteOrder.nativeOrder());
        }

        @Override
        public void close() {
            Posix.close(socket);
            arena.close();
        }
    }
}
