package org.quorate.executor.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.ExecutorFixture;

/** Runs Debian's cluster-glue. Its plugin {@code external/ipmi} calls a fake {@code ipmitool}. */
@Tag("clusters")
class GluePluginsTest {

    private static final Path PROGRAMS = Path.of("/usr/sbin");
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String PASSWORD = "it's $a secret";
    private static final String IPMITOOL = """
            #!/bin/sh
            echo "$*" >>"${0%/*}/asked"
            case $* in
            *nobody*) echo "Unable to establish LAN session with $passwd"; exit 1 ;;
            *'power status') echo 'Chassis Power is on' ;;
            esac
            """;

    private Path folder;
    private ExecutorFixture shop;

    @BeforeAll
    static void needsThePackage() {
        assumeTrue(Files.exists(PROGRAMS.resolve("stonith")), "apt-get install cluster-glue");
    }

    @BeforeEach
    void open(@TempDir Path temporary) throws IOException {
        folder = temporary;
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("ipmitool"), IPMITOOL),
                PosixFilePermissions.fromString("rwx------"));
        shop = ExecutorFixture.withFenceAgents(folder, PROGRAMS);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    private FenceOutcome run(FenceDevice device) {
        shop.executor.fencing().fence(1,
                new FenceOrder(List.of(device), FenceAction.REBOOT, "n2", LIMIT, Duration.ZERO));
        await().atMost(LIMIT).until(() -> shop.fenced.containsKey(1L));
        return Objects.requireNonNull(shop.fenced.get(1L));
    }

    private FenceDevice ipmi(Map<String, String> changed) {
        var parameters = new TreeMap<>(
                Map.of("hostname", "n2", "ipaddr", "192.0.2.2", "userid", "ha", "passwd", PASSWORD,
                        "ipmitool", folder.resolve("ipmitool").toString(), "pcmk_reboot_retries", "0"));
        parameters.putAll(changed);
        return new FenceDevice("ipmi", "external/ipmi", parameters);
    }

    @ParameterizedTest
    @CsvSource({"reboot, reset", "off, off"})
    void fencesTheNodeThatThePluginLists(String action, String power) throws IOException {
        assertThat(run(ipmi(Map.of("pcmk_reboot_action", action)))).isInstanceOf(FenceOutcome.Done.class);

        assertThat(Files.readAllLines(folder.resolve("asked")).getLast())
                .isEqualTo("-I lan -H 192.0.2.2 -U ha -P " + PASSWORD + " power " + power);
    }

    @ParameterizedTest
    @ValueSource(strings = {"dynamic-list", "status"})
    void neverResetsAnotherMachine(String check) {
        assertThat(run(ipmi(Map.of("hostname", "n1", "pcmk_host_check", check)))).asString()
                .contains("cannot fence n2");

        assertThat(folder.resolve("asked")).doesNotExist();
    }

    @Test
    void aFailureHasThePluginsReasonWithoutThePassword() {
        assertThat(run(ipmi(Map.of("userid", "nobody")))).isInstanceOfSatisfying(FenceOutcome.Failed.class,
                failed -> assertThat(failed.why()).contains("Unable to establish LAN session"))
                .asString().doesNotContain("secret");
    }

    @Test
    void runsACompiledPlugin() {
        assertThat(run(new FenceDevice("none", "null", new TreeMap<>(Map.of("hostlist", "n1 n2")))))
                .isInstanceOf(FenceOutcome.Done.class);
    }

    /** The command prints metadata for any name. */
    @Test
    void aMistypedPluginIsNotInstalled() {
        assertThat(run(new FenceDevice("ipmi", "external/impi", new TreeMap<>())))
                .isInstanceOf(FenceOutcome.NotInstalled.class)
                .asString().contains("did you mean 'stonith:external/ipmi'");
    }
}
