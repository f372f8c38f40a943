package org.quorate.notice;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.ownership.Freezes;
import org.quorate.state.ownership.Graces;
import org.quorate.state.ownership.Serving;

class NoticeRuleTest {

    private static final NodeName N1 = Story.n("n1");
    private static final NodeName N2 = Story.n("n2");
    private static final ResourceId DB = Story.r("db");
    private static final Instant LATER = Story.NOON.plus(Duration.ofDays(7));
    private static final Notice FREEZE = new Notice("f", Notice.Kind.FREEZE, Duration.ofSeconds(9), LATER,
            false,
            true);
    private static final Notice REBOOT = new Notice("r", Notice.Kind.REBOOT, Duration.ZERO, LATER, false,
            true);

    private Rehearsal cluster = settled(Story.ofMembers(3));

    private static Rehearsal settled(Story story) {
        var rehearsal = new Rehearsal(story.state(), Story.NOON, List.of());
        rehearsal.settle();
        return rehearsal;
    }

    private NoticeRule rule(NodeName node, Notice... notices) {
        return new NoticeRule(cluster.state(), node, List.of(notices), Story.NOON);
    }

    private void set(NodeName node, Map<String, String> values) {
        cluster.apply(new Command.SetAttributes("at " + cluster.state().position().index(), node,
                new TreeMap<>(values), Story.NOON));
    }

    /** Lets the node look until it has nothing more to change. Returns what it approves. */
    private List<Notice> follow(NodeName node, Notice... notices) {
        for (var _ : Drain.values()) {
            rule(node, notices).graceChange().ifPresent(cluster::apply);
            set(node, rule(node, notices).drainChange());
            cluster.settle();
        }
        assertThat(rule(node, notices).drainChange()).isEmpty();
        return rule(node, notices).ready();
    }

    private void confirmTerms() {
        cluster.apply(new Command.TermsTaken(N1, cluster.state().incarnation(N1),
                cluster.state().position().index(), List.of(), Story.NOON));
    }

    private Duration waitForDb() {
        return cluster.state().resource(DB).owners().getFirst().takeoverWait().limit().orElseThrow();
    }

    private boolean serves(NodeName node) {
        return Serving.isOn(cluster.state(), DB, node);
    }

    @Test
    void aFreezeIsApprovedOnceTheGuardianHasTheLongerGraceAndThatEndsWithIt() {
        confirmTerms();
        var usual = waitForDb();

        assertThat(follow(N1, FREEZE)).isEmpty();
        assertThat(waitForDb()).isGreaterThan(Duration.ofSeconds(40));
        assertThat(Graces.longest(cluster.state(), N2)).isEqualTo(Graces.DEFAULT);
        confirmTerms();
        assertThat(follow(N1, FREEZE)).containsExactly(FREEZE);

        follow(N1);
        assertThat(waitForDb()).isGreaterThan(Duration.ofSeconds(40));
        confirmTerms();
        assertThat(waitForDb()).isEqualTo(usual);
    }

    @Test
    void theIdleNodeOfAPairIsNotShotDuringItsFreeze() {
        cluster = settled(Story.ofPair());

        follow(N2, new Notice("f", Notice.Kind.FREEZE, Duration.ofSeconds(50), LATER, false, true));

        assertThat(PeerFencing.silenceNeeded(cluster.state(), N1, N2, Story.NOON))
                .isEqualTo(Duration.ofMillis(60_500));
    }

    @Test
    void aRebootIsApprovedOnlyWhenTheServiceRunsElsewhere() {
        set(N1, rule(N1, REBOOT).drainChange());
        set(N1, rule(N1, REBOOT).drainChange());
        assertThat(rule(N1, REBOOT).ready()).isEmpty();

        assertThat(follow(N1, REBOOT)).containsExactly(REBOOT);
        assertThat(serves(N2)).isTrue();

        assertThat(rule(N1).drainChange()).containsEntry("standby", "");
    }

    @Test
    void ofTwoNodesWithANoticeAtTheSameTimeNeitherDrains() {
        set(N1, rule(N1, REBOOT).drainChange());
        set(N2, rule(N2, REBOOT).drainChange());

        assertThat(follow(N1, REBOOT)).isEmpty();
        assertThat(follow(N2, REBOOT)).isEmpty();
        assertThat(serves(N1)).isTrue();
    }

    @Test
    void nothingIsHurriedWhileAnotherVoterIsAway() {
        cluster.apply(Story.lost("n3", 1));
        follow(N1, FREEZE, REBOOT);
        confirmTerms();

        assertThat(follow(N1, FREEZE, REBOOT)).isEmpty();
        assertThat(serves(N1)).isTrue();
    }

    @Test
    void aNodeInMaintenanceIsLeftAlone() {
        set(N1, Map.of("maintenance", "true"));

        assertThat(follow(N1, REBOOT)).isEmpty();
        assertThat(rule(N1).drainChange()).doesNotContainKey("standby");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLastNodeThatCanServeKeepsOrTakesBackTheService(boolean hasDrained) {
        if (hasDrained) {
            follow(N1, REBOOT);
        }
        set(N2, Map.of("standby", "on"));
        set(Story.n("n3"), Map.of("standby", "on"));

        assertThat(follow(N1, REBOOT)).isEmpty();
        assertThat(serves(N1)).isTrue();
    }

    @Test
    void theOperatorsOwnStandbyStays() {
        set(N1, Map.of("standby", "on"));

        assertThat(follow(N1, REBOOT)).containsExactly(REBOOT);
        assertThat(rule(N1).drainChange()).doesNotContainKey("standby");
    }

    @Test
    void aStandbyThatTheOperatorHasEndedIsNotBegunAgain() {
        follow(N1, REBOOT);
        set(N1, Map.of("standby", ""));

        assertThat(follow(N1, REBOOT)).isEmpty();
        assertThat(NoticeNotes.of(cluster.state())).singleElement().asString()
                .contains("its standby was ended");
    }

    private static Notice ofTwoMachines(Notice.Kind kind, Duration ahead) {
        return new Notice("r", kind, Duration.ZERO, Story.NOON.plus(ahead), false, false);
    }

    @Test
    void anEventThatCannotBeHurriedDrainsOnlyWhenItIsNear() {
        follow(N1, ofTwoMachines(Notice.Kind.REBOOT, Duration.ofMinutes(16)));
        assertThat(serves(N1)).isTrue();
        assertThat(NoticeNotes.of(cluster.state())).isEmpty();

        follow(N1, ofTwoMachines(Notice.Kind.REBOOT, Duration.ofMinutes(15)));
        assertThat(serves(N2)).isTrue();
        assertThat(Freezes.grace(cluster.state(), N1)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"REBOOT, 40", "REMOVAL, 0"})
    void aNodeThatCannotDrainIsReadyForARebootToBeAFreeze(Notice.Kind kind, int graceSeconds) {
        cluster.apply(Story.lost("n3", 1));

        follow(N1, ofTwoMachines(kind, Duration.ofMinutes(10)));

        assertThat(Freezes.grace(cluster.state(), N1)).hasSeconds(graceSeconds);
    }
}
