package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.executor.linux.HostMachine;

/**
 * Three nodes without fence devices. Their watchdogs are files that grow by a byte when fed. Killing does not
 * stop the resource.
 */
class WatchdogIT {

    private static final Duration TAKEOVER = Duration.ofSeconds(60);

    private ClusterUnderTest test;

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.setUp(List.of("n1", "n2", "n3"), List.of());
        for (var node : test.lab().nodes()) {
            Files.createFile(node.seenFromHere(device(node)));
            var folder = node.seenFromHere(test.cluster().folder(node));
            Files.writeString(folder.resolve("quorated.conf"), "watchdog = " + device(node) + " 1s\n",
                    StandardOpenOption.APPEND);
        }
        test.mend();
        var first = test.lab().nodes().getFirst();
        test.crm(first, "configure", "property",
                "failure-detection=" + ClusterUnderTest.DETECTION.toSeconds() + "s");
        test.crm(first, "configure", "primitive", "link", "ocf:heartbeat:symlink", "params",
                "link=/run/the-link", "target=/", "meta", "isolation=watchdog");
        test.awaitSettled();
    }

    @AfterEach
    void end() {
        test.close();
    }

    private static Path device(LabNode node) {
        return node.disk().resolve("watchdog");
    }

    private static String eaten(LabNode node) throws IOException {
        return Files.readString(node.seenFromHere(device(node)));
    }

    private static long lastFed(LabNode node) throws IOException {
        return Files.getLastModifiedTime(node.seenFromHere(device(node))).toMillis();
    }

    /** The fake watchdog resets nothing. The timestamps show that a real one would have reset the machine. */
    @Test
    void resourcesOfAHungNodeAreTakenOverAfterItsReset() throws IOException {
        var hangs = test.active("link");
        for (var node : test.lab().nodes()) {
            assertThat(eaten(node).endsWith("V")).as("%s is off", node.name()).isEqualTo(!node.equals(hangs));
        }

        hangs.pause();

        test.awaitView("another node has it", TAKEOVER,
                view -> view.places().containsKey("link")
                        && !hangs.name().equals(view.places().get("link")));
        var now = test.active("link");
        var started = Files.getLastModifiedTime(now.seenFromHere(Path.of("/run/the-link")),
                java.nio.file.LinkOption.NOFOLLOW_LINKS).toMillis();
        assertThat(Duration.ofMillis(started - lastFed(hangs))).isGreaterThan(Duration.ofMillis(2500));
        assertThat(eaten(hangs)).doesNotEndWith("V");
        hangs.kill9();
    }

    @Test
    void onlyOnVirtualMachinesDataNeedsTheStatementThatTheyAreNeverPaused() throws IOException {
        var node = test.node("n1");
        boolean isVirtual = HostMachine.THIS.isVirtual();
        assertThat(test.crm(node, "status").text()).doesNotContain("virtual machine");

        var added = test.cluster().crm(node, "configure", "primitive", "other", "ocf:heartbeat:symlink",
                "params", "link=/run/other", "target=/");
        test.crm(node, "resource", "meta", "link", "delete", "isolation");

        assertThat(added.succeeded()).as(added.text()).isEqualTo(!isVirtual);
        assertThat(test.crm(node, "status").text().contains("UNSAFE: link is guarded only"))
                .isEqualTo(isVirtual);
    }

    @Test
    void theWatchdogIsDisarmedInMaintenanceAndAfterACleanStop() throws IOException {
        var has = test.active("link");
        test.crm(has, "resource", "maintenance", "link", "on");
        test.await("it is off", TAKEOVER, () -> eaten(has).endsWith("V"));
        test.crm(has, "resource", "maintenance", "link", "off");
        test.await("it is on", TAKEOVER, () -> eaten(has).endsWith("."));

        test.crm(has, "resource", "stop", "link");
        test.awaitSettled();

        test.await("it is off again", TAKEOVER, () -> eaten(has).endsWith("V"));
    }
}
