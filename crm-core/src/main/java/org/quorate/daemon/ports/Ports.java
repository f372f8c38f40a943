package org.quorate.daemon.ports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.api.ApiServer;
import org.quorate.api.MetricsServer;
import org.quorate.api.RoleServer;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.TcpPort;
import org.quorate.membership.HostPort;

/** The TCP ports that the settings ask for. */
public final class Ports implements AutoCloseable {

    private final List<TcpPort> open = new ArrayList<>();

    /** The addresses; each is empty while its port is off. */
    public record Wanted(Optional<HostPort> roles, Optional<HostPort> metrics, Optional<HostPort> api) {

        public static final Wanted NONE = new Wanted(Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** @param own the address of this node's log */
    public Ports(Wanted wanted, ClusterControl control, ApiServer api, Path data, HostPort own)
            throws IOException {
        if (wanted.roles().isPresent()) {
            open.add(RoleServer.start(wanted.roles().get(), control));
        }
        if (wanted.metrics().isPresent()) {
            open.add(MetricsServer.start(wanted.metrics().get(), control));
        }
        if (wanted.api().isPresent()) {
            var hosts = Stream
                    .of(control.view().node().value(), own.host(), wanted.api().get().host(), "localhost",
                            "127.0.0.1")
                    .filter(host -> !List.of("0.0.0.0", "::").contains(host)).distinct().toList();
            open.add(api.offer(wanted.api().get(),
                    new ApiCertificates(control, data.resolve("api.pem"), hosts)));
        }
    }

    @Override
    public void close() {
        open.forEach(TcpPort::close);
    }
}
