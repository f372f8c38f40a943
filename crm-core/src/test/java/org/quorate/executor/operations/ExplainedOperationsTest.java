package org.quorate.executor.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentOutcome.Exited;
import org.quorate.agent.ExitCode;
import org.quorate.agent.Vault;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.model.AgentName;

/** Uses a fake agent and fake DRBD tools, whose output each test sets. */
class ExplainedOperationsTest {

    private static final String CONNECTED = """
            mysql role:Primary suspended:no
              volume:0 minor:0 disk:UpToDate blocked:no
              peer connection:Connected role:Secondary congested:no
            """;

    private Path folder;
    private ExplainedOperations operations;

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary;
        var folders = new Folders(folder.resolve("ocf"), folder.resolve("ours"), folder.resolve("helpers"),
                folder.resolve("fence"), folder.resolve("state"), folder.resolve("run"));
        var settings = new ExecutorSettings(folders, "test", 4, Tracking.MARKS);
        for (var made : new Path[]{folders.helpers(), folder.resolve("ocf/resource.d/linbit"),
                settings.operations(), settings.output(), settings.work()}) {
            Files.createDirectories(made);
        }
        program("ocf/resource.d/linbit/drbd", "exit 8");
        program("helpers/drbdadm", "echo '    on n1 {'; echo '    on n2 {'");
        program("helpers/dmesg", "exit 0");
        var launcher = new AgentLauncher(settings, ResourceCgroups.none(),
                new OutputFolder(settings.output()),
                Vault.NONE);
        operations = new ExplainedOperations(launcher);
    }

    private void program(String name, String script) throws IOException {
        var file = folder.resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private void status(String text) throws IOException {
        program("helpers/drbdsetup", "cat <<END\n" + text + "END");
    }

    private AgentOutcome run(AgentAction action, Map<String, String> meta) {
        var all = new TreeMap<>(meta);
        all.put("on_node", "n1");
        return operations.run(new AgentCall("disk", AgentName.ocf("linbit", "drbd"), action,
                new TreeMap<>(Map.of("drbd_resource", "mysql")), all, Duration.ofSeconds(20)),
                new AgentRun());
    }

    private Exited monitor() {
        return (Exited) run(AgentAction.MONITOR, Map.of("interval", "10000"));
    }

    @Test
    void aConnectedResourceIsHealthy() throws IOException {
        status(CONNECTED);

        assertThat(monitor().code()).isEqualTo(ExitCode.PROMOTED);
    }

    @Test
    void aSplitBrainWarningOutlastsTheKernelLog() throws IOException {
        status(CONNECTED.replaceAll("(?m)^  peer.*\n", ""));
        program("helpers/dmesg", "echo 'block drbd0: Split-Brain detected but unresolved, dropping'");

        var first = monitor();
        program("helpers/dmesg", "exit 0");
        var second = monitor();
        status(CONNECTED);

        assertThat(first.code()).isEqualTo(ExitCode.DEGRADED_PROMOTED);
        assertThat(first.exitReason()).startsWith("SPLIT BRAIN: n1 and n2 ");
        assertThat(second.repeats(first)).isTrue();
        assertThat(monitor().code()).isEqualTo(ExitCode.PROMOTED);
    }

    @Test
    void aSilentPeerIsReportedOnlyByTheSecondMonitor() throws IOException {
        status(CONNECTED.replace("Connected", "Connecting"));

        assertThat(monitor().code()).isEqualTo(ExitCode.PROMOTED);
        assertThat(monitor().exitReason()).startsWith("n1 gets no answer from n2");
    }

    @Test
    void aFailureIsExplainedAndItsOutputKept() throws IOException {
        program("ocf/resource.d/linbit/drbd",
                "echo 'ocf-exit-reason:Cannot load the drbd module.' >&2; exit 5");

        var outcome = (Exited) run(AgentAction.START, Map.of());

        assertThat(outcome.code()).isEqualTo(ExitCode.NOT_INSTALLED);
        assertThat(outcome.exitReason()).startsWith("the kernel of n1 has no module drbd");
        assertThat(outcome.output()).contains("Cannot load the drbd module.");
    }

    @Test
    void aProbeRunsNoDiagnostics() throws IOException {
        status("");

        assertThat(((Exited) run(AgentAction.MONITOR, Map.of())).code()).isEqualTo(ExitCode.PROMOTED);
    }
}
