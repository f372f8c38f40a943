package org.quorate.executor.tracking;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills the agents that an earlier run of this daemon left running. Their results would reach nobody, and
 * they could act after this daemon's probes. Each agent records its {@code /proc/PID/stat} line in a file
 * before it starts.
 */
public final class OrphanAgents {

    private static final Logger LOG = LoggerFactory.getLogger(OrphanAgents.class);
    /** How long to wait for killed processes to exit. */
    private static final Duration EXIT_LIMIT = Duration.ofSeconds(2);

    private OrphanAgents() {}

    /** Kills the agents and their process groups. Returns the number of agents. */
    public static int kill(Path operations) {
        var killed = new ArrayList<Stat>();
        try (var records = Files.newDirectoryStream(operations)) {
            for (var record : records) {
                recorded(record).filter(OrphanAgents::isThere)
                        .ifPresent(orphan -> {
                            Posix.killGroup(orphan.pid());
                            killed.add(orphan);
                        });
                AgentOutput.delete(record);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        awaitEnd(killed);
        if (!killed.isEmpty()) {
            LOG.info("killed agents left by an earlier run of the daemon count={}", killed.size());
        }
        return killed.size();
    }

    /** Whether the process is in the session of an agent that still runs. */
    public static boolean isOfAnAgent(Stat process, Path operations) {
        var leader = ProcessTable.stat(process.session());
        try {
            return leader.isPresent() && GuardianNotes.list(operations).stream()
                    .flatMap(record -> recorded(record).stream())
                    .anyMatch(agent -> agent.pid() == process.session()
                            && agent.startTicks() == leader.get().startTicks());
        } catch (IOException e) {
            return false;
        }
    }

    /** Empty if the agent has just ended. */
    private static Optional<Stat> recorded(Path record) {
        try {
            return Stat.parse(Files.readString(record, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public static boolean isThere(Stat stat) {
        return ProcessTable.stat(stat.pid()).filter(now -> now.startTicks() == stat.startTicks())
                .filter(now -> !now.isZombie()).isPresent();
    }

    /** Waits until all have exited, at most for {@link #EXIT_LIMIT}. */
    public static void awaitEnd(List<Stat> killed) {
        long deadline = System.nanoTime() + EXIT_LIMIT.toNanos();
        try {
            while (killed.stream().anyMatch(OrphanAgents::isThere) && System.nanoTime() < deadline) {
                Thread.sleep(Duration.ofMillis(2));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
