package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.quorate.state.Story;

class RecoveryPauseTest {

    private static final String WEB = "primitive web ocf:heartbeat:Dummy op monitor interval=10s\n";

    private static TimedPlayback started(String resources) {
        var cluster = new TimedPlayback("node n1\nnode n2\nnode n3\n" + resources);
        cluster.settle();
        return cluster;
    }

    /** Crashes web on n1 until its next recovery would wait. */
    private static TimedPlayback restless(TimedPlayback cluster) {
        for (int i = 0; i < 5; i++) {
            cluster.crash("web", "n1");
            assertThat(cluster.settle()).contains("start web n1");
        }
        cluster.crash("web", "n1");
        return cluster;
    }

    @Test
    void thePauseGrowsToAMinute() {
        var cluster = restless(started(WEB));
        var pauses = new ArrayList<Long>();

        for (int i = 0; i < 8; i++) {
            assertThat(cluster.settle()).containsExactly("stop web n1");
            pauses.add(cluster.sleep().toSeconds());
            assertThat(cluster.settle()).containsExactly("start web n1");
            cluster.crash("web", "n1");
        }

        assertThat(pauses).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
    }

    @Test
    void theOperatorLearnsWhenItEnds() {
        var cluster = restless(started(WEB));
        cluster.settle();

        assertThat(cluster.blocked()).containsExactly(
                "it has failed 6 times in a row on n1; the next start is at 2030-06-01T12:00:01Z");
        assertThat(cluster.why("web")).contains("6 times in a row", "crm resource cleanup web");
    }

    @Test
    void aCleanupEndsIt() {
        var cluster = restless(started(WEB));
        cluster.settle();

        cluster.cleanUp("web");

        assertThat(cluster.settle()).containsExactly("start web n1");
        restless(cluster);
    }

    @Test
    void aChangedDefinitionEndsIt() {
        var cluster = restless(started(WEB));
        cluster.settle();

        cluster.setParameter("web", "port", "81");

        assertThat(cluster.settle()).containsExactly("start web n1");
        restless(cluster);
    }

    @Test
    void aTimeOfHealthEndsIt() {
        var cluster = restless(started(WEB));
        cluster.settle();
        cluster.sleep();
        cluster.settle();

        cluster.pass(Duration.ofSeconds(30));

        assertThat(restless(cluster).settle()).containsExactly("stop web n1");
    }

    @Test
    void aMoveAtTheThresholdDoesNotWait() {
        var cluster = restless(started(WEB.replace(" op ", " meta migration-threshold=6 op ")));

        assertThat(cluster.settle()).containsExactly("stop web n1", "start web n2");
    }

    @Test
    void aMoveAfterTheLossOfItsNodeDoesNotWait() {
        var cluster = restless(started(WEB));
        cluster.settle();

        cluster.apply(Story.lost("n1", 1));

        assertThat(cluster.settle()).containsExactly("start web n2");
    }

    @Test
    void theMembersBeforeItStayWhereTheyAre() {
        var cluster = restless(started(WEB + """
                primitive ip ocf:heartbeat:Dummy meta resource-stickiness=0
                group g ip web
                location ip-there ip 10: n2
                location web-there web 100: n1
                """));

        assertThat(cluster.settle()).containsExactly("stop web n1");
        cluster.sleep();
        assertThat(cluster.settle()).containsExactly("start web n1");
    }

    @Test
    void theOtherInstancesOfACloneAreLeftAlone() {
        var cluster = new TimedPlayback("node n1\nnode n2\nnode n3\n" + WEB);
        cluster.configure(Story.clone("webs", "web"));
        cluster.settle();

        assertThat(restless(cluster).settle()).containsExactly("stop web n1");
        cluster.crash("web", "n2");
        assertThat(cluster.settle()).containsExactly("stop web n2", "start web n2");
    }

    @Test
    void aStartThatAlwaysFailsPausesToo() {
        var cluster = new TimedPlayback(
                "node n1\nproperty start-failure-is-fatal=false\nfails start web n1\n" + WEB);

        assertThat(cluster.settle()).filteredOn("start web n1"::equals).hasSize(6);
    }
}
