package org.quorate.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntFunction;
import org.quorate.daemon.enrolment.Enrol;
import org.quorate.daemon.logging.LogConfiguration;
import org.quorate.daemon.logging.LogFile;
import org.quorate.daemon.logging.ProcessLog;
import org.quorate.daemon.process.Crash;
import org.quorate.daemon.process.HangUp;
import org.quorate.daemon.process.Program;
import org.quorate.daemon.process.RestartMark;
import org.quorate.daemon.process.Understudy;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.SettingsFile;
import org.quorate.executor.isolation.Guardian;
import org.quorate.executor.operations.PlainCheck;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.Timings;
import org.quorate.membership.assembly.MembershipAssembly;
import org.quorate.membership.assembly.MembershipSettings;
import org.quorate.membership.priority.LockedMemory;
import org.quorate.membership.priority.OrdinaryThreads;
import org.quorate.membership.priority.Threads;
import org.quorate.model.Problem;
import org.quorate.model.Release;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Suggestion;
import org.quorate.node.Leaving;
import org.quorate.node.NodeEffect;
import org.quorate.node.ShutdownBlockers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The daemon's command line. Exit status: 0 clean leave, 1 cannot start or continue, 2 usage, 70 internal
 * error, 75 start again.
 */
public final class Quorated {

    static final int REFUSED = 1;
    static final int USAGE = 2;
    /** Asks the supervisor for a new daemon, because the shell that wanted one may be gone. */
    private static final int START_AGAIN = 75;

    /** How long after shutdown-escalation a daemon that was told to end (SIGTERM) exits in any case. */
    private static final Duration LEAVE_MARGIN = Duration.ofMinutes(5);
    /** How often a daemon that was told to stop logs what it waits for. */
    private static final Duration REPORT_EVERY = Duration.ofSeconds(10);

    private static final Duration LAST_WORDS = Duration.ofSeconds(2);
    private static final String HELP = """
            quorated - the cluster resource manager daemon

              quorated [run] [--settings FILE]   run in the foreground (default /etc/quorate/quorated.conf)
              quorated check [--settings FILE]   check the settings, keys and certificates; start nothing
              quorated guard [--settings FILE]   start a guardian if it has ended with the daemon
              quorated setup --help              make the keys, certificates and settings of a new cluster,
                                                 or of one more node
              quorated rejoin --help             let a node that lost its data return
              quorated --version
              quorated --help

            SIGTERM makes it move its resources away, leave the cluster and end. SIGHUP makes it open its log
            file again.
            """;

    private final PrintStream out;
    private final PrintStream err;

    Quorated(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    public static void main(String[] args) {
        LogConfiguration.install(lines -> ProcessLog.write(lines, System.out));
        Thread.setDefaultUncaughtExceptionHandler(Crash::end);
        var status = new Quorated(System.out, System.err).run(List.of(args));
        System.out.flush();
        ProcessLog.flush();
        Runtime.getRuntime().halt(status);
    }

    /** Redirects logging to the file named in the settings. */
    private void openLog(Path file) {
        var log = LogFile.open(file, out);
        ProcessLog.use(log);
        System.setOut(new PrintStream(log, false, StandardCharsets.UTF_8));
        HangUp.handle(() -> {
            log.reopen();
            log().info("log reopened on SIGHUP");
        });
    }

    int run(List<String> args) {
        var first = args.isEmpty() ? "run" : args.getFirst();
        return switch (first) {
            case "--help", "-h", "help" -> {
                out.print(HELP);
                yield 0;
            }
            case "--version" -> {
                out.println("quorated " + Release.VERSION);
                yield 0;
            }
            case "setup" -> new SetUp(out, err).run(args.subList(1, args.size()));
            case "rejoin" -> new Rejoin(out, err).run(args.subList(1, args.size()));
            case "enrol" -> Enrol.run(args.subList(1, args.size()), System.in, err);
            case "--check" -> PlainCheck.run(args.subList(1, args.size()), System.getenv(), err);
            case "--train" -> Training.run(args.subList(1, args.size()), err);
            case "run" -> withSettings(args.isEmpty() ? args : args.subList(1, args.size()), this::serve);
            case "--settings" -> withSettings(args, this::serve);
            case "check" -> withSettings(args.subList(1, args.size()), this::check);
            default -> usage("unknown argument '" + first + "'" + Suggestion
                    .nearest(first,
                            List.of("run", "check", "setup", "rejoin", "--settings", "--version", "--help"))
                    .map(near -> "; did you mean '" + near + "'?").orElse(""));
        };
    }

    private int usage(String message) {
        err.println("quorated: " + Printable.text(message));
        err.println("Try 'quorated --help'.");
        return USAGE;
    }

    private int withSettings(List<String> args, ToIntFunction<DaemonSettings> work) {
        var given = new OptionParser().value("settings").parseLeniently(args);
        if (!given.problems().isEmpty()) {
            return usage(given.problems().getFirst());
        }
        if (!given.words().isEmpty()) {
            return usage("'" + String.join(" ", args) + "' is not '--settings FILE'");
        }
        var file = given.text("settings").map(Path::of).orElse(SettingsFile.DEFAULT);
        return switch (SettingsFile.read(file, Program.folder())) {
            case SettingsFile.Result.Wrong(var problems) -> refused(problems);
            case SettingsFile.Result.Read(var settings, var warnings) -> {
                warnings.forEach(warning -> err.println("quorated: "
                        + "warning: " + Printable.text(warning.toString())));
                yield work.applyAsInt(settings);
            }
        };
    }

    /** Changes nothing, so that it can run beside a daemon. */
    private int check(DaemonSettings settings) {
        try {
            MembershipAssembly.check(new MembershipSettings(settings.node(), settings.peers(),
                    settings.folders().data(), settings.security(), Timings.DEFAULT));
            return 0;
        } catch (LogStartFailed e) {
            return refused(List.of(problem(e)));
        }
    }

    private static Problem problem(LogStartFailed failure) {
        return new Problem(failure.file(), failure.what() + ". " + failure.advice());
    }

    private int refused(List<Problem> problems) {
        problems.forEach(problem -> err.println("quorated: " + Printable.text(problem.toString())));
        return REFUSED;
    }

    /** Reports the reason both on the console and in the log file. */
    private int refusedToServe(Problem problem) {
        log().error("quorated ends: {}", problem);
        // A daemon that has failed must end, also while nobody reads its output.
        return CompletableFuture.supplyAsync(() -> refused(List.of(problem)), Thread::startVirtualThread)
                .completeOnTimeout(REFUSED, LAST_WORDS.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    private int serve(DaemonSettings settings) {
        openLog(settings.folders().log());
        log().info("memory locked={}", LockedMemory.ask());
        Threads.keepCarriers();
        var understudy = new AtomicReference<Understudy>();
        // Only the daemon that has the lock gets this far, and it has not touched the last guardian yet.
        Daemon.GuardianStart guardians = (executor, script) -> {
            understudy.set(Understudy.start(script, settings.folders().run()));
            return Guardian.start(executor, script);
        };
        try (var daemon = Daemon.start(settings, guardians)) {
            Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> leave(daemon)));
            Thread.setDefaultUncaughtExceptionHandler(daemon::uncaught);
            OrdinaryThreads.favour();
            HeapKeeper.start(daemon);
            var mark = new RestartMark(settings.folders().run());
            mark.clear();
            var why = daemon.await();
            if (!daemon.failure().isEmpty()) {
                return refusedToServe(new Problem("", daemon.failure()));
            }
            log().info("quorated ends why=\"{}\"", why);
            if (!why.equals(NodeEffect.Exit.FOR_RESTART.why())) {
                Objects.requireNonNull(understudy.get()).dismiss();
                return 0;
            }
            mark.set();
            return "yes".equals(System.getenv("QUORATE_SUPERVISED")) ? START_AGAIN : 0;
        } catch (LogStartFailed e) {
            return refusedToServe(problem(e));
        } catch (IOException e) {
            return refusedToServe(new Problem("", String.valueOf(e.getMessage())));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Crash.EXIT_STATUS;
        }
    }

    /**
     * Runs after SIGTERM. When this returns, the JVM exits with its own status, so {@link #main} exits first
     * with the daemon's.
     */
    private static void leave(Daemon daemon) {
        daemon.leave();
        var limit = Leaving.limit(daemon.control().state().configuration()).plus(LEAVE_MARGIN);
        try {
            var control = daemon.control();
            for (var left = limit; left.isPositive(); left = left.minus(REPORT_EVERY)) {
                Thread.sleep(REPORT_EVERY);
                log().info("still leaving: {}",
                        String.join("; ", ShutdownBlockers.of(control.state(), control.view().node())));
            }
            log().warn("did not leave the cluster within {} s", limit.toSeconds());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Logger log() {
        return LoggerFactory.getLogger(Quorated.class);
    }
}
