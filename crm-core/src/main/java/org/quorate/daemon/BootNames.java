package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.membership.assembly.BootId;
import org.quorate.state.Boot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the machine id and the boot id (machine-id(5), random(4)). A container has its host's boot id, so a
 * container restart rightly does not count as a reboot.
 */
final class BootNames {

    private static final Logger LOG = LoggerFactory.getLogger(BootNames.class);
    private static final Path MACHINE = Path.of("/etc/machine-id");
    /** The number of the kernel's first namespace of pids, {@code PROC_PID_INIT_INO}. */
    private static final String HOSTS_PIDS = "pid:[4026531836]";

    private BootNames() {}

    /** Returns {@link Boot#UNKNOWN} if either id is missing. */
    static Boot read() {
        var boot = read(MACHINE, BootId.FILE);
        return boot.isKnown() ? new Boot(boot.machine(), boot.id(), hasHostsBootId()) : boot;
    }

    /** LXC and systemd-nspawn mount a boot id of its own into a container at each start. Docker does not. */
    private static boolean hasHostsBootId() {
        try {
            return !Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString().equals(HOSTS_PIDS)
                    && Files.getAttribute(BootId.FILE, "unix:dev")
                            .equals(Files.getAttribute(BootId.FILE.resolveSibling("uuid"), "unix:dev"));
        } catch (IOException e) {
            LOG.debug("the namespace of pids is unknown: {}", e.toString());
            return true;
        }
    }

    static Boot read(Path machine, Path boot) {
        try {
            var found = new Boot(Files.readString(machine).strip(), Files.readString(boot).strip());
            return found.isKnown() ? found : Boot.UNKNOWN;
        } catch (IOException e) {
            LOG.info("boot unknown why={}", e.toString());
            return Boot.UNKNOWN;
        }
    }
}
