package org.quorate.membership;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Loopback ports that stay free while a test's node is down. They lie below the kernel's ephemeral range, and
 * each of Maven's test processes has its own range.
 */
public final class FreePorts {

    private static final int RANGE = 3000;
    private static final int FIRST = 10_000 + RANGE * Integer.getInteger("test.fork", 0);
    private static final AtomicInteger NEXT = new AtomicInteger((int) ProcessHandle.current().pid() * 101);

    private FreePorts() {}

    /** Returns a port that is free for both TCP and UDP. */
    public static HostPort next() {
        for (int tries = 0; tries < RANGE; tries++) {
            int port = FIRST + NEXT.getAndIncrement() % RANGE;
            try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
                    var _ = new DatagramSocket(port, InetAddress.getLoopbackAddress())) {
                return new HostPort("127.0.0.1", port);
            } catch (IOException e) {
                // Another program uses this port.
            }
        }
        throw new IllegalStateException("none of the " + RANGE + " ports from " + FIRST + " is free");
    }
}
