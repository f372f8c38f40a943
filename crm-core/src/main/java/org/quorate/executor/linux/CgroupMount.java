package org.quorate.executor.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Where cgroup v2 is mounted. Systems that use only version 1 have it in their kernel all the same. */
public final class CgroupMount {

    private static final Logger LOG = LoggerFactory.getLogger(CgroupMount.class);
    private static final Path MOUNTS = Path.of("/proc/self/mounts");
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private CgroupMount() {}

    public static Optional<Path> find() {
        List<String> mounts;
        try {
            mounts = Files.readAllLines(MOUNTS, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return Optional.empty();
        }
        return mounts.stream().map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 2 && fields[2].equals("cgroup2"))
                .map(fields -> Path.of(fields[1].replace("\\040", " "))).findFirst();
    }

    /**
     * Mounts it in the run folder, unless it is mounted. That takes no controller from version 1. The mount
     * stays, because the guardian and the resources outlive the daemon. A failure is only logged.
     */
    public static void provide(Path run) {
        if (find().isPresent()) {
            return;
        }
        var point = run.resolve("cgroup");
        try {
            Files.createDirectories(point);
            var mount = new ProcessBuilder("mount", "-t", "cgroup2", "-o", "nosuid,nodev,noexec", "quorate",
                    point.toString()).redirectErrorStream(true).start();
            if (!mount.waitFor(LIMIT)) {
                mount.destroyForcibly();
            } else if (mount.exitValue() == 0) {
                LOG.info("cgroup v2 was not mounted, and now is at {}", point);
            } else {
                LOG.info("cannot mount cgroup v2: {}", mount.inputReader().readLine());
            }
        } catch (IOException e) {
            LOG.info("cannot mount cgroup v2: {}", e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
