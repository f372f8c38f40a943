package org.quorate.daemon;

import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.executor.ExecutorSettings.Tracking;
import org.quorate.executor.WatchdogDevice;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.membership.setup.Security;

/**
 * One daemon's start-up settings. Everything else is in the replicated configuration.
 *
 * @param cluster the name of the cluster, for display
 * @param folders where it keeps things
 * @param tracking how processes of resources are known: by control groups where the kernel lets us, or by
 *        marks alone
 * @param watchdog the watchdog that resets this machine if its guardian stalls; empty for none
 */
public record Settings(String cluster, NodeName node, SortedMap<NodeName, PeerSettings> peers,
        Folders folders,
        Security security, Tracking tracking, Access access, Optional<WatchdogDevice> watchdog) {

    public Settings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }

    /**
     * Where the daemon keeps things.
     *
     * @param data the log of the cluster; must survive
     * @param run sockets, guardian, what runs; on tmpfs
     * @param log the daemon's own log file, for people
     * @param program where the distribution is: agents, helpers, guardian
     */
    public record Folders(Path data, Path run, Path log, Path program) {

        public Path socket() {
            return run.resolve("quorate.sock");
        }
    }

    /**
     * Who may ask the daemon.
     *
     * @param callers the group whose members may call the API besides root and the daemon's own user
     * @param roles where load balancers may ask what serves on this node; empty for nowhere
     */
    public record Access(String callers, Optional<HostPort> roles) {}
}
