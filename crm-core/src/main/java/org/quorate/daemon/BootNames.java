package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

    private BootNames() {}

    /** Returns {@link Boot#UNKNOWN} if either id is missing. */
    static Boot read() {
        return read(MACHINE, BOOT);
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
