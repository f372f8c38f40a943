package org.quorate.executor.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.agent.AgentAction.MONITOR;
import static org.quorate.agent.AgentAction.START;
import static org.quorate.agent.AgentAction.STOP;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.tracking.Doubt;
import org.quorate.model.AgentName;

/** An init script has isolation=kill. Its service runs while the file {@code up} exists. */
class EscapedServicesTest {

    /** Forks for each client of its socket, and runs the program that the client has named, if any. */
    private static final String ENGINE = """
            use IO::Socket::UNIX;
            my $server = IO::Socket::UNIX->new(Local => 'socket', Listen => 5) or die;
            while (my $client = $server->accept) {
                next if fork;
                my @command = split ' ', <$client>;
                @command ? exec @command : sleep 1000;
            }""";

    private final List<Process> byHand = new ArrayList<>();
    private final Map<String, String> attributes = new ConcurrentHashMap<>();
    private ExecutorFixture shop;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        shop = ExecutorFixture.in(folder, Tracking.CGROUPS);
        shop.executor.tell(attributes::put);
    }

    @AfterEach
    void close() {
        byHand.forEach(process -> {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        });
        shop.close();
    }

    private void script(String start) throws IOException {
        var scripts = Files.createDirectories(shop.settings.folders().etc().resolve("init.d"));
        executable(scripts.resolve("ledger"), """
                cd %s
                case $1 in
                start) [ -e up ] || { : >up; %s
                    } ;;
                stop) rm -f up ;;
                status) [ -e up ] || exit 3 ;;
                esac""".formatted(shop.file(""), start));
    }

    private static void executable(Path file, String text) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void run(AgentAction action) {
        assertThat(shop.run(new AgentCall("web", new AgentName("lsb", "", "ledger"), action, new TreeMap<>(),
                new TreeMap<>(Map.of("isolation", "kill")), Duration.ofSeconds(20))).code().isHealthy())
                .isTrue();
    }

    private long byHand(String... command) throws IOException {
        byHand.add(new ProcessBuilder(command).directory(shop.file("").toFile()).start());
        return byHand.getLast().pid();
    }

    private String doubt() {
        return shop.executor.escapes().prove("web", true).map(Doubt::text).orElse("");
    }

    private static void awaitProgram(long pid, String name) {
        await().pollInterval(Duration.ofMillis(5)).until(() -> ProcessTable.name(pid).equals(name));
    }

    @Test
    void aServiceThatTheClusterHasStartedIsHeld() throws IOException {
        script("setsid sleep 1000 &");
        run(START);

        assertThat(doubt()).isEmpty();
        assertThat(attributes).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"MONITOR", "START"})
    void aServiceThatRanBeforeIsNotHeldUntilItsRestart(AgentAction finding) throws IOException {
        script("setsid sleep 1000 &");
        Files.createFile(shop.file("up"));

        run(finding);

        assertThat(doubt()).contains("holds none of its processes", "crm resource restart web");
        assertThat(attributes).containsEntry("unkillable-web", doubt());
        run(STOP);
        run(START);
        assertThat(doubt()).isEmpty();
        assertThat(attributes).containsEntry("unkillable-web", "");
    }

    @Test
    void aHelperDoesNotHideARestartByHand() throws IOException {
        script("setsid sleep 2000 & setsid sleep 31337 & echo $! >server");
        run(START);
        long server = shop.pidIn("server");
        awaitProgram(server, "sleep");
        run(MONITOR);

        Posix.kill(server);
        ExecutorFixture.awaitDeath(server);
        awaitProgram(byHand("sh", "-c", "sleep 0.02; exec setsid sleep 31337"), "sleep");
        run(MONITOR);

        assertThat(doubt()).contains("somebody else has started its process " + byHand.getLast().pid());
    }

    @Test
    void aServiceWithoutAProcessNeedsNoneEvenForTheNextDaemon() throws IOException {
        script(":");
        run(START);
        shop.executor.escapes().close();

        shop.startNextLife();
        run(MONITOR);

        assertThat(doubt()).isEmpty();
    }

    @Test
    void aStartThatLeavesOnlyAnotherProgramsChildProvesNothing() throws IOException {
        byHand("sh", "-c", "until [ -e up ]; do sleep 0.01; done; sleep 1000 & echo $! >container; wait");
        script("until [ -s container ]; do sleep 0.01; done");

        run(START);

        await().until(() -> shop.executor.escapes().has("web"));
        assertThat(doubt()).contains("its start has left only process", "fence device");
    }

    @ParameterizedTest
    @CsvSource({"sleep 1000, sleep, true", "'', perl, false"})
    void theClientOfAnEngineProvesNothingButThatOfADatabaseDoes(String program, String child,
            boolean isDoubted)
            throws IOException {
        long engine = byHand("perl", "-e", ENGINE);
        await().until(() -> Files.exists(shop.file("socket")));
        script("perl -MIO::Socket::UNIX -e '$s = IO::Socket::UNIX->new(\"socket\"); print $s \"" + program
                + "\\n\"; sleep 1000' &");
        run(START);
        await().until(() -> ProcessTable.children(engine).map(ProcessTable::name).anyMatch(child::equals));

        shop.executor.escapes().close();
        shop.startNextLife();
        run(MONITOR);

        assertThat(doubt().contains("has another program run the service")).isEqualTo(isDoubted);
    }

    @ParameterizedTest
    @CsvSource({"docker, run image, true", "docker, ps, false", "systemd-run, --wait app, true",
            "ssh, far app, true", "ssh, -fN -L 80:far:80 far, false"})
    void knownClientsProveNothing(String program, String arguments, boolean isDoubted) throws IOException {
        executable(shop.file(program), "echo $$ >client; sleep 1000");
        script("./" + program + " " + arguments + " & until [ -s client ]; do sleep 0.01; done");

        run(START);

        assertThat(doubt().contains("(" + program + ") has another program run")).isEqualTo(isDoubted);
    }
}
