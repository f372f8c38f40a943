package org.quorate.membership.priority;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.quorate.membership.ThreadPriority;

/** Passes with or without permission for real-time priority. The returned urgency says which applies. */
class RealTimeTest {

    /** A thread's scheduling parameters. */
    private record ThreadScheduling(int policy, int priority, int niceness) {

        private static final ThreadScheduling ORDINARY = new ThreadScheduling(0, 0, 0);
        private static final int ROUND_ROBIN = 2;

        /**
         * Parses fields 19, 40 and 41 of stat; see proc(5). Field 2 is the name, which may contain spaces.
         */
        static ThreadScheduling of(String stat) {
            var fields = stat.substring(stat.lastIndexOf(')') + 2).split("\\s+", -1);
            return new ThreadScheduling(Integer.parseInt(fields[41 - 3]), Integer.parseInt(fields[40 - 3]),
                    Integer.parseInt(fields[19 - 3]));
        }

        static ThreadScheduling ofThisThread() {
            try {
                return of(Files.readString(Path.of("/proc/thread-self/stat")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        static ThreadScheduling ofAChildProcess() {
            try {
                var process = new ProcessBuilder("cat", "/proc/self/stat").start();
                return of(new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Asked(ThreadPriority given, ThreadScheduling scheduling) {}

    @Test
    void aThreadHasTheReportedPriority() {
        var heartbeats = afterAsking(RealTime.Level.HEARTBEATS, ThreadScheduling::ofThisThread);
        var decisions = afterAsking(RealTime.Level.DECISIONS, ThreadScheduling::ofThisThread);

        assertThat(heartbeats.scheduling()).isEqualTo(expected(heartbeats.given(), 2));
        assertThat(decisions.scheduling()).isEqualTo(expected(decisions.given(), 1));
    }

    /** In musl that function only fails with ENOSYS, as glibc's sigreturn does. */
    @Test
    void muslGivesTheSamePriority() {
        SymbolLookup musl = name -> Linker.nativeLinker().defaultLookup()
                .find(name.equals("sched_setscheduler") ? "sigreturn" : name);

        var asked = onNewThread(() -> new Asked(RealTime.ask(0, RealTime.Level.HEARTBEATS, musl),
                ThreadScheduling.ofThisThread()));

        assertThat(asked).isEqualTo(afterAsking(RealTime.Level.HEARTBEATS, ThreadScheduling::ofThisThread));
    }

    @Test
    void aChildProcessDoesNotInheritThePriority() {
        assertThat(afterAsking(RealTime.Level.HEARTBEATS, ThreadScheduling::ofAChildProcess).scheduling())
                .isEqualTo(ThreadScheduling.ORDINARY);
    }

    @Test
    void aChildThreadDoesNotInheritThePriority() {
        var asked = afterAsking(RealTime.Level.HEARTBEATS, () -> onNewThread(ThreadScheduling::ofThisThread));

        assertThat(asked.scheduling()).isEqualTo(ThreadScheduling.ORDINARY);
    }

    @Test
    void aJvmOfTestsHasNoRealTimeThreads() throws IOException {
        var asked = onNewThread(() -> new Asked(RealTime.askForThisThread(RealTime.Level.HEARTBEATS),
                ThreadScheduling.ofThisThread()));

        assertThat(asked.scheduling().policy()).isZero();
        assertThat(RealTime.askForVirtualMachine()).isEqualTo(ThreadPriority.NONE);
        var stat = Path.of("/proc/self/task/" + RealTime.virtualMachine().orElseThrow() + "/stat");
        assertThat(ThreadScheduling.of(Files.readString(stat)).policy()).isZero();
    }

    private static ThreadScheduling expected(ThreadPriority given, int priority) {
        return switch (given) {
            case REAL_TIME -> new ThreadScheduling(ThreadScheduling.ROUND_ROBIN, priority,
                    onNewThread(RealTime::favourThisThread) == ThreadPriority.FAVOURED ? -10 : 0);
            case FAVOURED -> new ThreadScheduling(0, 0, -20);
            case NONE -> ThreadScheduling.ORDINARY;
        };
    }

    private static Asked afterAsking(RealTime.Level level, Supplier<ThreadScheduling> look) {
        var libc = Linker.nativeLinker().defaultLookup();
        return onNewThread(() -> new Asked(RealTime.ask(0, level, libc), look.get()));
    }

    private static <T> T onNewThread(Supplier<T> work) {
        var result = new CompletableFuture<T>();
        Thread.ofPlatform().start(() -> result.complete(work.get()));
        return result.join();
    }
}
