package org.quorate.membership.ratis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.membership.HostPort;
import org.quorate.membership.grpc.GrpcServer;
import org.quorate.membership.heartbeat.AddressBook;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log's port on each of this node's addresses. Thread-safe. */
final class LogPorts {

    private static final Logger LOG = LoggerFactory.getLogger(LogPorts.class);

    private final PeerTransport.Endpoint endpoint;
    private final PeerRequests requests;
    private final List<GrpcServer> open = new ArrayList<>();
    private final Set<String> missing = new TreeSet<>();

    LogPorts(PeerTransport.Endpoint endpoint, PeerRequests requests) {
        this.endpoint = endpoint;
        this.requests = requests;
    }

    /** Fails only if the machine has the first address, and its port cannot be opened. */
    synchronized void start() throws IOException {
        var first = endpoint.listen().host();
        endpoint.links().ownHosts().stream().skip(1).forEach(missing::add);
        if (AddressBook.isOwn(first)) {
            missing.remove(first);
            listen(first);
        } else {
            missing.add(first);
        }
        openMissing();
    }

    /** The peers report a port that stays closed, as a failed link. */
    synchronized void openMissing() {
        for (var host : List.copyOf(missing)) {
            try {
                listen(host);
                missing.remove(host);
            } catch (IOException e) {
                LOG.debug("the log cannot listen at {} yet: {}", host, e.getMessage());
            }
        }
    }

    private void listen(String host) throws IOException {
        open.add(GrpcServer.listen(new HostPort(host, endpoint.listen().port()), endpoint.tls(),
                shown -> {
                    var gate = endpoint.gates().apply(shown);
                    return RemoteCommandMethod.before(requests.behind(gate), gate, endpoint.remoteCommands());
                }));
    }

    synchronized void close() throws IOException {
        missing.clear();
        for (var port : open) {
            port.close();
        }
    }
}
