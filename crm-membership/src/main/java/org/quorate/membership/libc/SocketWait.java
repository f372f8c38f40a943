package org.quorate.membership.libc;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.ref.Reference;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets one thread wait for sockets, and any other wake it. The JDK's selector is woken under a lock that the
 * woken thread needs at once. An ordinary caller would lose its processor to a real-time thread while it
 * holds that lock, and both would stop until it runs again.
 */
public final class SocketWait {

    private static final long NANOS = 1_000_000_000;
    private static final long AFTER_FAILURE_NANOS = 1_000_000;
    private static final int EFD_NONBLOCK_CLOEXEC = 0x800 | 0x80000;
    private static final short POLLIN = 1;
    /** The memory holds a struct timespec, the number 1, room to read a number, and each struct pollfd. */
    private static final int ONE = 16;
    private static final int COUNT = 24;
    private static final int WATCHED = 32;
    private static final int WATCHED_BYTES = 8;
    private static final int WANTED = 4;
    private static final int HAPPENED = 6;

    private static final LibcFunction EVENT = LibcFunction.named("eventfd");
    private static final LibcFunction POLL = LibcFunction.named("ppoll");
    private static final LibcFunction READ = LibcFunction.named("read");
    private static final LibcFunction WRITE = LibcFunction.named("write");
    private static final LibcFunction CLOSE = LibcFunction.named("close");

    private final int wakeUps;
    /** Closes it only when this is unreachable. A late wake-up could otherwise write to another file. */
    private final Arena lifetime = Arena.ofAuto();
    private final int watched;
    private final NativeBytes memory;

    @SuppressWarnings("restricted") // native access is enabled on the command line
    private SocketWait(int wakeUps, List<UdpSocket> sockets) {
        this.wakeUps = wakeUps;
        var _ = MemorySegment.NULL.reinterpret(lifetime, _ -> CLOSE.call(wakeUps));
        watched = 1 + sockets.size();
        memory = NativeBytes.of(WATCHED + watched * WATCHED_BYTES);
        memory.buffer().putLong(ONE, 1);
        for (int place = 0; place < watched; place++) {
            int at = WATCHED + place * WATCHED_BYTES;
            memory.buffer().putInt(at, place == 0 ? wakeUps : sockets.get(place - 1).descriptor())
                    .putShort(at + WANTED, POLLIN);
        }
    }

    public static SocketWait on(List<UdpSocket> sockets) throws IOException {
        int wakeUps = EVENT.call(0, EFD_NONBLOCK_CLOEXEC);
        if (wakeUps < 0) {
            throw new IOException("the kernel gives no eventfd; are too many files open?");
        }
        return new SocketWait(wakeUps, sockets);
    }

    /** Returns when a datagram waits, after a wake-up, after that long, or for no reason. */
    public void await(long nanos) {
        poll(watched, nanos);
        if (memory.buffer().getShort(WATCHED + HAPPENED) != 0) {
            var _ = READ.call(wakeUps, memory.address() + COUNT, Long.BYTES);
        }
    }

    /** Datagrams and wake-ups do not end this. */
    public void sleep(long nanos) {
        poll(0, nanos);
    }

    /** A failure, usually a signal, costs a pause. A real-time thread would spin if it lasted. */
    private void poll(int count, long nanos) {
        long wait = Math.max(0, nanos);
        memory.buffer().putLong(0, wait / NANOS).putLong(Long.BYTES, wait % NANOS);
        if (POLL.call(memory.address() + WATCHED, count, memory.address(), 0) < 0) {
            LockSupport.parkNanos(AFTER_FAILURE_NANOS);
        }
    }

    /** Ends the present or the next {@link #await}. Thread-safe, and takes no lock. */
    public void wakeUp() {
        try {
            var _ = WRITE.call(wakeUps, memory.address() + ONE, Long.BYTES);
        } finally {
            Reference.reachabilityFence(this);
        }
    }
}
