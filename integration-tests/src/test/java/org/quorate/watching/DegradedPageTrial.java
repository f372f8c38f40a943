package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.cluster.ClusterUnderTest;

/** {@code ./verify --watch}: what Chromium shows of a service that runs, but needs attention. */
class DegradedPageTrial {

    private static final String SERVICE = "[data-service=weak]";

    @Test
    void aDegradedServiceIsNotCalledFailed(@TempDir Path profile) throws IOException {
        try (var cluster = WatchedCluster.start();
                var browser = new Browser(profile);
                var _ = WatchedCluster.logIn(cluster.test(), browser, cluster.test().node("n1"),
                        cluster.grant("alice", "operate"))) {
            cluster.crm("-w configure primitive weak ocf:pacemaker:Dummy state=/run/weak "
                    + "op monitor interval=1s OCF_CHECK_LEVEL=40");

            // At that level the monitor exits with the number in its state file.
            assertThat(cluster.test().active("weak").exec("sh", "-c", "echo 190 >/run/weak").exit()).isZero();

            awaitText(browser, "#verdict", "is degraded");
            awaitText(browser, SERVICE, "degraded");
            assertThat(browser.text(SERVICE)).doesNotContain("failed");
            browser.press("service weak");
            awaitText(browser, "#dialog", "degraded");
            assertThat(browser.text("#dialog")).doesNotContain("has failed");
            assertThat(browser.errors()).isEmpty();
        }
    }

    private static void awaitText(Browser browser, String selector, String text) {
        await().atMost(ClusterUnderTest.RECOVERY)
                .untilAsserted(() -> assertThat(browser.text(selector)).contains(text));
    }
}
