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

    /** The pause before each of the next attempts, in seconds. */
    private static List<Long> pauses(TimedPlayback cluster, int attempts) {
        var pauses = new ArrayList<Long>();
        for (int i = 0; i < attempts; i++) {
            pauses.add(cluster.sleep().toSeconds());
            assertThat(cluster.settle()).containsExactly("fence n1 p1");
        }
        return pauses;
    }

    @Test
    void aDeviceIsTriedWithinSecondsHoweverLongItHasRefused() {
        var cluster = refusing("");

        assertThat(cluster.settle()).hasSize(10);
        assertThat(pauses(cluster, 40)).containsOnly(1L);
        assertThat(pauses(cluster, 60)).containsOnly(5L);

        cluster.world().fail("fence", "p1", "n1", Map.of("times", "0"));
        cluster.sleep();
        assertThat(cluster.settle()).containsExactly("fence n1 p1", "start db n3");
    }

    @Test
    void firstRoundsThatAreLongerThanTheKeptHistoryEndToo() {
        var cluster = refusing("property fencing-max-attempts=1000");

        assertThat(cluster.settle()).hasSize(50);
        assertThat(pauses(cluster, 2)).containsOnly(5L);
    }

    @Test
    void everyDeviceKeepsGettingItsTurn() {
        var cluster = refusing("primitive p2 stonith:fence_dummy\nruns p2 n3\nfails fence p2 n1");

        for (int stretch = 0; stretch < 6; stretch++) {
            var attempts = new ArrayList<String>();
            for (int i = 0; i < 15; i++) {
                attempts.addAll(cluster.settle());
                cluster.sleep();
            }
            assertThat(attempts).contains("fence n1 p1", "fence n1 p2");
        }
    }

    @Test
    void theExplanationNamesTheNextAttempt() {
        var cluster = refusing("property fencing-max-attempts=1");
        cluster.settle();

        assertThat(cluster.blocked()).singleElement().asString()
                .endsWith("is tried again at 2030-06-01T12:00:01Z");
        assertThat(cluster.why("db")).contains("tried again at").doesNotContain("configure a fence device");
    }

    @Test
    void aCleanupBeginsTheFirstRoundsAgain() {
        var cluster = refusing("property fencing-max-attempts=2");
        cluster.settle();
        pauses(cluster, 2);

        cluster.cleanUp("db");

        assertThat(cluster.settle()).hasSize(2);
    }

    @Test
    void aStartOfTheDeviceBeginsAFirstSeries() {
        var cluster = refusing("property fencing-max-attempts=2");
        cluster.settle();
        pauses(cluster, 2);
        cluster.pass(Duration.ofMillis(100));

        cluster.apply(new Command.RestartResource("restart", new ResourceId("p1"), cluster.now()));

        assertThat(cluster.settle()).containsExactly("stop p1 n2", "start p1 n2", "fence n1 p1",
                "fence n1 p1");
        assertThat(cluster.sleep()).hasSeconds(1);
    }

    @Test
    void theDevicesTakeTurnsAfterAStartAlsoWhenTheHistoryIsFull() {
        var cluster = refusing("primitive p2 stonith:fence_dummy\nruns p2 n3\nfails fence p2 n1");
        cluster.settle();
        for (int attempt = 0; attempt < 40; attempt++) {
            cluster.sleep();
            cluster.settle();
        }
        cluster.pass(Duration.ofMillis(100));

        cluster.apply(new Command.RestartResource("restart", new ResourceId("p1"), cluster.now()));

        assertThat(cluster.settle()).contains("fence n1 p1", "fence n1 p2");
    }
}
