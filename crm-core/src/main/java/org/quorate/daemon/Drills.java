package org.quorate.daemon;

import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.routes.Watch;
import org.quorate.api.status.StatusMaking;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.executor.isolation.ResourceProcesses;
import org.quorate.history.AppliedEntry;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does this node's part of a drill, and undoes it. So nothing is left behind if the shell that asked for it
 * dies. Thread-safe.
 */
final class Drills {

    private static final Logger LOG = LoggerFactory.getLogger(Drills.class);
    /** Time for the reply to reach the caller, who may have asked this very daemon. */
    private static final Duration DELAY = Duration.ofMillis(300);
    /** A node that applies the entry later than this is in trouble already. */
    private static final Duration TOO_LATE = Duration.ofMinutes(1);
    private static final Duration RECOVERY = Duration.ofMinutes(10);
    private static final String REVIVAL = "sleep 2; exec \"$0\" --settings \"$1\" cluster start";

    /** The exit code of a process that got SIGKILL. */
    private static final int KILLED = 137;

    private final String life;
    private final DaemonSettings.Folders folders;
    private final ResourceProcesses processes;
    private volatile Optional<Parts> parts = Optional.empty();

    /** What exists only once the log is open. */
    record Parts(ClusterControl control, Consumer<Duration> silence) {}

    Drills(String life, DaemonSettings.Folders folders, ResourceProcesses processes) {
        this.life = life;
        this.folders = folders;
        this.processes = processes;
    }

    void wire(Parts wired) {
        parts = Optional.of(wired);
    }

    /** A drill names one run of a daemon, so a replayed entry does nothing. */
    void applied(AppliedEntry entry) {
        if (entry.isAccepted() && entry.command() instanceof Command.Drill drill && drill.life().equals(life)
                && Instant.now().isBefore(drill.at().plus(TOO_LATE))) {
            parts.ifPresent(wired -> Thread.ofVirtual().name("drill").start(() -> perform(drill, wired)));
        }
    }

    private void perform(Command.Drill drill, Parts wired) {
        try {
            Thread.sleep(DELAY);
            switch (drill.fault()) {
                case SERVICE -> killService(new ResourceId(drill.resource()), drill.node(), wired.control());
                case DAEMON -> killDaemon();
                case SILENCE -> wired.silence().accept(drill.length());
                case FENCE -> {
                    // The DC has another node do that.
                }
            }
        } catch (IOException e) {
            LOG.warn("the drill is not done: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Afterwards the fail count is what it was, so that the drill keeps no service off this node. */
    private void killService(ResourceId resource, NodeName node, ClusterControl control)
            throws InterruptedException {
        IntSupplier count = () -> control.state().resource(resource).on(node).failures().values().stream()
                .mapToInt(Failures::count).sum();
        int before = count.getAsInt();
        BooleanSupplier hasRecovered = () -> {
            var known = control.state().resource(resource);
            return count.getAsInt() != before && !(known.on(node).activity() instanceof Activity.Failing)
                    && known.nodes().values().stream()
                            .anyMatch(one -> one.activity() instanceof Activity.Active)
                    && StatusMaking.of(control, Instant.now()).transition().isSettled();
        };
        int killed = processes.kill(resource.value());
        LOG.info("killed for a drill resource={} count={}", resource, killed);
        if (killed > 0 && new Watch(control).until(hasRecovered, RECOVERY)) {
            var answer = control
                    .submit(new Command.SetFailcount(UUID.randomUUID().toString(), resource, node, "", before,
                            Instant.now()), "the drill on " + node, TOO_LATE)
                    .toCompletableFuture().join();
            LOG.info("putting the fail count back after the drill resource={} answer={}", resource, answer);
        }
    }

    /** A supervisor may start the next daemon first; {@code crm cluster start} then does nothing. */
    private void killDaemon() throws IOException {
        new ProcessBuilder("setsid", "sh", "-c", REVIVAL, folders.program().resolve("bin/crm").toString(),
                folders.settings().toString())
                .redirectInput(new File("/dev/null")).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        LOG.warn("this daemon ends at once, for a drill");
        Runtime.getRuntime().halt(KILLED);
    }
}
