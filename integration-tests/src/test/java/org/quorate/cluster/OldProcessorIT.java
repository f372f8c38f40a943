package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The distribution runs on another processor than that of its build. QEMU's {@code qemu64} has none of the
 * later extensions of x86-64, such as AVX.
 */
@Tag("release")
class OldProcessorIT {

    @TempDir
    Path folder;

    /** A copy whose launchers take the emulator for the JDK that made their start-up caches. */
    @BeforeEach
    void copyTheDistribution() throws IOException, InterruptedException {
        assumeTrue(System.getProperty("os.arch").equals("amd64"), "this needs an x86-64 machine");
        assumeTrue(Files.exists(ClusterUnderTest.HOME.resolve(".built")),
                "this needs the start-up caches: bin/test --shipped OldProcessorIT");
        run("cp", "-a", ClusterUnderTest.HOME.toString(), folder.resolve("q").toString());
        var javaHome = folder.resolve("q/lib/java-home");
        var java = Files.writeString(Files.createDirectories(folder.resolve("jdk/bin")).resolve("java"),
                "#!/bin/sh\nexec qemu-x86_64 -cpu qemu64 '" + Files.readString(javaHome).strip()
                        + "/bin/java' -XX:AOTMode=on -XX:ErrorFile=/dev/null \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(javaHome, folder.resolve("jdk") + "\n");
    }

    @Test
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void theShellAsksTheDaemon() throws IOException, InterruptedException {
        run(ClusterUnderTest.HOME.resolve("bin/quorated").toString(), "setup", "--cluster", "old",
                "--insecure",
                "--port", Integer.toString(freePort()), "--out", folder.toString(), "--run",
                folder.resolve("run").toString(), "--log", folder.resolve("log").toString(), "n1=127.0.0.1");
        var settings = folder.resolve("n1/quorated.conf").toString();
        var said = folder.resolve("said");
        var daemon = command("q/bin/quorated", "run", "--settings", settings).redirectOutput(said.toFile())
                .start();
        try {
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> !daemon.isAlive() || Files.readString(said).contains("dc node=n1"));

            assertThat(daemon.isAlive()).as(Files.readString(said)).isTrue();
            assertThat(run("q/bin/crm", "--settings", settings, "status")).contains("n1");
        } finally {
            var helpers = daemon.descendants().toList();
            daemon.destroyForcibly().waitFor();
            helpers.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private ProcessBuilder command(String... words) {
        var command = new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        command.environment().remove("QUORATE_JAVA_HOME");
        return command;
    }

    private String run(String... words) throws IOException, InterruptedException {
        var process = command(words).start();
        var said = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }
}
