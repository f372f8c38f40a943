package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/**
 * Stands in for the watchdogs of nodes in namespaces. Each is a file, and a node that has stopped appending
 * to it loses its power.
 */
public final class FileWatchdogs implements AutoCloseable {

    private static final Path DEVICE = Path.of("/run/watchdog");
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    /** A namespace has the boot id of its host. */
    private static final String BOOT = """
            set -e
            [ ! -e /run/watchdog ] || exit 0
            printf V >/run/watchdog
            cat /proc/sys/kernel/random/uuid >/run/boot_id
            mount --bind /run/boot_id /proc/sys/kernel/random/boot_id
            """;
    public static final String SETTING = "watchdog = " + DEVICE + " " + TIMEOUT.toSeconds() + "s";

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Map<LabNode, Instant> resets = new ConcurrentHashMap<>();
    private final ClusterUnderTest.Preparation afterReset;

    FileWatchdogs(ClusterUnderTest test) {
        this(test, _ -> {});
    }

    /** @param afterReset is given each node that has just lost its power */
    public FileWatchdogs(ClusterUnderTest test, ClusterUnderTest.Preparation afterReset) {
        this.afterReset = afterReset;
        var _ = timer.scheduleWithFixedDelay(() -> test.lab().nodes().forEach(node -> look(test, node)), 0,
                100, TimeUnit.MILLISECONDS);
    }

    public static void boot(LabNode node) throws IOException {
        assertThat(node.exec("sh", "-c", BOOT).exit()).isZero();
    }

    static boolean isArmed(LabNode node) throws IOException {
        return !Files.readString(node.seenFromHere(DEVICE)).endsWith("V");
    }

    private void look(ClusterUnderTest test, LabNode node) {
        try {
            var starvedSince = Instant.now().minus(TIMEOUT);
            if (node.isAlive() && isArmed(node) && Files.getLastModifiedTime(node.seenFromHere(DEVICE))
                    .toInstant().isBefore(starvedSince)) {
                resets.put(node, Instant.now());
                test.powerOff(node);
                afterReset.prepare(node);
            }
        } catch (IOException | IllegalStateException _) {
            // The node is booting, or has just lost its power.
        }
    }

    /** When each node was reset since the last call. */
    Map<LabNode, Instant> takeResets() {
        var taken = Map.copyOf(resets);
        resets.keySet().removeAll(taken.keySet());
        return taken;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
