package org.quorate.executor.check;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.check.Finding;
import org.quorate.membership.HostPort;

/** One running attempt of a check. On timeout its sockets and files are closed, which ends it. */
final class CheckAttempt implements Closeable {

    private final Duration timeout;
    private final List<Closeable> open = new ArrayList<>();
    private boolean isOver;

    CheckAttempt(Duration timeout) {
        this.timeout = timeout;
    }

    /** The timeout in milliseconds, for calls that take their own. */
    int limit() {
        return (int) Math.max(1, timeout.toMillis());
    }

    /** Registers something to be closed with this attempt. */
    synchronized <T extends Closeable> T opened(T one) throws IOException {
        open.add(one);
        if (isOver) {
            one.close();
            throw new SocketTimeoutException("too late");
        }
        return one;
    }

    Socket connect(HostPort server) throws IOException {
        var socket = opened(new Socket());
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(limit());
        socket.connect(address(server), limit());
        return socket;
    }

    static InetSocketAddress address(HostPort server) throws UnknownHostException {
        var address = new InetSocketAddress(server.host(), server.port());
        if (address.isUnresolved()) {
            throw new UnknownHostException(server.host());
        }
        return address;
    }

    /** Describes the exception for an operator. */
    static Finding.Failed failed(HostPort server, IOException e) {
        return new Finding.Failed(switch (e) {
            case UnknownHostException _ -> "there is no host '" + server.host() + "'";
            case NoRouteToHostException _ -> server + " cannot be reached";
            case SocketTimeoutException _ -> server + " does not answer";
            case ConnectException refused when String.valueOf(refused.getMessage()).contains("refused") ->
                server + " refuses the connection";
            default -> server + ": " + e.getMessage();
        });
    }

    @Override
    public synchronized void close() {
        isOver = true;
        for (var one : open) {
            try {
                one.close();
            } catch (IOException e) {
                // Ignore the failure: the socket or file is no longer needed.
            }
        }
        open.clear();
    }
}
