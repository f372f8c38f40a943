package org.quorate.api.http;

import java.io.IOException;
import java.io.PushbackInputStream;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.Channels;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.quorate.membership.HostPort;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Listens on a TCP port, with a virtual thread for each connection. When it is full, a new
 * connection replaces the oldest one of the address that has the most. So slow and junk clients push only
 * each other out.
 */
public final class TcpPort implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(TcpPort.class);
    private static final int SILENCE_MS = 60_000;
    private static final Duration ACCEPT_AGAIN = Duration.ofMillis(100);

    private final ServerSocket listening;
    private final int most;
    private final Visit visit;
    /** The oldest first. The set is its own lock. */
    private final SequencedSet<Visitor> open = new LinkedHashSet<>();

    /** Serves one connection. */
    @FunctionalInterface
    public interface Visit {

        void serve(Visitor visitor) throws IOException, InterruptedException;
    }

    /** An accepted connection. */
    public static final class Visitor {

        private final Socket socket;
        private volatile boolean isKnown;
        private Patience patience = () -> false;

        private Visitor(Socket socket) {
            this.socket = socket;
        }

        public Socket socket() {
            return socket;
        }

        /** It has shown a valid token. No stranger can push it out. */
        public void know() {
            isKnown = true;
        }

        /**
         * Answers the requests of this connection.
         *
         * @param over its socket, or one that is layered on it
         */
        public void serve(Socket over, ServerConnection.Handler handler) throws IOException {
            var in = new PushbackInputStream(over.getInputStream());
            patience = () -> HangUps.onTcp(socket, in);
            new ServerConnection(in, Channels.newChannel(over.getOutputStream()), socket)
                    .serve(handler);
        }

        /** For its running call. A visitor that was pushed out has hung up too. */
        public Patience patience() {
            return patience;
        }
    }

    private TcpPort(ServerSocket listening, int most, Visit visit) {
        this.listening = listening;
        this.most = most;
        this.visit = visit;
    }

    /**
     * Binds the address and starts serving.
     *
     * @param setting the key in quorated.conf
     * @param most how many connections may be open
     * @throws IOException with a message for the operator, when the address cannot be bound
     */
    public static TcpPort open(String setting, HostPort address, int most, Visit visit) throws IOException {
        var listening = new ServerSocket();
        try {
            listening.bind(new InetSocketAddress(address.host(), address.port()), most);
        } catch (IOException | RuntimeException e) {
            listening.close();
            throw new IOException("the address of '" + setting + "', " + address + ", cannot be listened on: "
                    + e.getMessage(), e);
        }
        var port = new TcpPort(listening, most, visit);
        Thread.ofVirtual().name(setting + "-accept").start(port::accept);
        return port;
    }

    public int port() {
        return listening.getLocalPort();
    }

    private void accept() {
        while (!listening.isClosed()) {
            try {
                var visitor = new Visitor(listening.accept());
                admit(visitor);
                Thread.ofVirtual().name("http").start(() -> serve(visitor));
            } catch (IOException e) {
                LOG.debug("no connection was accepted: {}", e.getMessage());
                LockSupport.parkNanos(ACCEPT_AGAIN.toNanos());
            }
        }
    }

    private void admit(Visitor visitor) throws IOException {
        synchronized (open) {
            if (open.size() >= most) {
                var strangers = open.stream().filter(each -> !each.isKnown).toList();
                var victim = (strangers.isEmpty() ? open : strangers).stream()
                        .collect(Collectors.groupingBy(each -> each.socket.getInetAddress())).values()
                        .stream()
                        .max(Comparator.comparingInt(List::size)).orElseThrow().getFirst();
                open.remove(victim);
                victim.socket.close();
            }
            open.add(visitor);
        }
    }

    private void serve(Visitor visitor) {
        try (var socket = visitor.socket) {
            socket.setSoTimeout(SILENCE_MS);
            socket.setTcpNoDelay(true);
            visit.serve(visitor);
        } catch (IOException e) {
            LOG.debug("a connection ended: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("a request to port {} failed", port(), e);
        } finally {
            synchronized (open) {
                open.remove(visitor);
            }
        }
    }

    @Override
    public void close() {
        try {
            listening.close();
            synchronized (open) {
                for (var visitor : open) {
                    visitor.socket.close();
                }
            }
        } catch (IOException e) {
            LOG.debug("a port was not closed: {}", e.getMessage());
        }
    }
}
