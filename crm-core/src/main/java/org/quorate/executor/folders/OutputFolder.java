package org.quorate.executor.folders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.quorate.executor.linux.Posix;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the folder of output files. A service may keep writing to one after its agent has exited. Such
 * files are truncated, and removed once they have no writer, even if an earlier daemon created them.
 */
public final class OutputFolder {

    private static final Logger LOG = LoggerFactory.getLogger(OutputFolder.class);

    private static final Duration FLOODED = Duration.ofMillis(20);

    private static final Duration QUIET = Duration.ofSeconds(1);
    private final Path folder;
    private final Set<Path> inUse = ConcurrentHashMap.newKeySet();
    private final AtomicLong number = new AtomicLong(ProcessHandle.current().pid() << 32);
    /** No sweep is planned while no service holds a file, so that an idle node does not wake for it. */
    private final AtomicBoolean isPlanned = new AtomicBoolean();
    private volatile @Nullable ScheduledExecutorService timer;

    public OutputFolder(Path folder) {
        this.folder = folder;
    }

    /** Opens a new output file that keeps the last {@code kept} bytes. */
    public AgentOutput open(String stream, int kept) {
        var file = folder.resolve(Long.toHexString(number.incrementAndGet()) + "." + stream);
        inUse.add(file);
        return new AgentOutput(file, kept);
    }

    /** Deletes the file, unless a started service still writes to it. */
    public void close(AgentOutput output) {
        boolean isInherited = Posix.hasWriter(output.file());
        if (!isInherited) {
            AgentOutput.delete(output.file());
        }
        inUse.remove(output.file());
        if (isInherited) {
            plan(QUIET);
        }
    }

    /** Looks after the files that services inherited, until the timer is shut down. */
    public void sweepOn(ScheduledExecutorService running) {
        timer = running;
        plan(Duration.ZERO);
    }

    private void plan(Duration after) {
        var running = timer;
        if (running != null && isPlanned.compareAndSet(false, true)) {
            try {
                var _ = running.schedule(this::sweep, after.toMillis(), TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException _) {
                LOG.debug("the next daemon sweeps folder={}", folder);
            }
        }
    }

    /** The next sweep comes soon while a service prints without pause. */
    private void sweep() {
        isPlanned.set(false);
        boolean isAnyLeft = false;
        boolean isFlooded = false;
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                if (inUse.contains(file)) {
                    continue;
                }
                long length = file.toFile().length();
                if (!Posix.hasWriter(file)) {
                    AgentOutput.delete(file);
                    continue;
                }
                isAnyLeft = true;
                if (length > AgentOutput.KEPT) {
                    isFlooded = true;
                    AgentOutput.cut(file);
                }
            }
        } catch (IOException e) {
            isAnyLeft = true;
            LOG.warn("cannot clean up output folder={}: {}", folder, e.getMessage());
        }
        if (isAnyLeft) {
            plan(isFlooded ? FLOODED : QUIET);
        }
    }
}
