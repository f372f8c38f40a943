package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.witness.FileWatchdogs;
import org.quorate.witness.LabWitness;

/** The page of a pair whose witness is a disk. Pictures go to target/watching. */
class WitnessPageTrial {

    @Test
    @Timeout(300)
    void showsWhichNodeHasLostTheWitness(@TempDir Path profile) throws IOException {
        try (var test = ClusterUnderTest.setUp(List.of("n1", "n2"), List.of());
                var _ = new FileWatchdogs(test, _ -> {})) {
            for (var node : test.lab().nodes()) {
                test.cluster().addSetting(node, FileWatchdogs.SETTING);
                test.cluster().addSetting(node, "api = 0.0.0.0:" + WatchedCluster.API);
            }
            test.prepareWith(FileWatchdogs::boot);
            test.begin();
            var first = test.node("n1");
            var token = test.crm(first, "access", "grant", "alice", "read").text().lines()
                    .filter(line -> line.startsWith("qt_")).findFirst().orElseThrow();
            try (var witness = LabWitness.open(test, "disk");
                    var browser = new Browser(profile);
                    var _ = WatchedCluster.logIn(test, browser, first, token)) {
                browser.look(1200, 900, "light");
                browser.evaluate("location.hash = 'nodes'");
                witness.recover();
                assertThat(witness.add().text()).contains("n2: has submitted");
                await(test, browser, "n2 guarded");

                witness.hideFrom(test.node("n2"));

                await(test, browser, "n2 degraded");
                await(test, browser, "n1 guarded");
                browser.photograph("witness");
                assertThat(browser.errors()).isEmpty();
            }
        }
    }

    private static void await(ClusterUnderTest test, Browser browser, String text) {
        test.await("the page shows " + text, ClusterUnderTest.RECOVERY,
                () -> browser.text("#view").replaceAll("\\s+", " ").contains(text));
    }
}
