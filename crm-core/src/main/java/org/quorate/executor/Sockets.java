package org.quorate.executor;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Netlink and packet sockets, which Java lacks. All calls are non-blocking. */
final class Sockets {

    private static final int SOCK_RAW_CLOEXEC = 3 | 0x80000;
    private static final int MSG_DONTWAIT = 0x40;
    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(ValueLayout.JAVA_LONG,
            ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT);
    private static final MethodHandle SOCKET = Posix.find("socket", FunctionDescriptor.of(
            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
    private static final MethodHandle BIND = Posix.find("bind", FunctionDescriptor.of(ValueLayout.JAVA_INT,
            ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT));
    private static final MethodHandle SEND = Posix.find("send", TRANSFER);
    private static final MethodHandle RECEIVE = Posix.find("recv", TRANSFER);

    private Sockets() {}

    /** Returns the descriptor, or a negative number on failure. */
    static int open(int family) {
        try {
            return (int) SOCKET.invokeExact(family, SOCK_RAW_CLOEXEC, 0);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether it succeeded. */
    static boolean bind(int socket, MemorySegment address) {
        try {
            return (int) BIND.invokeExact(socket, address, (int) address.byteSize()) == 0;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns whether the whole message was sent. */
    static boolean send(int socket, MemorySegment message) {
        return transfer(SEND, socket, message) == message.byteSize();
    }

    /**
     * Reads one message, truncated to the buffer. Returns its length, or a negative number if there is none.
     */
    static long receive(int socket, MemorySegment buffer) {
        return transfer(RECEIVE, socket, buffer);
    }

    private static long transfer(MethodHandle call, int socket, MemorySegment bytes) {
        try {
            return (long) call.invokeExact(socket, bytes, bytes.byteSize(), MSG_DONTWAIT);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
