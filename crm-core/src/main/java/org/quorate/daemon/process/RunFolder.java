package org.quorate.daemon.process;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.file.Files;
import java.nio.file.Path;
import org.quorate.membership.libc.LibcFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the run folder a tmpfs of its own. Any program can fill /run, and the guardian's orders and the
 * agents' state could then not be written. The mount stays, because the resources outlive the daemon.
 */
public final class RunFolder {

    private static final Logger LOG = LoggerFactory.getLogger(RunFolder.class);
    private static final Path SHARED = Path.of("/run");
    private static final int MS_NOSUID = 2;
    private static final int MS_NODEV = 4;
    private static final int PERMISSIONS = 07777;

    private RunFolder() {}

    /**
     * Mounts it if the folder is in /run and new, as after a boot. A mount on one that is in use would hide
     * the orders of a guardian that still runs.
     */
    public static void provide(Path run) throws IOException {
        var folder = Files.createDirectories(run).toRealPath();
        if (!folder.startsWith(SHARED) || !isUnused(folder)) {
            return;
        }
        // Of two daemons that start at once, the second must not mount over the first one's files.
        var lock = RunLock.take(folder);
        try {
            if (lock.isPresent() && isUnused(folder) && !mount(folder)) {
                LOG.info("{} cannot get a file system of its own, so /run must not run full", folder);
            }
        } finally {
            if (lock.isPresent()) {
                lock.get().channel().close();
            }
        }
    }

    private static boolean isUnused(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(SHARED, "unix:dev"))
                    && files.allMatch(file -> file.endsWith(RunLock.NAME));
        }
    }

    private static boolean mount(Path folder) throws IOException {
        // The size is what /run usually gets. Only what is used takes memory.
        var options = "size=10%,mode="
                + Integer.toOctalString((int) Files.getAttribute(folder, "unix:mode") & PERMISSIONS)
                + ",uid=" + Files.getAttribute(folder, "unix:uid") + ",gid="
                + Files.getAttribute(folder, "unix:gid");
        try (var memory = Arena.ofConfined()) {
            long kind = memory.allocateFrom("tmpfs").address();
            return LibcFunction.named("mount").call(kind, memory.allocateFrom(folder.toString()).address(),
                    kind, MS_NOSUID | MS_NODEV, memory.allocateFrom(options).address()) == 0;
        }
    }
}
