package org.quorate.daemon.enrolment;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.Invitations;
import org.quorate.api.http.TcpPort;
import org.quorate.codec.CodecException;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.membership.HostPort;
import org.quorate.membership.keys.KeyEntry;
import org.quorate.membership.setup.CertificateAuthority;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.Pem;
import org.quorate.membership.setup.Security;
import org.quorate.state.Voter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes tokens, and listens for machines that bring one. The port is closed while no token is remembered. */
public final class EnrolmentDesk implements Invitations, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EnrolmentDesk.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(10);
    /** How long a caller may take to send its request. */
    private static final Duration REQUEST_LIMIT = Duration.ofSeconds(10);
    private static final int MOST_CALLERS = 16;

    private final DaemonSettings settings;
    private final JoinRequests requests;
    private final JoinKeys joinKeys;
    /** By this node's host on each link. */
    private final Map<String, TcpPort> ports = new TreeMap<>();
    private boolean isLooking;

    /** Opens the port again if an earlier daemon has made tokens. */
    public EnrolmentDesk(DaemonSettings settings, ClusterControl control, JoinKeys joinKeys) {
        this.joinKeys = joinKeys;
        this.settings = settings;
        requests = new JoinRequests(control, joinKeys, InstantSource.system(),
                new TokenBook(settings.folders().data().resolve("tokens")));
        if (requests.knowsTokens()) {
            Thread.startVirtualThread(this::reopen);
        }
    }

    private synchronized void reopen() {
        try {
            listen();
        } catch (IOException e) {
            LOG.warn("no machine can join with a token: {}", e.getMessage());
        }
    }

    private Security.Secured keys() throws IOException {
        if (settings.security() instanceof Security.Secured keys) {
            return keys;
        }
        throw new IOException("a cluster with security=insecure has no tokens; use crm cluster add");
    }

    private CertificateAuthority authority() throws IOException, GeneralSecurityException {
        var rotated = joinKeys.held().authority();
        if (rotated.isPresent()) {
            return rotated.get();
        }
        var folder = keys().authority().resolveSibling("setup").resolve(ClusterSetup.AUTHORITY);
        if (!Files.isDirectory(folder)) {
            throw new IOException("the CA is not on this node; ask the node that ran crm cluster init, or "
                    + "copy the folder ca of the set-up to " + folder);
        }
        var authority = CertificateAuthority.open(folder);
        if (!authority.own().equals(joinKeys.held().keyring().newest().authority())) {
            throw new IOException(folder + " has the CA of another cluster");
        }
        return authority;
    }

    private HostPort address() {
        return above(Objects.requireNonNull(settings.peers().get(settings.node())).raft());
    }

    private static HostPort above(HostPort log) {
        return new HostPort(log.host(), log.port() + JoinWire.ABOVE_THE_LOG);
    }

    @Override
    public Invitation invite(Duration life, Host where, Role role) throws IOException {
        try {
            var other = where == Host.ANOTHER_NODE
                    ? Optional.of(joinKeys.otherHost())
                    : Optional.<Voter>empty();
            var token = JoinToken.make(Pem.certificate(authority().own()));
            var until = Instant.now().plus(life).truncatedTo(ChronoUnit.SECONDS);
            if (other.isPresent()) {
                joinKeys.invite(
                        new KeyEntry.Invite(other.get().name(), token.digest(role), until));
            } else {
                expect(token.digest(role), until);
            }
            var desk = other.map(voter -> above(HostPort.parse(voter.log()))).orElseGet(this::address);
            return new Invitation(desk.port() == JoinWire.USUAL_PORT ? desk.host() : desk.toString(),
                    token.text(),
                    until);
        } catch (GeneralSecurityException e) {
            throw new IOException("the CA cannot be used: " + e.getMessage(), e);
        }
    }

    private synchronized void expect(String digest, Instant until) throws IOException {
        listen();
        requests.expect(digest, until);
    }

    /** Expects a token that another node has made. Returns at once. */
    public void host(KeyEntry.Invite invite) {
        if (Instant.now().isBefore(invite.until())) {
            Thread.startVirtualThread(() -> {
                try {
                    expect(invite.digest(), invite.until());
                } catch (IOException e) {
                    LOG.warn("another node's token will not work: {}", e.getMessage());
                }
            });
        }
    }

    /** Fails only if no link has the port. */
    private void listen() throws IOException {
        var own = Objects.requireNonNull(settings.peers().get(settings.node()));
        var failures = new ArrayList<String>();
        Stream.concat(Stream.of(own.raft()), own.links().stream().skip(1)).map(HostPort::host).distinct()
                .filter(host -> !ports.containsKey(host)).map(host -> new HostPort(host, address().port()))
                .forEach(place -> {
                    try {
                        ports.put(place.host(), TcpPort.open("joining", place, MOST_CALLERS, this::serve));
                    } catch (IOException e) {
                        failures.add("cannot listen at " + place + ": "
                                + Objects.requireNonNullElse(e.getCause(), e).getMessage());
                    }
                });
        if (ports.isEmpty()) {
            throw new IOException(failures.getFirst());
        }
        if (!isLooking) {
            isLooking = true;
            Thread.ofVirtual().name("enrolment").start(this::look);
        }
    }

    private void look() {
        do {
            LockSupport.parkNanos(LOOK_EVERY.toNanos());
            requests.giveUp();
        } while (staysOpen());
    }

    private void serve(TcpPort.Visitor visitor) throws InterruptedException {
        var plain = visitor.socket();
        var watch = Thread.startVirtualThread(() -> hangUpLater(plain));
        try {
            var authority = authority();
            try (var socket = JoinWire.ofDesk(authority).getSocketFactory().createSocket(plain, null, true)) {
                var request = JoinWire.receive(socket, JoinWire.LONGEST_REQUEST);
                watch.interrupt();
                visitor.know();
                JoinWire.send(socket, requests.answer(request, authority));
            }
        } catch (IOException | GeneralSecurityException | CodecException | IllegalArgumentException e) {
            LOG.debug("a call from {} to join failed: {}", plain.getInetAddress(), e.toString());
        } finally {
            watch.interrupt();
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

    private synchronized boolean staysOpen() {
        if (!requests.knowsTokens()) {
            close();
        }
        isLooking = !ports.isEmpty();
        return isLooking;
    }

    @Override
    public synchronized void close() {
        ports.values().forEach(TcpPort::close);
        ports.clear();
    }
}
