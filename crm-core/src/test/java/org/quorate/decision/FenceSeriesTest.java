package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;

class FenceSeriesTest {

    private static TimedPlayback refusing(String more) {
        return new TimedPlayback("""
                node n1 lost isolation=none
                node n2
                node n3
                primitive p1 stonith:fence_dummy
                primitive db ocf:heartbeat:Filesystem
                runs p1 n2
                owner db n1 3.1 world
                fails fence p1 n1
                """ + more);
    }

    private static List<Long> pauses(TimedPlayback cluster, int series, int attempts) {
        var pauses = new ArrayList<Long>();
        for (int i = 0; i < series; i++) {
            assertThat(cluster.settle()).hasSize(attempts).allMatch(done -> done.startsWith("fence n1"));
            pauses.add(cluster.sleep().toSeconds());
        }
        return pauses;
    }

    @Test
    void thePauseGrowsAndTheAttemptsOutlastTheKeptHistory() {
        var cluster = refusing("");

        assertThat(pauses(cluster, 7, 10)).containsExactly(10L, 20L, 40L, 80L, 180L, 180L, 180L);

        cluster.world().fail("fence", "p1", "n1", Map.of("times", "0"));
        assertThat(cluster.settle()).containsExactly("fence n1 p1", "start db n3");
    }

    @Test
    void noPauseIsLongerThanTheRecheckInterval() {
        assertThat(pauses(refusing("property cluster-recheck-interval=15s fencing-max-attempts=2"), 3, 2))
                .containsExactly(10L, 15L, 15L);
    }

    @Test
    void aSeriesLongerThanTheKeptHistoryEndsToo() {
        assertThat(pauses(refusing("property fencing-max-attempts=1000"), 2, 50)).containsOnly(180L);
    }

    @Test
    void everySeriesTriesEveryDevice() {
        var cluster = refusing("primitive p2 stonith:fence_dummy\nruns p2 n3\nfails fence p2 n1");

        for (int series = 0; series < 5; series++) {
            assertThat(cluster.settle()).contains("fence n1 p1", "fence n1 p2");
            cluster.sleep();
        }
    }

    @Test
    void theExplanationNamesTheNextAttempt() {
        var cluster = refusing("property fencing-max-attempts=1");
        cluster.settle();

        assertThat(cluster.blocked()).singleElement().asString()
                .endsWith("is tried again at 2030-06-01T12:00:10Z");
        assertThat(cluster.why("db")).contains("tried again at").doesNotContain("configure a fence device");
    }

    @Test
    void aCleanupBeginsAFirstSeries() {
        var cluster = refusing("property fencing-max-attempts=2");
        pauses(cluster, 2, 2);
        cluster.settle();

        cluster.cleanUp("db");

        assertThat(pauses(cluster, 1, 2)).containsExactly(10L);
    }

    @Test
    void aStartOfTheDeviceBeginsAFirstSeries() {
        var cluster = refusing("property fencing-max-attempts=2");
        pauses(cluster, 2, 2);
        cluster.settle();
        cluster.pass(Duration.ofSeconds(1));

        cluster.apply(new Command.RestartResource("restart", new ResourceId("p1"), cluster.now()));

        assertThat(cluster.settle()).containsExactly("stop p1 n2", "start p1 n2", "fence n1 p1",
                "fence n1 p1");
        assertThat(cluster.sleep()).hasSeconds(10);
    }
}
