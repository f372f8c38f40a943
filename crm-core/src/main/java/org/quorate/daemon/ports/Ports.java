package org.quorate.daemon.ports;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.quorate.api.ApiServer;
import org.quorate.api.MetricsServer;
import org.quorate.api.RoleServer;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.TcpPort;
import org.quorate.daemon.process.Crash;
import org.quorate.membership.HostPort;
import org.quorate.model.options.PortOptions;
import org.quorate.state.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The TCP ports that the settings ask for, or else the {@link PortOptions}. Thread-safe. */
public final class Ports implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Ports.class);
    /** The least time between two looks at the options. */
    private static final Duration REST = Duration.ofMillis(500);
    private static final Duration TRY_AGAIN = Duration.ofSeconds(10);
    private static final Duration IDLE = Duration.ofMinutes(10);

    private final ClusterControl control;
    private final List<TcpPort> open = new ArrayList<>();
    private final List<Following> following = new ArrayList<>();
    private boolean isClosed;

    /** The addresses; each is empty while its port is off. */
    public record Wanted(Optional<HostPort> roles, Optional<HostPort> metrics, Optional<HostPort> api) {

        public static final Wanted NONE = new Wanted(Optional.empty(), Optional.empty(), Optional.empty());
    }

    private interface Server {

        TcpPort start(HostPort address) throws IOException;
    }

    /** A port that is where its option says. A fault of that must not end the daemon. */
    private static final class Following {

        private final String option;
        private final Server server;
        private Optional<HostPort> address = Optional.empty();
        private Optional<TcpPort> port = Optional.empty();

        Following(String option, Server server) {
            this.option = option;
            this.server = server;
        }

        /** Returns whether the port is as wanted. */
        boolean moveTo(Optional<HostPort> wanted) {
            boolean isNew = !wanted.equals(address);
            if (isNew) {
                port.ifPresent(TcpPort::close);
                port = Optional.empty();
                address = wanted;
            }
            try {
                if (wanted.isPresent() && port.isEmpty()) {
                    port = Optional.of(server.start(wanted.get()));
                    LOG.info("the port of {} is open at {}", option, wanted.get());
                }
                return true;
            } catch (IOException e) {
                if (isNew) {
                    LOG.warn("{}; it is tried again every {} s", e.getMessage(), TRY_AGAIN.toSeconds());
                }
                return false;
            }
        }
    }

    /** @param own the address of this node's log */
    public Ports(Wanted wanted, ClusterControl control, ApiServer api, ApiCertificates.Places files,
            HostPort own) throws IOException {
        this.control = control;
        if (wanted.roles().isPresent()) {
            open.add(RoleServer.start(wanted.roles().get(), control));
        }
        offer(wanted.metrics(), PortOptions.METRICS, address -> MetricsServer.start(address, control));
        offer(wanted.api(), PortOptions.API, address -> api.offer(address, new ApiCertificates(control, files,
                Stream.of(control.view().node().value(), own.host(), address.host(), "localhost", "127.0.0.1")
                        .filter(host -> !List.of("0.0.0.0", "::").contains(host)).toList())));
        if (!following.isEmpty()) {
            Thread.ofVirtual().name("ports").uncaughtExceptionHandler(Crash::end).start(this::follow);
        }
    }

    private void offer(Optional<HostPort> setting, String option, Server server) throws IOException {
        if (setting.isPresent()) {
            open.add(server.start(setting.get()));
        } else {
            following.add(new Following(option, server));
        }
    }

    private void follow() {
        for (long revision = control.view().revision(); true; revision = control.view().revision()) {
            var pause = look(control.state());
            if (pause.isEmpty()) {
                return;
            }
            control.changed(revision, pause.get()).toCompletableFuture().join();
            LockSupport.parkNanos(REST.toNanos());
        }
    }

    /** Returns how long the next look may wait; empty once the ports are closed. */
    private synchronized Optional<Duration> look(ClusterState state) {
        if (isClosed) {
            return Optional.empty();
        }
        // An arbiter may stand in a place that is trusted less, so it opens only what its settings say.
        boolean isDataNode = state.resourceNodes().contains(control.view().node());
        boolean areRight = true;
        for (var port : following) {
            areRight &= port
                    .moveTo(PortOptions.address(state.configuration(), port.option).filter(_ -> isDataNode));
        }
        return Optional.of(areRight ? IDLE : TRY_AGAIN);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        open.forEach(TcpPort::close);
        following.forEach(port -> port.moveTo(Optional.empty()));
    }
}
