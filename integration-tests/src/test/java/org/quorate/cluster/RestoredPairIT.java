package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;

/** One node of a pair is restored from a time when it ran alone, and boots before its network. */
class RestoredPairIT {

    private static final Duration RECOVERY = ClusterUnderTest.RECOVERY;

    private ClusterUnderTest test;

    @BeforeEach
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2"), List.of(), PowerSwitch::install);
        test.crm(test.node("n1"), "-w", "configure", "primitive", "data", "ocf:quorate:Dummy");
        mend();
    }

    @AfterEach
    void end() {
        test.close();
    }

    @Test
    @Timeout(240)
    void aRestoredNodeStopsItsDataWhenItHearsItsPeerAndNeverStartsItAgain() throws IOException {
        var kept = test.node("n1");
        var restored = test.node("n2");
        copyDataWhileAlone(restored);
        stop(restored);
        awaitAloneWithData(kept);
        long starts = starts(kept);

        restoreData(restored);
        restored.cutLink();
        var daemon = test.startDaemon(restored);
        awaitAloneWithData(restored);
        outgrow(restored);
        assertThat(hasData(restored)).isTrue();
        restored.healLink();

        assertThat(daemon.waitFor(RECOVERY)).hasValue(1);
        assertThat(test.log(restored)).contains("is an old copy", "crm cluster replace");
        assertThat(hasData(restored)).isFalse();
        test.await("the peer names the way back", RECOVERY,
                () -> test.cluster().crm(kept, "status").text().contains("crm cluster replace n2"));

        long startsOfRestored = starts(restored);
        restored.cutLink();
        assertThat(test.startDaemon(restored).waitFor(RECOVERY)).hasValue(1);
        assertThat(starts(restored)).isEqualTo(startsOfRestored);
        restored.healLink();

        test.replace(restored);
        mend();
        assertThat(starts(kept)).isEqualTo(starts);
        assertThat(test.crm(kept, "status").text()).doesNotContain("crm cluster replace");
    }

    @Test
    @Timeout(240)
    void aPeerWithoutQuorumNamesTheStepsBeforeTheReplacement() throws IOException {
        var kept = test.node("n1");
        var restored = test.node("n2");
        copyDataWhileAlone(restored);
        restored.kill9();
        restored.revive();

        restoreData(restored);
        assertThat(test.startDaemon(restored).waitFor(RECOVERY)).hasValue(1);

        test.await("the peer names the first step", RECOVERY, () -> test.cluster().crm(kept, "status").text()
                .replaceAll("\\s+", " ").contains("first type 'systemctl stop quorated' on n2"));
    }

    @Test
    @Timeout(240)
    void withAFenceDeviceARestoredNodeStartsNothingWhileItsPeerIsOn() throws IOException {
        var kept = test.node("n1");
        var restored = test.node("n2");
        try (var _ = new PowerSwitch(test.lab())) {
            test.crm(kept, "-w", "configure", "primitive", "ipmi", "stonith:fence_lab", "params",
                    "pcmk_host_list=n1,n2");
            DeviceProofs.await(test, "ipmi");
            copyDataWhileAlone(restored);
            stop(restored);
            awaitAloneWithData(kept);
            long starts = starts(restored);

            restoreData(restored);
            restored.cutLink();
            var daemon = test.startDaemon(restored);
            test.awaitLog(restored, "n1 may serve");
            test.awaitLog(restored, "asked for the power target=n1 off=false");
            restored.healLink();

            assertThat(daemon.waitFor(RECOVERY)).hasValue(1);
            assertThat(starts(restored)).isEqualTo(starts);
        }
    }

    private void copyDataWhileAlone(LabNode node) throws IOException {
        stop(test.another(node));
        awaitAloneWithData(node);
        assertThat(node.exec("cp", "-a", data(node), data(node) + ".copy").succeeded()).isTrue();
        mend();
    }

    private void restoreData(LabNode node) throws IOException {
        assertThat(node.exec("sh", "-c", "rm -r $0 && mv $0.copy $0", data(node)).succeeded()).isTrue();
    }

    private String data(LabNode node) {
        return test.cluster().folder(node).resolve("data").toString();
    }

    private void stop(LabNode node) throws IOException {
        test.crm(node, "cluster", "stop");
        assertThat(test.cluster().daemon(node).waitFor(RECOVERY)).hasValue(0);
    }

    /** Makes the log longer than the peer remembers it. */
    private void outgrow(LabNode node) throws IOException {
        var work = test.cluster().folder(node).resolve("work").toString();
        node.exec("sh", "-c", "seq 120 | sed 's/^/node attribute n2 set count /' >$0", work);
        test.crm(node, "-f", work);
    }

    private static boolean hasData(LabNode node) throws IOException {
        return node.exec("find", "/run", "-name", "quorate-Dummy-data.state").text().contains("Dummy-data");
    }

    private void mend() {
        test.mend();
        test.await("both vote", RECOVERY, () -> !test.status().field("quorum").has("awaited")
                && !test.status().field("quorum").flag("settling", false));
    }

    private long starts(LabNode node) throws IOException {
        return test.log(node).lines().filter(line -> line.contains(" start_0 resource=data ")).count();
    }

    private void awaitAloneWithData(LabNode node) {
        test.await(node.name() + " is the only voter, and runs the data", RECOVERY,
                () -> test.cluster().status(node)
                        .filter(status -> status.field("quorum").has("awaited")).map(View::of)
                        .filter(view -> view.isQuorate() && view.isSettled()
                                && node.name().equals(view.places().get("data")))
                        .isPresent());
    }
}
