package org.quorate.executor.linux;

import java.lang.foreign.Arena;
import java.lang.foreign.ValueLayout;
import java.time.Duration;
import org.quorate.membership.libc.LibcFunction;
import org.quorate.membership.priority.Threads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports changes of this node's addresses and links, using rtnetlink(7). */
public final class NetworkEvents implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkEvents.class);
    /** RTMGRP_LINK, RTMGRP_IPV4_IFADDR and RTMGRP_IPV6_IFADDR. */
    private static final int GROUPS = 0x1 | 0x10 | 0x100;
    private static final short POLLIN = 1;
    /** How long the thread may go on after {@link #close}. */
    private static final int LONGEST_WAIT_MS = 5000;
    /** Changes within this time after an event are merged into one. */
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final int MOST_AT_ONCE = 4096;
    private static final LibcFunction POLL = LibcFunction.named("poll");

    private volatile boolean isClosed;

    /**
     * Prepares to listen to the kernel.
     *
     * @param changed called on a separate thread, first when listening starts; must return quickly
     */
    public NetworkEvents(Runnable changed) {
        Threads.start(Thread.ofPlatform().name("network-events").daemon(), () -> listen(changed));
    }

    private void listen(Runnable changed) {
        int socket = Sockets.open(Rtnetlink.AF_NETLINK);
        try (var arena = Arena.ofConfined()) {
            var address = arena.allocate(12, Integer.BYTES);
            address.set(ValueLayout.JAVA_SHORT, 0, (short) Rtnetlink.AF_NETLINK);
            address.set(ValueLayout.JAVA_INT, 8, GROUPS);
            if (!Sockets.bind(socket, address)) {
                LOG.warn("cannot subscribe to address changes; monitors detect them at their normal "
                        + "interval");
                return;
            }
            var wanted = arena.allocate(8, Integer.BYTES);
            wanted.set(ValueLayout.JAVA_INT, 0, socket);
            wanted.set(ValueLayout.JAVA_SHORT, 4, POLLIN);
            var ignored = arena.allocate(1);
            changed.run();
            while (!isClosed) {
                if (POLL.call(wanted.address(), 1, LONGEST_WAIT_MS) > 0) {
                    for (int i = 0; i < MOST_AT_ONCE && Sockets.receive(socket, ignored) > 0; i++) {
                        // Discard the messages: the listener reads the current state itself.
                    }
                    changed.run();
                    Thread.sleep(PAUSE);
                }
            }
        } catch (Throwable e) {
            LOG.error("address changes are no longer watched", e);
        } finally {
            Posix.close(socket);
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
