package org.quorate.crmsh.commands.hosts;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.ApiClient;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Replies;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.state.Command;

/** Starts the local daemon: through systemd if systemd manages it, otherwise in a new process session. */
public final class DaemonStarter {

    /** The daemon gives its log 30 s to close. */
    private static final Duration END_LIMIT = Duration.ofSeconds(45);
    private static final Duration ANSWER_LIMIT = Duration.ofSeconds(5);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(25);
    private static final Duration JOIN_PAUSE = Duration.ofMillis(200);
    private static final List<Path> UNITS = List.of(Path.of("/etc/systemd/system/quorated.service"),
            Path.of("/usr/lib/systemd/system/quorated.service"),
            Path.of("/lib/systemd/system/quorated.service"));
    private static final int LAST_LINES = 12;

    private final Session session;
    /** The shell's timeout. But a restart has not failed while the cluster still waits for the daemon. */
    private final Duration startLimit;

    public DaemonStarter(Session session) {
        this.session = session;
        startLimit = Collections.max(List.of(session.options().limit(), Command.NodeRestarting.WINDOW));
    }

    public void start(Optional<Path> settings) {
        var place = settings.isEmpty()
                ? session.place()
                : DaemonPlace.find(settings, session.options().socketFile(), System.getenv());
        try {
            if (answersOrEnds(place)) {
                session.say("quorated is already running");
            } else if (settings.isEmpty() && isSystemdInCharge()) {
                startThroughSystemd(place);
            } else if (place.isInNoCluster()) {
                throw Refusal.because(Replies.NO_CLUSTER);
            } else {
                startInBackground(place);
            }
        } catch (IOException e) {
            throw Refusal.because("quorated cannot be started: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.because("interrupted; quorated may still be starting, its log: " + place.log());
        }
    }

    /** Starts the daemon if an interrupted restart has left it off. False if there was no such restart. */
    public boolean finishRestart(Optional<Path> settings) {
        var place = session.place();
        if (!Files.exists(place.restartMark()) || answers(place)) {
            return false;
        }
        start(settings);
        awaitQuorum();
        return true;
    }

    /** Refuses if a new daemon could not start with the settings as they are now. */
    public void checkSettings() {
        var hosts = new Hosts(session, startLimit);
        var checked = hosts.run(hosts.self(), Hosts.program("quorated", "check", "--settings",
                session.place().settings().toAbsolutePath().toString()));
        if (checked.exit() != 0) {
            throw Refusal.because("nothing was restarted, because a new daemon could not start: "
                    + String.join("; ", (checked.error().isEmpty() ? checked.text() : checked.error()).lines()
                            .limit(LAST_LINES).toList()));
        }
    }

    /**
     * Refuses if the running cluster can be upgraded only with all nodes stopped. A new daemon would run no
     * action in it. The packages ask the same before they are unpacked, in {@code before-upgrade}.
     */
    public void checkUpgrade() {
        var reply = session.api().tryGet("/v1/status", startLimit);
        if (reply instanceof CallResult.Broken(var why)) {
            throw Refusal.because("nothing was restarted, because quorated has not said its version (" + why
                    + "); its log: " + session.place().log());
        }
        if (reply instanceof CallResult.Done(var status) && isTooOld(status)) {
            throw Refusal.because("nothing was restarted, because this cluster is older than 0.3.0 or has no "
                    + "graces\n  upgrade it with all nodes stopped: 'crm cluster stop' and the new version "
                    + "on each node, then 'crm cluster start' on each");
        }
    }

    /**
     * No daemon after 0.3.0 has the field {@code graces}. Such a one may list an old node, but then the
     * upgrade has begun already.
     */
    private static boolean isTooOld(JsonAt status) {
        Predicate<JsonAt> isOld = daemon -> daemon.text("version", "").matches("0\\.[12]\\..*");
        return isOld.test(status) || (status.has("graces") && (!status.flag("graces", true)
                || status.list("nodes", node -> node).stream().anyMatch(isOld)));
    }

    public boolean hasQuorum() {
        return session.api().onCluster(() -> session.status(ANSWER_LIMIT))
                .filter(status -> status.quorum().isQuorate()).isPresent();
    }

    /** A daemon answers before it has joined. */
    public void awaitQuorum() {
        long deadline = System.nanoTime() + startLimit.toNanos();
        while (!hasQuorum()) {
            if (Thread.currentThread().isInterrupted() || System.nanoTime() - deadline >= 0) {
                throw Refusal.because("quorated was restarted, but has no quorum yet; see: crm status");
            }
            LockSupport.parkNanos(JOIN_PAUSE.toNanos());
        }
    }

    public static boolean answers(DaemonPlace place) {
        if (!Files.exists(place.socket())) {
            return false;
        }
        try (var client = new ApiClient(place.socket())) {
            return !(client.get("/v1/status", ANSWER_LIMIT) instanceof CallResult.Unreachable);
        }
    }

    /**
     * An interrupted command may have left a daemon that still starts or ends, and a new one would find its
     * folders locked. So this waits for either outcome. True if the daemon answers.
     */
    private boolean answersOrEnds(DaemonPlace place) throws InterruptedException {
        long deadline = System.nanoTime() + startLimit.toNanos();
        while (!answers(place)) {
            if (lockHolder(place.run()).isEmpty() || System.nanoTime() - deadline >= 0) {
                return false;
            }
            Thread.sleep(JOIN_PAUSE);
        }
        return true;
    }

    private static boolean isSystemdInCharge() throws IOException {
        var first = Path.of("/proc/1/comm");
        return Files.isReadable(first) && Files.readString(first).strip().equals("systemd")
                && UNITS.stream().anyMatch(Files::exists);
    }

    /** systemd ignores a start while the last daemon is still exiting. So it is asked until one answers. */
    private void startThroughSystemd(DaemonPlace place) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + startLimit.toNanos();
        do {
            int exit = new ProcessBuilder("systemctl", "start", "quorated").inheritIO().start().waitFor();
            if (exit != 0) {
                throw Refusal.because("systemctl start quorated exited with " + exit
                        + "; see: journalctl -u quorated, and " + place.log());
            }
            if (waitFor(Optional.empty(), place, ASK_AGAIN)) {
                session.say("quorated is running");
                return;
            }
            // The package's unit is skipped without settings. The operator's own may name another file.
            if (place.isInNoCluster()
                    && new ProcessBuilder("systemctl", "--quiet", "is-active", "quorated").start()
                            .waitFor() != 0) {
                throw Refusal.because(Replies.NO_CLUSTER);
            }
        } while (System.nanoTime() - deadline < 0);
        throw Refusal.because("quorated was started but does not answer at " + place.socket() + " after "
                + startLimit.toSeconds() + " s; its log: " + place.log());
    }

    private void startInBackground(DaemonPlace place) throws IOException, InterruptedException {
        var program = program();
        var output = output(place);
        var words = new ArrayList<String>();
        if (Files.isExecutable(Path.of("/usr/bin/setsid"))) {
            words.add("/usr/bin/setsid");
        }
        words.addAll(List.of(program.toString(), "--settings", place.settings().toString()));
        long before = Files.exists(output) ? Files.size(output) : 0;
        var process = new ProcessBuilder(words).redirectInput(new File("/dev/null")).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile())).start();
        if (waitFor(Optional.of(process), place, startLimit)) {
            session.say("quorated is running (pid " + process.pid() + ")");
            return;
        }
        if (process.isAlive()) {
            throw Refusal.because("quorated was started (pid " + process.pid() + ") but does not answer at "
                    + place.socket() + " after " + startLimit.toSeconds() + " s; its log: " + place.log());
        }
        throw Refusal
                .because("quorated exited immediately (exit " + process.exitValue() + "); its log: "
                        + place.log()
                        + outputSince(output, before));
    }

    /** The {@code quorated} launcher of the same installation as {@code crm}. */
    private static Path program() {
        var beside = Hosts.home().resolve("bin/quorated");
        if (!Files.isExecutable(beside)) {
            throw Refusal
                    .because("there is no program " + beside + "; is quorate installed on this machine?");
        }
        return beside;
    }

    /** The file for the daemon's output: in the log folder, or a temporary file if that cannot be created. */
    private static Path output(DaemonPlace place) throws IOException {
        var folder = place.log().toAbsolutePath().getParent();
        try {
            if (folder != null) {
                Files.createDirectories(folder);
                return folder.resolve("quorated.out");
            }
        } catch (IOException e) {
            // The daemon itself will complain about its log.
        }
        return Files.createTempFile("quorated-", ".out");
    }

    private static String outputSince(Path output, long before) throws IOException {
        var bytes = Files.readAllBytes(output);
        int from = (int) Math.min(before, bytes.length);
        var lines = new String(bytes, from, bytes.length - from, java.nio.charset.StandardCharsets.UTF_8)
                .lines()
                .toList();
        var text = new StringBuilder();
        lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size())
                .forEach(line -> text.append("\n  ").append(line));
        return text.toString();
    }

    private static boolean waitFor(Optional<Process> process, DaemonPlace place, Duration limit)
            throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (System.nanoTime() < deadline && process.map(Process::isAlive).orElse(true)) {
            if (answers(place)) {
                return true;
            }
            Thread.sleep(PAUSE);
        }
        return answers(place);
    }

    /** Whether the daemon exits within the limit. It stops answering before it gives up its data folder. */
    public boolean waitUntilGone() {
        long deadline = System.nanoTime() + END_LIMIT.toNanos();
        var run = session.place().run();
        var ending = lockHolder(run);
        try {
            while (ending.isPresent() ? ending.equals(lockHolder(run)) : answers(session.place())) {
                if (System.nanoTime() > deadline) {
                    return false;
                }
                Thread.sleep(PAUSE);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The process id in the daemon's lock file, while it is locked. Empty also if it cannot be read. */
    private static Optional<String> lockHolder(Path run) {
        var file = run.resolve("quorated.lock");
        try (var channel = FileChannel.open(file)) {
            return channel.tryLock(0, Long.MAX_VALUE, true) == null
                    ? Optional.of(Files.readString(file))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
