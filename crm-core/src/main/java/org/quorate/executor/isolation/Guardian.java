package org.quorate.executor.isolation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.membership.priority.Threads;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Inheritance;
import org.quorate.status.GuardianTiming;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls the guardian: the small process that pauses and kills this node's resources
 * (docs/design/isolation.md). It outlives the daemon. A restarted daemon starts a new guardian before it
 * kills the old one. Thread-safe.
 */
public final class Guardian implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Guardian.class);
    private static final Pattern WATCHING = Pattern.compile("watching (\\d{1,18})\n");
    private static final Duration READY = Duration.ofSeconds(30);
    /** The timeout for killing resources that an earlier daemon left without a guardian. */
    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(30);
    /** The file that holds the /proc stat line of the current guardian. */
    private static final String STAT_FILE = "guardian.stat";

    /** How often a restart of the guardian is attempted, and the pause between attempts. */
    private static final int ATTEMPTS = 20;
    private static final Duration BETWEEN = Duration.ofMillis(100);

    private final Path runFolder;
    private final GuardianProgram program;
    private final OrderFiles files;
    private final Inheritance inheritance;
    /** When the inherited deadlines were enforced. Empty once this daemon has given its own orders. */
    private OptionalLong inheritedAt;
    private volatile GuardOrders orders;
    private volatile Process process;
    private volatile boolean closed;

    private Guardian(Path runFolder, GuardianProgram program, OrderFiles files, long startedAt)
            throws IOException {
        inheritedAt = OptionalLong.of(startedAt);
        this.runFolder = runFolder;
        this.program = program;
        this.files = files;
        orders = files.inherited();
        inheritance = new Inheritance(orders, PauseRecords.in(runFolder).all());
        process = launch(program, runFolder);
    }

    /**
     * Starts the guardian for this process and waits until it is ready. An earlier daemon's orders stay in
     * force until this daemon gives its own. At their deadlines the resources are paused or killed, but this
     * process is not. Deadlines that have already passed are enforced first.
     *
     * @param script the guardian, {@code lib/guardian/quorate-guardian} of the distribution
     * @throws IOException if it cannot be started; this node then has no guardian
     */
    public static Guardian start(ExecutorSettings settings, Path script) throws IOException {
        return start(settings, script, ProcessHandle.current().pid());
    }

    /** Starts a guardian that never kills this process. Only for a build's training, which serves nothing. */
    public static Guardian startForTraining(ExecutorSettings settings, Path script) throws IOException {
        return start(settings, script, OrderFiles.NO_DAEMON);
    }

    private static Guardian start(ExecutorSettings settings, Path script, long daemon) throws IOException {
        var run = Files.createDirectories(settings.folders().run());
        var self = ProcessTable.stat(ProcessHandle.current().pid())
                .orElseThrow(() -> new IOException("/proc does not show this process"));
        var files = OrderFiles.inherit(run, daemon, self.startTicks());
        var program = GuardianProgram.of(settings, script);
        long now = enforceInherited(files, program, Long.MIN_VALUE);
        var earlier = readNoted(run);
        var guardian = new Guardian(run, program, files, now);
        guardian.note();
        // With it, 'quorated guard' starts a guardian when there is no daemon to do so.
        GuardianNotes.write(run.resolve("guardian.command"), program.command());
        earlier.filter(OrphanAgents::isThere).ifPresent(stat -> Posix.kill(stat.pid()));
        return guardian;
    }

    /** Enforces the inherited deadlines if one has passed since that time, and returns the time now. */
    private static long enforceInherited(OrderFiles files, GuardianProgram program, long since)
            throws IOException {
        long now = Posix.bootTime().toNanos();
        var listed = files.inherited();
        if (listed.holds().keySet().stream()
                .anyMatch(id -> listed.isTooLateFor(id, now) && !listed.isTooLateFor(id, since))) {
            LOG.warn("an earlier run of the daemon missed a deadline: what was due is paused or killed");
            giveUp(program);
        }
        return now;
    }

    /** Records the guardian's process for the daemon's next run. */
    private void note() throws IOException {
        var stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
        GuardianNotes.write(runFolder.resolve(STAT_FILE), List.of(stat.strip()));
    }

    /**
     * Restarts the guardian at once whenever it exits or is killed, because takeovers rely on it. The new
     * guardian reads the current orders from the run folder.
     *
     * @param lost receives the reason if the restart fails; this node must then give up its resources
     */
    public void keep(Consumer<String> lost) {
        var _ = process.onExit().thenAcceptAsync(ended -> replace(ended, lost),
                task -> Threads.start(Thread.ofPlatform().name("guardian").daemon(), task));
    }

    private void replace(Process ended, Consumer<String> lost) {
        var why = "";
        for (int attempt = 0; attempt < ATTEMPTS && isOurs(ended); attempt++) {
            try {
                process = launch(program, runFolder);
                note();
                LOG.warn("the guardian exited with {} and was restarted: pid={}", ended.exitValue(),
                        process.pid());
                keep(lost);
                return;
            } catch (IOException e) {
                why = String.valueOf(e.getMessage());
                LockSupport.parkNanos(BETWEEN.toNanos());
            }
        }
        if (isOurs(ended)) {
            lost.accept("the guardian ended and cannot be started again: " + why);
        }
    }

    /** False if this daemon is shutting down, or its successor has replaced the guardian. */
    private boolean isOurs(Process guardian) {
        try {
            return !closed && readNoted(runFolder).filter(stat -> stat.pid() == guardian.pid()).isPresent();
        } catch (IOException e) {
            return !closed;
        }
    }

    /** What the previous daemon left, when this one started. */
    public Inheritance inheritance() {
        return inheritance;
    }

    /**
     * Replaces the orders. The guardian obeys the new ones from now on. The first orders leave out what is
     * overdue, and the guardian may not have woken for that yet.
     */
    public synchronized void instruct(GuardOrders changed) throws IOException {
        if (inheritedAt.isPresent()) {
            enforceInherited(files, program, inheritedAt.getAsLong());
            inheritedAt = OptionalLong.empty();
        }
        files.write(changed);
        orders = changed;
    }

    /** The orders in force, possibly from an earlier run of the daemon. */
    public GuardOrders orders() {
        return orders;
    }

    /** Whether the guardian runs. If not, a takeover must not rely on it. */
    public boolean isRunning() {
        return process.isAlive();
    }

    /** What the guardian says of its own timing; empty if that cannot be read. */
    public Optional<GuardianTiming> timing() {
        return timing(runFolder);
    }

    public static Optional<GuardianTiming> timing(Path runFolder) {
        try {
            return GuardianTiming.parse(Posix.read(runFolder.resolve("guardian-says")));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** The guardian's pid, for tests and status. */
    public long pid() {
        return process.pid();
    }

    /** Leaves the guardian running. If it has nothing to guard, it exits after this process. */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        files.close();
    }

    /** When ready, the guardian prints one line with its clock's time. Its errors go to its log. */
    private static Process launch(GuardianProgram program, Path run) throws IOException {
        var ready = run.resolve("guardian.ready");
        Files.deleteIfExists(ready);
        var before = Posix.bootTime();
        var process = program.watch(ready);
        long deadline = System.nanoTime() + READY.toNanos();
        try {
            while (Files.size(ready) == 0) {
                if (process.waitFor(2, TimeUnit.MILLISECONDS)) {
                    throw new IOException("the guardian exited with " + process.exitValue() + "; its log is "
                            + program.log());
                }
                if (System.nanoTime() > deadline) {
                    process.destroyForcibly();
                    throw new IOException(
                            "the guardian did not begin to watch within " + READY.toSeconds() + " s");
                }
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the guardian started", e);
        }
        try {
            checkClock(Files.readString(ready), before, Posix.bootTime());
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        return process;
    }

    /** Checks that the guardian and the daemon share a clock. Deadlines would be meaningless otherwise. */
    private static void checkClock(String said, Duration before, Duration after) throws IOException {
        var time = WATCHING.matcher(said);
        if (!time.matches()) {
            throw new IOException("the guardian said '" + said.strip() + "' instead of confirming that "
                    + "it is ready");
        }
        long ms = Long.parseLong(time.group(1));
        if (ms < before.toMillis() || ms > after.toMillis()) {
            throw new IOException("the guardian's clock differs from the daemon's: it says " + ms
                    + " ms since boot, the daemon " + before.toMillis() + " to " + after.toMillis()
                    + " ms; both must run in one time namespace");
        }
    }

    private static void giveUp(GuardianProgram program) throws IOException {
        var process = program.runOnce();
        try {
            if (!process.waitFor(KILL_TIMEOUT) || process.exitValue() != 0) {
                throw new IOException(
                        "cannot kill the resources that an earlier run of the daemon left past its "
                                + "deadline");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    private static Optional<Stat> readNoted(Path run) throws IOException {
        var file = run.resolve(STAT_FILE);
        return Files.exists(file)
                ? Stat.parse(Files.readString(file, StandardCharsets.ISO_8859_1))
                : Optional.empty();
    }
}
