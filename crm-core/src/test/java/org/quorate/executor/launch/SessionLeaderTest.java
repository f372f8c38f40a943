package org.quorate.executor.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.tracking.OrphanAgents;
import org.quorate.executor.tracking.ResourceCgroups;

/** Each test runs with and without input for the process. */
@ParameterizedClass
@ValueSource(strings = {"", "input"})
class SessionLeaderTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final int KILLED = 128 + 9;

    private final String input;
    private int launches;

    @TempDir
    Path folder;

    SessionLeaderTest(String input) {
        this.input = input;
    }

    @Test
    void itLeadsASessionAndInheritsNothing() throws IOException, InterruptedException {
        try (var _ = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var child = shell("cut -d' ' -f5,6 /proc/$$/stat; ls /proc/$$/fd; pwd -P; echo \"$WORD$HOME\"; "
                    + "umask; ulimit -S -n; cat >&2; exit 7", Map.of("WORD", "a b=$c"));
            assertThat(child.await(LIMIT)).hasValue(7);
            assertThat(Files.readAllLines(file("out"))).containsExactly(child.pid() + " " + child.pid(), "0",
                    "1", "2", folder.toRealPath().toString(), "a b=$c", "0026", "123");
            assertThat(file("error")).hasContent(input);
            assertThat(Files.getPosixFilePermissions(file("error")))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void itIsRecordedAndGetsEveryVariable() throws IOException, InterruptedException {
        var child = start(List.of("perl", "-e", "$| = 1; print $ENV{'odd-name'}; sleep 60"),
                Map.of("odd-name", "x=y"));
        await().atMost(LIMIT).until(() -> file("out").toFile().length() > 0);

        assertThat(file("out")).hasContent("x=y");
        assertThat(ProcessTable.Stat.parse(Files.readString(file("record"))))
                .hasValueSatisfying(stat -> assertThat(stat.pid()).isEqualTo(child.pid()))
                .hasValueSatisfying(stat -> assertThat(OrphanAgents.isThere(stat)).isTrue());
        child.kill();
        assertThat(child.await(LIMIT)).hasValue(KILLED);
    }

    @Test
    void aSignalIsToldAsAShellTellsIt() throws IOException, InterruptedException {
        assertThat(shell("kill -PIPE $$", Map.of()).await(LIMIT)).hasValue(128 + 13);
        assertThat(shell("kill -TERM $$", Map.of()).await(LIMIT)).hasValue(128 + 15);
    }

    @Test
    void aKillAtAnyMomentOfTheStartEndsIt() throws IOException, InterruptedException {
        for (int round = 0; round < 50; round++) {
            var child = shell("exec sleep 60", Map.of());
            assertThat(child.await(Duration.ofNanos(round * 20_000L))).isEmpty();
            child.kill();
            assertThat(child.await(LIMIT)).hasValue(KILLED);
        }
    }

    @Test
    void manyStartAtOnceWhileTheHeapIsCollected() throws IOException, InterruptedException {
        var children = new ArrayList<SessionLeader>();
        for (int status = 0; status < 40; status++) {
            children.add(shell("exit " + status, Map.of()));
        }
        System.gc();
        for (int status = 0; status < children.size(); status++) {
            assertThat(children.get(status).await(LIMIT)).hasValue(status);
        }
    }

    @Test
    void aScriptNeedsNoFirstLineButItsInterpreterMustExist() throws IOException, InterruptedException {
        assertThat(start(List.of(script("exit \"$1\""), "5"), Map.of()).await(LIMIT)).hasValue(5);
        assertThat(start(List.of(script("#!/no/such/shell")), Map.of()).await(LIMIT).orElseThrow())
                .isIn(126, 127);
        assertThat(file("error")).isNotEmptyFile();
    }

    @Test
    void whatCannotBePassedWholeStartsNothing() {
        assertThatThrownBy(() -> shell("true", Map.of("WORD", "x".repeat(1 << 22))).await(LIMIT))
                .hasMessageContaining("too long");
        assertThatThrownBy(() -> shell("true\0; false", Map.of()).await(LIMIT))
                .isInstanceOf(IOException.class);
    }

    @Test
    void nothingStartsWithoutItsFolder() {
        var launch = new SessionLeader.Launch(List.of("/bin/true"), Map.of(), "", folder.resolve("gone"),
                file("record"), file("out"), file("error"));

        assertThatThrownBy(() -> SessionLeader.start(launch, input).await(LIMIT))
                .hasMessageContainingAll("gone", "No such file");
    }

    @Test
    void whatBringsSomethingUpDoesNotRunIfItsResourceIsClosed() throws IOException, InterruptedException {
        var closed = folder.resolve("closed");
        var guarded = Map.of(AgentEnvironment.CLOSED, closed.toString());
        assertThat(shell("echo \"ran$QUORATE_CLOSED\"", guarded).await(LIMIT)).hasValue(0);
        assertThat(file("out")).hasContent("ran");

        Files.createDirectory(closed);

        assertThat(shell("echo ran", guarded).await(LIMIT)).hasValue(1);
        assertThat(file("out")).isEmptyFile();
        assertThat(file("record")).as("it is known before it looks").isNotEmptyFile();
    }

    @Test
    void onlyWhatBringsSomethingUpNeedsItsControlGroup() throws IOException, InterruptedException {
        var missing = folder.resolve("no-group").toString();

        assertThat(shell("exit 5", Map.of(AgentEnvironment.CGROUP, missing)).await(LIMIT)).hasValue(5);
        assertThat(shell("exit 5", Map.of(AgentEnvironment.CGROUP, missing, AgentEnvironment.CLOSED,
                folder.resolve("open").toString())).await(LIMIT)).hasValue(1);
        assertThat(file("error")).content().contains("cannot enter the control group " + missing);
    }

    /** The daemon has -1000 from its unit. Without privileges a process can only raise its value. */
    @Test
    void itDoesNotInheritTheDaemonsProtectionFromTheOomKiller() throws IOException, InterruptedException {
        var own = Path.of("/proc/self/oom_score_adj");
        var before = Files.readString(own);
        Files.writeString(own, "1");
        try {
            assertThat(shell("cat " + own, Map.of()).await(LIMIT)).hasValue(0);
        } finally {
            Files.writeString(own, before);
        }

        assertThat(file("out")).hasContent("0");
    }

    @Test
    void manyLongVariablesArriveWhole() throws IOException, InterruptedException {
        var variables = Map.of("A", "a".repeat(100_000), "B", "b".repeat(30_001), "C", "c".repeat(40_002));

        assertThat(shell("echo \"$A$B$C\"", variables).await(LIMIT)).hasValue(0);

        assertThat(file("out")).hasContent(variables.get("A") + variables.get("B") + variables.get("C"));
    }

    @Test
    @Tag("clusters")
    void itIsFoundInAGroupBelowThatOfItsResource() throws IOException, InterruptedException {
        var groups = ResourceCgroups.open("test-" + UUID.randomUUID());
        assumeTrue(groups.folder().isPresent(), "needs a writable cgroup v2");
        var inner = groups.of("web/inner").orElseThrow();
        var child = shell("exec sleep 60", Map.of(AgentEnvironment.CGROUP, inner.toString()));
        try {
            await().atMost(LIMIT).until(() -> groups.processes("web").equals(Set.of(child.pid())));
        } finally {
            child.kill();
            assertThat(child.await(LIMIT)).hasValue(KILLED);
            groups.removeIfEmpty("web/inner");
            groups.removeEmpty();
        }
    }

    @Test
    void inputThatItDoesNotReadKeepsNobodyFromKillingIt() throws IOException, InterruptedException {
        var launch = new SessionLeader.Launch(List.of("/bin/sleep", "20"), Map.of(), "", folder,
                file("record"), file("out"), file("error"));
        var child = SessionLeader.start(launch, input.repeat(1 << 20));

        child.kill();

        assertThat(child.await(LIMIT)).hasValue(KILLED);
    }

    /** A pause can come just as a monitor begins. */
    @Test
    @Tag("clusters")
    void itStopsInAFrozenGroupAndCanBeKilledThere() throws IOException, InterruptedException {
        var groups = ResourceCgroups.open("test-" + UUID.randomUUID());
        assumeTrue(groups.obstacleToFreezing().isEmpty(), "needs a writable cgroup v2");
        try {
            Files.writeString(groups.of("web").orElseThrow().resolve("cgroup.freeze"), "1");
            var child = shell("echo ran",
                    Map.of(AgentEnvironment.CGROUP, groups.of("web").orElseThrow().toString()));
            await().atMost(LIMIT).until(() -> groups.processes("web").equals(Set.of(child.pid())));

            child.kill();

            assertThat(child.await(LIMIT)).hasValue(KILLED);
            assertThat(file("out")).isEmptyFile();
        } finally {
            groups.killAll();
            groups.removeEmpty();
        }
    }

    private String script(String text) throws IOException {
        return Files.setPosixFilePermissions(Files.writeString(file("script"), text + "\n"),
                PosixFilePermissions.fromString("rwx------")).toString();
    }

    /** A file of the latest launch. */
    private Path file(String name) {
        return folder.resolve(name + launches);
    }

    private SessionLeader shell(String script, Map<String, String> environment) throws IOException {
        return start(List.of("/bin/sh", "-c", script), environment);
    }

    private SessionLeader start(List<String> command, Map<String, String> environment) throws IOException {
        launches++;
        return SessionLeader
                .start(new SessionLeader.Launch(command, environment, "123", folder, file("record"),
                        file("out"), file("error")), input);
    }
}
