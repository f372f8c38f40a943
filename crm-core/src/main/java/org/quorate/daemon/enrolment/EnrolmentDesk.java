package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.quorate.api.ClusterControl;
import org.quorate.api.Invitations;
import org.quorate.codec.CodecException;
import org.quorate.daemon.DaemonSettings;
import org.quorate.membership.HostPort;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.Pem;
import org.quorate.membership.setup.Security;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes tokens, and listens for machines that bring one. The port is closed while no token is remembered. */
public final class EnrolmentDesk implements Invitations, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EnrolmentDesk.class);
    private static final int LOOK_MS = 10_000;
    /** How long a caller may take to send its request. */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);
    private static final int MOST_CALLERS = 16;

    private final DaemonSettings settings;
    private final JoinRequests requests;
    private final Semaphore callers = new Semaphore(MOST_CALLERS);
    private @Nullable ServerSocket port;

    /** Opens the port again if an earlier daemon has made tokens. */
    public EnrolmentDesk(DaemonSettings settings, ClusterControl control) {
        this.settings = settings;
        requests = new JoinRequests(control, InstantSource.system(),
                new TokenBook(settings.folders().data().resolve("tokens")));
        if (requests.knowsTokens()) {
            Thread.startVirtualThread(this::reopen);
        }
    }

    private synchronized void reopen() {
        try {
            listen(authority());
        } catch (IOException | GeneralSecurityException e) {
            LOG.warn("no machine can join with a token: {}", e.getMessage());
        }
    }

    private Security.Secured keys() throws IOException {
        if (settings.security() instanceof Security.Secured keys) {
            return keys;
        }
        throw new IOException("a cluster with security=insecure has no tokens; use crm cluster add");
    }

    private CertificateAuthority authority() throws IOException {
        var folder = keys().authority().resolveSibling("setup").resolve(ClusterSetup.AUTHORITY);
        if (!Files.isDirectory(folder)) {
            throw new IOException("the CA is not on this node; ask the node that ran crm cluster init, or "
                    + "copy the folder ca of the set-up to " + folder);
        }
        var authority = CertificateAuthority.open(folder);
        if (!authority.own().equals(Files.readString(keys().authority()))) {
            throw new IOException(folder + " has the CA of another cluster");
        }
        return authority;
    }

    private HostPort address() {
        var log = Objects.requireNonNull(settings.peers().get(settings.node())).raft();
        return new HostPort(log.host(), log.port() + JoinWire.ABOVE_THE_LOG);
    }

    @Override
    public synchronized Invitation invite(Duration life) throws IOException {
        try {
            var authority = authority();
            var token = JoinToken.make(Pem.certificate(authority.own()));
            var until = Instant.now().plus(life).truncatedTo(ChronoUnit.SECONDS);
            listen(authority);
            requests.expect(token, until);
            return new Invitation(
                    address().port() == JoinWire.USUAL_PORT ? address().host() : address().toString(),
                    token.text(), until);
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA cannot be used: " + e.getMessage(), e);
        }
    }

    private void listen(CertificateAuthority authority) throws IOException, GeneralSecurityException {
        if (port == null || port.isClosed()) {
            var tls = JoinWire.ofDesk(authority);
            var opened = new ServerSocket();
            try {
                opened.bind(new InetSocketAddress(address().host(), address().port()));
            } catch (IOException e) {
                opened.close();
                throw new IOException("cannot listen at " + address() + ": " + e.getMessage(), e);
            }
            opened.setSoTimeout(LOOK_MS);
            port = opened;
            Thread.ofPlatform().daemon().name("quorate-enrolment").start(() -> accept(opened, tls));
        }
    }

    private void accept(ServerSocket opened, SSLContext tls) {
        while (!opened.isClosed()) {
            try {
                var caller = opened.accept();
                if (callers.tryAcquire()) {
                    Thread.startVirtualThread(() -> serve(caller, tls));
                } else {
                    caller.close();
                }
            } catch (SocketTimeoutException e) {
                requests.giveUp();
                closeIfIdle();
            } catch (IOException e) {
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    private void serve(Socket plain, SSLContext tls) {
        var watch = Thread.startVirtualThread(() -> hangUpLater(plain));
        try (plain; var socket = tls.getSocketFactory().createSocket(plain, null, true)) {
            var request = JoinWire.receive(socket);
            watch.interrupt();
            JoinWire.send(socket,
                    requests.answer(request, authority(), Files.readString(keys().clusterKey())));
        } catch (IOException | GeneralSecurityException | CodecException | IllegalArgumentException e) {
            LOG.debug("a call from {} to join failed: {}", plain.getInetAddress(), e.toString());
        } finally {
            watch.interrupt();
            callers.release();
        }
    }

    private static void hangUpLater(Socket socket) {
        try {
            Thread.sleep(REQUEST_LIMIT);
            socket.close();
        } catch (IOException e) {
            LOG.debug("a slow caller was not closed: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void closeIfIdle() {
        if (!requests.knowsTokens()) {
            close();
        }
    }

    @Override
    public synchronized void close() {
        try {
            if (port != null) {
                port.close();
            }
        } catch (IOException e) {
            LOG.debug("the port for joining was not closed: {}", e.toString());
        }
    }
}
