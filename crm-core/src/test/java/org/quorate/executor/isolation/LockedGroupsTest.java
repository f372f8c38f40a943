package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.SampleHolds;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.state.Guard;

/**
 * The guardian while another process holds the kernel's lock of all control groups. The groups are folders
 * here, and a process has leases on their controls, which block only writers, as that lock does.
 */
class LockedGroupsTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    @TempDir
    Path run;
    @TempDir
    Path root;

    private final List<Process> started = new ArrayList<>();
    private OrderFiles files;
    private Process guardian;
    private Process web;
    private Process db;
    private Process lock;

    @BeforeEach
    void open() throws IOException {
        web = service("web");
        db = service("db");
        long daemon = start("sleep", "1000").pid();
        files = OrderFiles.inherit(run, daemon, ProcessTable.stat(daemon).orElseThrow().startTicks());
        guardian = start("perl", ExecutorFixture.REPOSITORY + "/crm-core/src/main/guardian/quorate-guardian",
                run.toString(), "locked-" + daemon, root + "/groups");
        assertThat(guardian.inputReader().readLine()).startsWith("watching");
        lock = lock();
    }

    @AfterEach
    void close() throws IOException {
        var children = guardian.descendants().toList();
        started.forEach(process -> process.destroyForcibly().onExit().join());
        children.forEach(ProcessHandle::destroyForcibly);
        files.close();
    }

    private Process start(String... command) throws IOException {
        started.add(new ProcessBuilder(command).redirectErrorStream(true).start());
        return started.getLast();
    }

    private Process service(String name) throws IOException {
        var group = Files.createDirectories(root.resolve("groups/" + name));
        var service = start("sleep", "1000");
        Files.writeString(group.resolve("cgroup.procs"), service.pid() + "\n");
        Files.writeString(group.resolve("cgroup.threads"), service.pid() + "\n");
        Files.writeString(group.resolve("cgroup.freeze"), "0\n");
        Files.createFile(group.resolve("cgroup.kill"));
        return service;
    }

    private Process lock() throws IOException {
        var holder = start("perl", "-MFcntl=F_SETLEASE,F_RDLCK", "-e", """
                $SIG{IO} = 'IGNORE';
                for (glob "$ARGV[0]/groups/*/cgroup.{freeze,kill}") {
                    open($held{$_}, '<', $_) and fcntl($held{$_}, F_SETLEASE, F_RDLCK) or die "$_: $!";
                }
                syswrite STDOUT, "held\\n";
                sleep 1000""", root.toString());
        assertThat(holder.inputReader().readLine()).isEqualTo("held");
        return holder;
    }

    private void order(Guard guard, Duration graceOfDb) throws IOException {
        files.write(SampleHolds.orders(Duration.ZERO,
                Map.of("web", SampleHolds.of(guard, Duration.ZERO), "db", SampleHolds.of(guard, graceOfDb))));
    }

    private String log() throws IOException {
        return Files.readString(run.resolve("guardian.log"));
    }

    @ParameterizedTest
    @EnumSource(names = {"PAUSE", "STOP"})
    void meetsOneDeadlineAfterTheOther(Guard guard) throws IOException {
        order(guard, LONG);
        await().until(() -> !web.isAlive());
        assertThat(db.isAlive()).isTrue();

        order(guard, Duration.ZERO);

        await().until(() -> !db.isAlive());
    }

    /** The write that still waits would hit the resource's next start. */
    @Test
    void aKillEndsOnlyWhenItsGroupIsWritten() throws IOException {
        order(Guard.STOP, LONG);
        await().until(() -> !web.isAlive());
        await().during(Duration.ofMillis(500)).until(() -> !log().contains("gave up resources"));

        Files.delete(root.resolve("groups/web/cgroup.procs"));
        lock.destroy();

        await().until(() -> log().contains("gave up resources: web"));
    }

    @Test
    void sparesWhatAnEarlierWriteIsFreezing() throws IOException {
        lock.destroy();
        Files.writeString(root.resolve("groups/web/cgroup.freeze"), "1\n");
        lock = lock();
        order(Guard.PAUSE, Duration.ZERO);
        await().until(() -> !db.isAlive());

        await().until(() -> log().contains("not frozen in time: db\n"));
        assertThat(web.isAlive()).isTrue();
    }

    @Test
    void replacesAWriterThatWasKilled() throws IOException {
        var writer = guardian.children().findFirst().orElseThrow();
        writer.destroyForcibly();
        await().until(() -> guardian.children().anyMatch(child -> child.pid() != writer.pid()));

        order(Guard.PAUSE, LONG);

        await().until(() -> !web.isAlive());
    }
}
