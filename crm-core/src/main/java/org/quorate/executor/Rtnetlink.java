package org.quorate.executor;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses of this node, asked of the kernel (rtnetlink(7)) and not of a command: to start a process may
 * take longer than the isolation budget lasts. Safe on any thread; does not wait.
 */
final class Rtnetlink {

    private static final Logger LOG = LoggerFactory.getLogger(Rtnetlink.class);

    static final int AF_NETLINK = 16;
    private static final int SOCK_RAW_CLOEXEC = 3 | 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final short NLMSG_ERROR = 2;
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
    /** No longer than the kernel's own pieces of an answer. */
    private static final int LONGEST = 64 * 1024;
    private static final int LONGEST_NAME = 16;

    private static final MethodHandle SOCKET = Posix.find("socket", FunctionDescriptor.of(
            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    private static final MethodHandle SEND = Posix.find("send",
            FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
                    ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    private static final MethodHandle RECEIVE = Posix.find("recv",
            FunctionDescriptor.of(ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS,
                    ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT));
    private static final MethodHandle NAME = Posix.find("if_indextoname",
            FunctionDescriptor.of(ValueLayout.ADDRESS, ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

    private Rtnetlink() {}

    /**
     * An address as the kernel tells it.
     *
     * @param isLasting whether it has no time to live, as those of DHCP and autoconfiguration have
     * @param told      the body of the kernel's message, which also names the address in a request
     */
    record Told(NodeAddress address, boolean isLasting, ByteBuffer told) {}

    /** All addresses of this node. */
    static List<Told> addresses() throws IOException {
        try (var kernel = new Conversation()) {
            return kernel.addresses();
        }
    }

    /** Removes these addresses, as far as they are there; returns how many. */
    static int remove(Set<NodeAddress> meant) throws IOException {
        try (var kernel = new Conversation()) {
            int removed = 0;
            for (var told : kernel.addresses()) {
                if (meant.contains(told.address())) {
                    keepSecondaries(told.address().nic());
                    removed += kernel.remove(told) ? 1 : 0;
                }
            }
            return removed;
        }
    }

    /** Else the kernel would remove with an address the others of its network. */
    private static void keepSecondaries(String nic) {
        try {
            Files.writeString(Path.of("/proc/sys/net/ipv4/conf", nic, "promote_secondaries"), "1");
        } catch (IOException e) {
            LOG.debug("promote_secondaries stays as it is nic={}: {}", nic, e.getMessage());
        }
    }

    /** A new socket to the kernel; below 0 where there is none. */
    static int socket() {
        try {
            return (int) SOCKET.invokeExact(AF_NETLINK, SOCK_RAW_CLOEXEC, 0);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Takes one message, as much of it as fits; its length, or below 0 where none waits. */
    static long receive(int socket, MemorySegment buffer) {
        try {
            return (long) RECEIVE.invokeExact(socket, buffer, buffer.byteSize(), MSG_DONTWAIT);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static final class Conversation implements AutoCloseable {

        private final Arena arena = Arena.ofConfined();
        private final MemorySegment buffer = arena.allocate(LONGEST, Integer.BYTES);
        private final int socket;

        Conversation() throws IOException {
            socket = socket();
            if (socket < 0) {
                arena.close();
                throw new IOException("this node's addresses cannot be asked for: no netlink socket");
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

        boolean remove(Told address) throws IOException {
            send(RTM_DELADDR, (short) (REQUEST | ACKNOWLEDGE), address.told());
            var answer = receive();
            return answer.getShort(4) == NLMSG_ERROR && answer.getInt(HEADER) == 0;
        }

        private Told told(byte[] body) throws UnknownHostException {
            var fields = ByteBuffer.wrap(body).order(ByteOrder.nativeOrder());
            byte[] address = {};
            for (int at = 8; at + 4 <= body.length;) {
                int length = Math.max(fields.getShort(at), 4);
                short type = fields.getShort(at + 2);
                // Of a link between two peers the other one's is told as the address, ours as the local one.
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
            try {
                var found = (MemorySegment) NAME.invokeExact(index, name);
                return found.equals(MemorySegment.NULL) ? "" : name.getString(0);
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }

        private static int aligned(int length) {
            return length + 3 & ~3;
        }

        private void send(short type, short flags, ByteBuffer body) throws IOException {
            int length = HEADER + body.remaining();
            buffer.asByteBuffer().order(ByteOrder.nativeOrder()).putInt(length).putShort(type).putShort(flags)
                    .putInt(1).putInt(0).put(body.duplicate());
            try {
                if ((long) SEND.invokeExact(socket, buffer, (long) length, 0) != length) {
                    throw new IOException("the kernel took no question about addresses");
                }
            } catch (IOException e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
        }

        private ByteBuffer receive() throws IOException {
            long length = Rtnetlink.receive(socket, buffer);
            if (length < HEADER) {
                throw new IOException("the kernel did not tell this node's addresses");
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
