package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** The waits of a real cluster end, and no sooner, although its wall clocks step and differ. */
class WallClockIT {

    @Test
    @Timeout(240)
    void aServiceThatKeepsFailingWaitsAndIsStartedWhateverTheClocksDo() throws IOException {
        try (var test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), WallClock::install)) {
            var home = test.node("n1");
            test.crm(home, "configure", "primitive", "d", "ocf:quorate:Dummy", "op", "monitor",
                    "interval=200ms", "meta", "target-role=Stopped");
            test.crm(home, "configure", "location", "home", "d", "inf:", "n1");
            test.crm(home, "resource", "start", "d");
            test.awaitView("d runs away from the DC", ClusterUnderTest.RECOVERY, view -> view.isSettled()
                    && view.places().containsKey("d") && !view.dc().equals("n1"));
            WallClock.set(home, 60);

            for (int failure = 1; failure <= 9; failure++) {
                crash(test, home);
            }
            test.await("it waits 8 s", ClusterUnderTest.RECOVERY, () -> waits(test, test.node("n2")));
            WallClock.set(test.node("n1"), 0);
            WallClock.set(test.node("n2"), -60);
            WallClock.set(test.node("n3"), -60);
            crash(test, home);

            // The step has not cut the row short, so this wait is of 16 s.
            test.await("it waits again", ClusterUnderTest.RECOVERY, () -> waits(test, test.node("n2")));
            WallClock.set(test.node("n2"), 120);
            WallClock.set(test.node("n3"), 120);
            assertThat(waits(test, test.node("n3"))).isTrue();

            test.crm(home, "resource", "meta", "d", "set", "failure-timeout", "1s");
            test.await("its failures have expired", ClusterUnderTest.RECOVERY,
                    () -> !test.resource("d").has("failed"));
            crash(test, home);
        }
    }

    /** Ends the service as soon as it runs. */
    private static void crash(ClusterUnderTest test, LabNode node) {
        test.await("d runs", ClusterUnderTest.RECOVERY, () -> test.view().isSettled()
                && node.exec("sh", "-c", "rm \"$(find /run -name 'quorate-Dummy-d.state')\"").succeeded());
    }

    private static boolean waits(ClusterUnderTest test, LabNode node) throws IOException {
        return test.crm(node, "resource", "why", "d").text().contains("the next start is at");
    }
}
