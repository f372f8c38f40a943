package org.quorate.api.http;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

/**
 * Finds out whether a caller has closed its connection, without taking bytes of its next request. Nobody else
 * may read or write meanwhile.
 */
public final class HangUps {

    private static final int GLANCE_MS = 1;

    private HangUps() {}

    /**
     * A caller that has only ended its sending still reads the reply, so the end of input says nothing. On a
     * connected channel, OP_CONNECT is ready only for POLLHUP and POLLERR, which mean both directions.
     */
    public static boolean onUnixSocket(SocketChannel channel) {
        try {
            try (var selector = Selector.open()) {
                channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
                return selector.selectNow() > 0;
            } finally {
                channel.configureBlocking(true);
            }
        } catch (IOException _) {
            return !channel.isOpen();
        }
    }

    /**
     * TCP tells only that the caller sends no more, so that counts.
     *
     * @param in reads from the socket, or from one that is layered on it
     */
    static boolean onTcp(Socket socket, PushbackInputStream in) {
        try {
            int timeoutMs = socket.getSoTimeout();
            socket.setSoTimeout(GLANCE_MS);
            try {
                int next = in.read();
                if (next >= 0) {
                    in.unread(next);
                }
                return next < 0;
            } finally {
                socket.setSoTimeout(timeoutMs);
            }
        } catch (SocketTimeoutException _) {
            return false;
        } catch (IOException _) {
            return true;
        }
    }
}
