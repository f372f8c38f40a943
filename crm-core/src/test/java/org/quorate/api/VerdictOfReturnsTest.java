package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.api.FakeControl.N2;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.control.DecisionViews;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.decision.Scheduler;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.status.Assessment;
import org.quorate.status.Assessment.Level;
import org.quorate.status.Caveat;
import org.quorate.status.ClusterStatus;

/** What n1 says while a daemon restarts or a node returns. */
class VerdictOfReturnsTest {

    private final FakeControl control = new FakeControl();

    /** As a shell gets it. */
    private ClusterStatus status() {
        return JsonAt.root(Json.mapped(StatusMaking.of(control, Instant.EPOCH))).as(ClusterStatus.class);
    }

    @Test
    void aPairWithoutQuorumIsCriticalOnlyWhenItsRestartIsLate() {
        control.change(state -> state.with(N2, Objects.requireNonNull(state.nodes().get(N2))
                .withPresence(NodeStatus.Presence.RESTARTING, Instant.EPOCH, 1)));
        control.loseQuorum();

        assertThat(Assessment.of(StatusMaking.of(control, Instant.EPOCH.plusSeconds(59))))
                .extracting(Assessment::level, Assessment::reasons).containsExactly(Level.DEGRADED,
                        List.of("no quorum while a daemon starts", "node n2 restarts its daemon"));
        assertThat(Assessment.of(StatusMaking.of(control, Instant.EPOCH.plusSeconds(60))).level())
                .isEqualTo(Level.CRITICAL);
    }

    @Test
    void aRestartedDaemonThatHasNotReadItsLogYetIsNotCritical() {
        control.loseQuorum();
        assertThat(Assessment.of(status()).level()).isEqualTo(Assessment.Level.CRITICAL);

        control.hasJustRestarted = true;

        assertThat(Assessment.of(status()).level()).isEqualTo(Assessment.Level.DEGRADED);
        assertThat(status().awaitsDaemon()).isTrue();
    }

    @Test
    void theQuorumThatTheStatusShowsEndsTheNoteOfARestart() {
        control.hasJustRestarted = true;

        assertThat(Assessment.of(status()).level()).isEqualTo(Level.OK);
    }

    @Test
    void aClusterThatRunsNoActionBeforeItsLastNodeIsUpgradedIsCritical() {
        var story = Story.ofEarlier(1, 2);
        story.delete("db");
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        control.change(_ -> story.state());

        assertThat(Assessment.of(status())).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.CRITICAL, List.of(Caveat.AWAITS_UPGRADE.text()));
        assertThat(status().remarks().notes()).anyMatch(note -> note.contains("start this version on n2,"));
    }

    @Test
    void anAddressIsNotHealthyWhileANodeThatHasReturnedMayHaveItToo() {
        var story = Story.ofMembers(2);
        story.delete("db");
        story.configure(Story.primitive("vip", "exclusivity", "at-least-one")).started("n1", 1, "vip");
        story.apply(Story.joined("n2", 2, Story.TRAITS));
        story.adopt(Story.fresh(Story.probe("n2", 2, "vip")));
        control.change(_ -> story.state());

        assertThat(Assessment.of(status()).reasons()).containsExactly("vip is being probed");
    }

    @ParameterizedTest
    @CsvSource({"Started, db is stopping on n1", "Stopped, ''"})
    void aServiceThatShouldRunIsNotHealthyOnceItsStopHasBegun(String role, String problem) {
        var story = Story.ofMembers(2).ran(Story.probe("n2", 1, "db"), 7).ran(Story.probe("n1", 1, "db"), 7)
                .ran(Story.start("n1", 1, "db"), 0).ran(Story.monitor("n1", 1, "db"), 0)
                .crm("primitive db ocf:quorate:Dummy meta target-role=" + role);
        story.adopt(Story.fresh(Story.stop("n1", 1, "db")));

        assertThat(verdictOn(story).summary()).isEqualTo(problem);
    }

    @Test
    void aPromotedInstanceIsNotHealthyOnceItsDemotionHasBegun() {
        var story = Story.ofMembers(2);
        story.delete("db");
        story.crm("primitive disk ocf:quorate:Stateful", "clone disks disk meta promotable=true clone-max=1")
                .ran(Story.probe("n2", 1, "disk"), 7).ran(Story.probe("n1", 1, "disk"), 7)
                .ran(Story.start("n1", 1, "disk"), 0).ran(Story.promote("n1", 1, "disk"), 0);
        assertThat(verdictOn(story).reasons()).noneMatch(problem -> problem.contains("demoted"));

        story.adopt(Story.fresh(Story.demote("n1", 1, "disk")));

        assertThat(verdictOn(story).reasons()).contains("disk is being demoted on n1");
    }

    @Test
    void aPromotedInstanceIsNotHealthyUntilItsMonitorHasRun() {
        var story = Story.ofMembers(2);
        story.delete("db");
        story.crm("primitive disk ocf:quorate:Stateful op monitor interval=10s role=Promoted",
                "clone disks disk meta promotable=true clone-max=1")
                .ran(Story.probe("n2", 1, "disk"), 7).ran(Story.probe("n1", 1, "disk"), 7)
                .ran(Story.start("n1", 1, "disk"), 0).ran(Story.promote("n1", 1, "disk"), 0);
        story.set("n1", "master-disk", "10");
        control.now = Optional.of(Story.NOON);

        assertThat(verdictOn(story).reasons()).containsExactly("disk is degraded");
    }

    @Test
    void aMonitorThatReportsDegradedIsNoFailure() {
        var story = Story.ofMembers(2).ran(Story.probe("n2", 1, "db"), 7).ran(Story.probe("n1", 1, "db"), 7)
                .ran(Story.start("n1", 1, "db"), 0).ran(Story.monitor("n1", 1, "db"), 190);

        assertThat(verdictOn(story)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("db is degraded"));
    }

    private Assessment verdictOn(Story story) {
        control.change(_ -> story.state());
        control.decide(DecisionViews.of(story.state(), Scheduler.schedule(story.state(), Story.NOON)));
        return Assessment.of(status());
    }

    @Test
    void whatAProbeHasFoundIsNotHealthyUntilItsMonitorHasRun() {
        var story = Story.ofMembers(2).ran(Story.probe("n2", 1, "db"), 7).ran(Story.probe("n1", 1, "db"), 0);

        assertThat(verdictOn(story)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("db is degraded"));

        story.adopt(Story.fresh(Story.monitor("n1", 1, "db")));
        assertThat(verdictOn(story).level()).isEqualTo(Level.DEGRADED);
        story.ended(1, 0);
        control.change(_ -> story.state());
        assertThat(Assessment.of(status()).reasons()).as("with a decision from before").isEmpty();
        story.crm("primitive db ocf:quorate:Dummy op monitor interval=10s op monitor interval=20s");
        assertThat(verdictOn(story).reasons()).as("beside a monitor that runs").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0s, 29, OK", "0s, 31, DEGRADED", "60s, 89, OK", "60s, 91, DEGRADED"})
    void aStartVouchesOnlyAsLongAsAMonitorWouldNeedToNoticeAFailure(String delay, int seconds, Level level) {
        var story = Story.ofMembers(2)
                .crm("primitive db ocf:quorate:Dummy op monitor interval=10s timeout=20s start-delay="
                        + delay)
                .ran(Story.probe("n2", 1, "db"), 7).ran(Story.probe("n1", 1, "db"), 7)
                .ran(Story.start("n1", 1, "db"), 0);
        verdictOn(story);

        control.now = Optional.of(Story.NOON.plusSeconds(seconds));

        assertThat(Assessment.of(status()).level()).isEqualTo(level);
    }

    @Test
    void aResourceWhoseMonitorIsTurnedOffIsNotCalledHealthy() {
        var story = Story.ofMembers(2)
                .crm("primitive db ocf:quorate:Dummy op monitor interval=10s enabled=false")
                .ran(Story.probe("n2", 1, "db"), 7).ran(Story.probe("n1", 1, "db"), 0);

        assertThat(verdictOn(story).level()).isEqualTo(Level.DEGRADED);
    }

    @Test
    void dataInADangerThatNobodyHasChosenIsNotOk() {
        var story = Story.ofMembers(2).crm("primitive server ocf:heartbeat:redis",
                "clone cache server meta promotable=true");
        control.change(_ -> story.state());

        assertThat(Assessment.of(status()).reasons()).contains("cache is unsafe");
        assertThat(status().remarks().unsafe()).anyMatch(line -> line.contains("ocf:quorate:Redis"));
    }
}
