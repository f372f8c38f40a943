package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.state.Story;

class RefusedProbesTest {

    private static final String APP = "primitive app ocf:heartbeat:Dummy\n";
    private static final String DISK = "primitive disk ocf:heartbeat:Filesystem\n";
    private static final String ALL = "n1 n2 n3";
    private static final String ANY = "probe start stop";

    /** Three nodes with a fence device. The resource app is new, and its agent refuses these actions. */
    private static TimedPlayback refusing(int exit, String actions, String nodes, String more) {
        var text = new StringBuilder("""
                node n1
                node n2
                node n3
                primitive power stonith:fence_dummy
                runs power n3
                unknown app n1
                unknown app n2
                unknown app n3
                """);
        for (var node : nodes.split(" ", -1)) {
            for (var action : actions.split(" ", -1)) {
                text.append("fails " + action + " app " + node + " exit=" + exit + "\n");
            }
        }
        return new TimedPlayback(text + (more.contains("primitive app") ? "" : APP) + more);
    }

    private static void install(TimedPlayback cluster, String node) {
        for (var action : ANY.split(" ", -1)) {
            cluster.world().fail(action, "app", node, Map.of("times", "0"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void nothingStartsUntilACleanup(int exit) {
        var cluster = refusing(exit, ANY, ALL, "");

        assertThat(cluster.settle()).isEmpty();

        install(cluster, "n2");
        cluster.cleanUp("app");
        assertThat(cluster.settle()).containsExactly("start app n2");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 6})
    void otherRefusalsGetAStopAndNoFencing(int exit) {
        assertThat(refusing(exit, ANY, ALL, "").settle()).containsExactly("stop app n1", "stop app n2",
                "stop app n3");
    }

    @Test
    void theOperatorLearnsWhatToDo() {
        var cluster = refusing(5, ANY, ALL, "");
        cluster.settle();

        assertThat(cluster.blocked()).contains("it is not installed on n1, n2, n3 (as told); install its "
                + "agent and software, then crm resource cleanup app");
        assertThat(cluster.why("app")).contains("not installed on n2");
    }

    @Test
    void itStartsWhereItIsInstalled() {
        var cluster = refusing(5, ANY, "n1 n2", "");

        assertThat(cluster.settle()).containsExactly("start app n3");
        assertThat(cluster.blocked()).isEmpty();
    }

    @Test
    void aCloneStartsOnlyWhereItIsInstalled() {
        var cluster = refusing(5, ANY, "n1 n3", "");
        cluster.configure(Story.clone("apps", "app"));

        assertThat(cluster.settle()).containsExactly("start app n2");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void aChangedParameterIsTriedAtOnce(int exit) {
        var cluster = refusing(exit, "probe", ALL, "");
        assertThat(cluster.settle()).noneMatch(done -> done.startsWith("start"));

        cluster.setParameter("app", "config", "right");

        assertThat(cluster.settle()).containsExactly("start app n1");
    }

    @Test
    void aRefusalExpiresLikeAFailure() {
        var cluster = refusing(5, "probe", ALL, "primitive app ocf:heartbeat:Dummy meta failure-timeout=60s");
        cluster.settle();

        assertThat(cluster.sleep()).hasSeconds(60);
        assertThat(cluster.settle()).containsExactly("start app n1");
    }

    @Test
    void softwareOnASharedDiskStartsAndFailsOver() {
        var cluster = refusing(5, "probe", ALL, DISK + "group g disk app");
        assertThat(cluster.settle()).containsExactly("start disk n1", "start app n1");

        cluster.apply(Story.lost("n1", 1));

        assertThat(cluster.settle()).containsExactly("fence n1 power", "start disk n2", "start app n2");
    }

    @Test
    void aRunningGroupDoesNotMoveToLookForTheSoftware() {
        var cluster = refusing(5, ANY, ALL, DISK + "group g disk app\nruns disk n1");
        cluster.pass(Duration.ofHours(1));

        assertThat(cluster.settle()).isEmpty();
    }

    @Test
    void aStartWithoutItsSoftwareIsFollowedByOneElsewhere() {
        assertThat(refusing(5, "start stop", "n1 n2", "").settle()).endsWith("start app n3")
                .noneMatch(done -> done.startsWith("fence"));
    }

    @Test
    void aPossibleOwnerWithoutItsSoftwareIsNotPassedOver() {
        var cluster = refusing(5, ANY, "n1", "owner app n1 3.1 world");

        assertThat(cluster.settle()).contains("stop app n1").allMatch(done -> done.startsWith("stop"));
        assertThat(cluster.state().resource(Story.r("app")).owners())
                .anyMatch(owner -> owner.node().value().equals("n1"));
    }
}
