package org.quorate.daemon.settings;

import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.daemon.ports.Ports;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.isolation.WatchdogDevice;
import org.quorate.membership.NodeName;
import org.quorate.membership.assembly.PeerSettings;
import org.quorate.membership.setup.Security;
import org.quorate.state.WatchdogKind;

/**
 * One daemon's start-up settings. Everything else is in the replicated configuration.
 *
 * @param cluster the name of the cluster, for display
 * @param folders the locations of its files
 * @param tracking how processes of resources are identified: by control groups if available, or only by
 *     environment marks
 */
public record DaemonSettings(String cluster, NodeName node, SortedMap<NodeName, PeerSettings> peers,
        Folders folders,
        Security security, Tracking tracking, Access access, Machine machine) {

    public DaemonSettings {
        peers = Collections.unmodifiableSortedMap(new TreeMap<>(peers));
    }

    /**
     * The locations of the daemon's files.
     *
     * @param data the replicated log; on persistent storage
     * @param run sockets, the guardian's files and the records of running resources; on tmpfs
     * @param log the daemon's own text log
     * @param program the installation folder, with agents, helpers, guardian
     * @param settings the file that these come from
    */
    public record Folders(Path data, Path run, Path log, Path program, Path settings) {

        public Path socket() {
            return run.resolve("quorate.sock");
        }
    }

    /**
     * The access to the daemon's interfaces.
     *
     * @param callers the group whose members may call the API besides root and the daemon's own user
     */
    public record Access(String callers, Ports.Wanted ports) {}

    /**
     * What the machine offers.
     *
     * @param notices the metadata service that announces its freezes and reboots; empty for none
     */
    public record Machine(WatchdogSetting setting, Optional<URI> notices) {

        /** The watchdog that resets it if its guardian stalls; empty for none. */
        public Optional<WatchdogDevice> watchdog() {
            return setting.device();
        }

        public WatchdogKind watchdogKind() {
            return setting.kind();
        }
    }
}
