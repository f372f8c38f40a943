package org.quorate.executor.linux;

import java.lang.foreign.MemorySegment;
import org.quorate.membership.libc.LibcFunction;

/** Netlink and packet sockets, which Java lacks. All calls are non-blocking. */
public final class Sockets {

    private static final int SOCK_RAW_CLOEXEC = 3 | 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final LibcFunction SOCKET = LibcFunction.named("socket");
    private static final LibcFunction BIND = LibcFunction.named("bind");
    private static final LibcFunction SEND = LibcFunction.named("send");
    private static final LibcFunction RECEIVE = LibcFunction.named("recv");

    private Sockets() {}

    /** Returns the descriptor, or a negative number on failure. */
    public static int open(int family) {
        return SOCKET.call(family, SOCK_RAW_CLOEXEC, 0);
    }

    /** Returns whether it succeeded. */
    public static boolean bind(int socket, MemorySegment address) {
        return BIND.call(socket, address.address(), address.byteSize()) == 0;
    }

    /** Returns whether the whole message was sent. */
    public static boolean send(int socket, MemorySegment message) {
        return transfer(SEND, socket, message) == message.byteSize();
    }

    /**
     * Reads one message, truncated to the buffer. Returns its length, or a negative number if there is none.
     */
    static long receive(int socket, MemorySegment buffer) {
        return transfer(RECEIVE, socket, buffer);
    }

    private static long transfer(LibcFunction function, int socket, MemorySegment bytes) {
        return function.callForLong(socket, bytes.address(), bytes.byteSize(), MSG_DONTWAIT);
    }
}
