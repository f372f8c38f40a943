package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.api.FakeControl.N1;
import static org.quorate.api.FakeControl.N2;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.display.Paint;
import org.quorate.display.StatusView;
import org.quorate.display.Viewport;
import org.quorate.membership.HostPort;
import org.quorate.membership.Incarnation;
import org.quorate.membership.Link;
import org.quorate.membership.Link.Passage;
import org.quorate.membership.MembershipView;
import org.quorate.membership.NodeName;
import org.quorate.membership.Reach;
import org.quorate.model.Role;
import org.quorate.state.Activity;
import org.quorate.state.ClusterState;
import org.quorate.state.NodeStatus;
import org.quorate.status.Assessment;
import org.quorate.status.Assessment.Level;
import org.quorate.status.ClusterStatus;
import org.quorate.status.LapseAlarm;
import org.quorate.status.LapseTally;
import org.quorate.status.Look;
import org.quorate.status.Touch;

/** What n1 says when its heartbeats and connections know more than its log. */
class LapsesTest {

    private static final NodeName N3 = new NodeName("n3");

    private final FakeControl control = new FakeControl();
    private final SortedMap<NodeName, Duration> heard = new TreeMap<>(Map.of(N2, Duration.ZERO));
    private final SortedMap<NodeName, List<NodeName>> hears = new TreeMap<>();
    private final Map<NodeName, Long> applied = new TreeMap<>(Map.of(N1, 7L, N2, 7L));
    private final Map<NodeName, Incarnation> incarnations = new TreeMap<>();
    private final List<Link> links = new ArrayList<>();
    private final List<String> alerts = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private boolean hasDc = true;
    private LapseTally tally = LapseTally.startedAt(Instant.EPOCH);
    private LapseAlarm alarm = LapseAlarm.NONE;

    @BeforeEach
    void theDaemonHasRunForAWhile() {
        after(5);
    }

    private Look look() {
        return new Look(N1, control.state(), control.view().quorum().isQuorate(), hasDc,
                new MembershipView(heard, hears, Duration.ZERO, true, control.logWaited),
                new Reach(links, applied, incarnations), now);
    }

    /** As a shell gets it. */
    private ClusterStatus status() {
        control.inTouch = new Touch(tally.lapses(look()), links);
        return JsonAt.root(Json.mapped(StatusMaking.of(control, now))).as(ClusterStatus.class);
    }

    private Assessment after(int looks) {
        for (int look = 0; look < looks; look++) {
            tally = tally.after(look());
            alarm.event(status()).ifPresent(event -> alerts.add(event.get("rc") + " " + event.get("desc")));
            alarm = alarm.after(status());
        }
        return Assessment.of(status());
    }

    private void blackout(int looks) {
        var usual = look();
        var cutOff = new Look(N1, usual.state(), false, false, usual.heard(), usual.reach(), usual.at());
        for (int look = 0; look < looks; look++) {
            tally = tally.after(cutOff);
        }
    }

    private void link(Passage heartbeats, Passage log) {
        var network = "10.0." + links.size();
        links.add(new Link(N2, links.size(), new HostPort(network + ".1", 7481),
                new HostPort(network + ".2", 7481), heartbeats, log));
    }

    private String page() {
        return new StatusView(new Viewport(200, new Paint(false), false)).render(status())
                .replaceAll("\\s+", " ");
    }

    @Test
    void anElectionRaisesNoAlarmButALastingLackOfADcIsCritical() {
        hasDc = false;
        assertThat(after(3).level()).isEqualTo(Level.OK);

        assertThat(after(1)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.CRITICAL, List.of("node n1 knows no DC"));
        assertThat(status().transition().isSettled()).isFalse();
        assertThat(Assessment.of(status()).faults()).singleElement().asString().contains("TCP port");

        hasDc = true;
        assertThat(after(6)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("the log works again, and may still lack results"));
        assertThat(after(1).level()).isEqualTo(Level.OK);
        after(5);
        assertThat(alerts).containsExactly("2 node n1 knows no DC; see crm status", "0 healthy again");
    }

    @Test
    void aNewDaemonIsNotHealthyUntilItHasHeardEveryMember() {
        heard.clear();
        tally = LapseTally.startedAt(now);

        assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        heard.put(N2, Duration.ZERO);
        assertThat(after(0).level()).isEqualTo(Level.OK);
        assertThat(alerts).isEmpty();
    }

    @Test
    void aNewDaemonIsNotHealthyUntilEveryMemberHasAppliedItsJoin() {
        control.change(state -> state.with(N1, Objects.requireNonNull(state.nodes().get(N1))
                .withPresence(NodeStatus.Presence.MEMBER, now, 8)));
        applied.put(N1, 8L);
        tally = LapseTally.startedAt(now);

        assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        applied.put(N2, 8L);
        assertThat(after(0).level()).isEqualTo(Level.OK);
    }

    @Test
    void aQuorumThatReturnsWithoutADcIsNotHealthy() {
        hasDc = false;
        blackout(8);

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(after(3).level()).isEqualTo(Level.DEGRADED);
        hasDc = true;
        assertThat(after(2).level()).isEqualTo(Level.OK);
        assertThat(alerts).isEmpty();
    }

    @Test
    void aLeaderThatLagsAfterABlackoutIsNotHealthyWhileItsLagIsStillShort() {
        blackout(6);
        applied.put(N1, 8L);

        for (int look = 0; look < 3; look++) {
            assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        }
        assertThat(after(2).level()).isEqualTo(Level.DEGRADED);
        assertThat(after(1).reasons()).containsExactly("node n2 lags behind the log");
    }

    /** A peer that has stopped its services meanwhile says so only once it has heard a majority. */
    @Test
    void aLongTroubleIsOverOnlyAfterAWholeLookInTouch() {
        blackout(4);

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(after(1).level()).isEqualTo(Level.OK);
        assertThat(alerts).isEmpty();
    }

    @Test
    void aShortTroubleIsOverAtOnce() {
        blackout(3);

        assertThat(after(0).level()).isEqualTo(Level.OK);
    }

    @Test
    void aShortTroubleIsALongOneIfTheDaemonThenStandsStill() {
        blackout(3);
        now = now.plusSeconds(3);

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(after(2).level()).isEqualTo(Level.OK);
    }

    @Test
    void aLagCountsTheTroubleBeforeItAlsoIfThatHasEndedSinceTheLastLook() {
        blackout(6);
        hasDc = false;
        applied.put(N1, 8L);
        after(3);

        hasDc = true;

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
    }

    @Test
    void aLagBetweenTwoShortSilencesDoesNotEndTheirRow() {
        applied.put(N1, 8L);
        blackout(2);
        after(2);
        blackout(1);

        heard.put(N2, Duration.ofSeconds(1));

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(alerts).isEmpty();
    }

    @Test
    void aLogThatStandsSoonAfterAShortBlackoutCountsTheBlackoutToo() {
        blackout(2);
        after(2);
        control.logWaited = Duration.ofSeconds(2);

        assertThat(after(1).level()).isEqualTo(Level.OK);
        assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(alerts).isEmpty();
    }

    @Test
    void anElectionLongAfterABlackoutRaisesNoAlarm() {
        blackout(6);
        after(4);
        hasDc = false;

        assertThat(after(3).level()).isEqualTo(Level.OK);
    }

    @Test
    void aMemberThatAsksUnderANewIncarnationIsNotHealthyBeforeTheLogHasItsJoin() {
        var known = Objects.requireNonNull(control.state().nodes().get(N2)).incarnation();
        incarnations.put(N2, known);
        assertThat(after(1).level()).isEqualTo(Level.OK);

        incarnations.put(N2, new Incarnation(known.value() + 1));

        assertThat(after(0)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("node n2 is joining again"));
    }

    @Test
    void aMemberWhoseNewDaemonCannotJoinIsNotHealthyAlsoWhileOnlyOthersHearIt() {
        incarnations.put(N2, Incarnation.NONE);
        assertThat(after(1).reasons()).containsExactly("node n2 is joining again");

        heard.putAll(Map.of(N2, Duration.ofSeconds(9), N3, Duration.ZERO));
        hears.put(N3, List.of(N1, N2));

        assertThat(after(1).reasons()).containsExactly("node n2 is joining again");
        assertThat(alerts).isEmpty();
    }

    @Test
    void leadersThatComeAndGoDoNotHideALogThatStands() {
        hasDc = false;
        after(2);
        hasDc = true;
        control.logWaited = Duration.ofSeconds(2);

        assertThat(after(2)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.CRITICAL, List.of("the log stands still on n1"));
    }

    @Test
    void aLossOfQuorumIsNotToldAsTheEndOfALapse() {
        hasDc = false;
        after(4);
        control.loseQuorum();

        after(4);

        assertThat(alerts).singleElement().asString().startsWith("2 ");
    }

    @Test
    void anUnheardMemberIsNotShownOnlineAndIsCriticalIfItServes() {
        heard.put(N2, Duration.ofSeconds(9));
        link(Passage.FAILS, Passage.UNKNOWN);
        assertThat(after(4)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("node n2 is not heard"));

        control.runs("web", N2, new Activity.Active(Role.STARTED));

        assertThat(after(0).level()).isEqualTo(Level.CRITICAL);
        assertThat(page()).contains("1 of 2 nodes", "n2 not heard", "(last known)").doesNotContain("Healthy");
        assertThat(status().touch().mayAskOthers()).isFalse();
    }

    @Test
    void anOwnerThatAnotherVoterHearsHasOnlyLostALink() {
        control.runs("web", N2, new Activity.Active(Role.STARTED));
        heard.putAll(Map.of(N2, Duration.ofSeconds(9), N3, Duration.ZERO));
        hears.put(N3, List.of(N1, N2));
        link(Passage.FAILS, Passage.UNKNOWN);

        assertThat(after(4)).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Level.DEGRADED, List.of("link 0 from n1 to n2 (10.0.0.2:7481) has failed"));
    }

    @Test
    void aDaemonThatHasStoodStillCannotKnowSinceWhenThereIsNoDc() {
        now = now.plusSeconds(5);
        assertThat(after(0).level()).isEqualTo(Level.OK);

        hasDc = false;

        assertThat(after(0).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        assertThat(after(1).reasons()).containsExactly("node n1 is not in touch with the cluster yet");
        hasDc = true;
        assertThat(after(2).level()).isEqualTo(Level.OK);
        assertThat(alerts).isEmpty();
    }

    @Test
    void aPlannedRestartIsNoLapse() {
        control.change(state -> state.with(N2, Objects.requireNonNull(state.nodes().get(N2))
                .withPresence(NodeStatus.Presence.RESTARTING, Instant.EPOCH, 1)));
        heard.clear();
        link(Passage.FAILS, Passage.UNKNOWN);

        after(20);

        assertThat(status().touch().lapses()).isEmpty();
    }

    @Test
    void eachFailedLinkIsNamedAndAllAreOneAlert() {
        link(Passage.FAILS, Passage.FAILS);
        link(Passage.PASSES, Passage.FAILS);
        link(Passage.PASSES, Passage.UNKNOWN);

        assertThat(after(9).reasons()).containsExactly("link 0 from n1 to n2 (10.0.0.2:7481) has failed",
                "link 1 from n1 to n2 (10.0.1.2) carries heartbeats but not the log");
        assertThat(alerts).singleElement().asString().startsWith("1 link ");
        assertThat(status().touch().mayAskOthers()).isTrue();
        assertThat(status().touch().links()).isEqualTo(links);
    }

    @Test
    void theLogsPortIsNotBlamedWhileHeartbeatsAreOverdueToo() {
        heard.put(N2, Duration.ofMillis(400));
        link(Passage.PASSES, Passage.FAILS);

        assertThat(after(1).reasons()).containsExactly("link 0 from n1 to n2 (10.0.0.2:7481) has failed");
    }

    @Test
    void aNodeLagsOnlyIfItStaysBehindWhatWasAppliedALookAgo() {
        for (long index = 8; index < 20; index++) {
            applied.putAll(Map.of(N1, index, N2, index - 1));
            assertThat(after(1).level()).isEqualTo(Level.OK);
        }

        assertThat(after(5).reasons()).containsExactly("node n2 lags behind the log");
    }

    @Test
    void aNodeWithoutAStateSaysSoAndNamesItsLoopbackAddress() {
        control.change(_ -> ClusterState.EMPTY);
        control.loseQuorum();
        links.add(new Link(N2, 0, new HostPort("127.0.1.1", 7481), new HostPort("10.0.0.2", 7481),
                Passage.FAILS, Passage.UNKNOWN));

        after(1);

        assertThat(page()).contains("not joined yet", "loopback address 127.0.1.1", "/etc/hosts")
                .doesNotContain("0 of 0", "last known");
    }

    @Test
    void aLinkThatCarriesNothingIsShownAtOnceButAlertedOnlyAfterTheRestarts() {
        control.change(state -> state.with(N1, Objects.requireNonNull(state.nodes().get(N1))
                .withPresence(NodeStatus.Presence.MEMBER, now, 1)));
        link(Passage.PASSES, Passage.PASSES);
        link(Passage.FAILS, Passage.UNKNOWN);

        assertThat(after(4).level()).isEqualTo(Level.DEGRADED);
        assertThat(alerts).isEmpty();

        now = now.plusSeconds(5);
        after(1);
        assertThat(alerts).singleElement().asString().startsWith("1 link 1 from n1 to n2");
    }
}
