package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.membership.Leadership;
import org.quorate.membership.Lineage;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standing;
import org.quorate.membership.Standings;
import org.quorate.membership.Timings;
import org.quorate.membership.VoterList;
import org.quorate.membership.lease.HeartbeatEvent.Arrival;

/** Node x runs something, and y and z do not. The test is about y, which follows x. */
class DozeTest {

    private static final long MS = 1_000_000;
    private static final List<NodeName> ALL = List.of(X, Y, Z);

    private final Scene scene = Scene.settled(Y);
    private long lastRenewedMs = scene.nowMs;
    private List<NodeName> heardByX = ALL;
    private long appliedByX = 6;

    private static Standings withIdle(List<NodeName> idle, Timings timings, NodeName... awaited) {
        var members = Scene.members(6);
        return new Standings(6, members.nodes(), members.list(), timings, new TreeSet<>(List.of(awaited)),
                Lineage.NONE, idle);
    }

    @BeforeEach
    void dozeForAWhile() {
        scene.on(new HeartbeatEvent.StandingsApplied(withIdle(List.of(Y, Z), Scene.TIMINGS)))
                .on(new HeartbeatEvent.LogGrew(new LogEnd(1, 6)))
                .on(new HeartbeatEvent.LeadershipKnown(new Leadership.Follows(X, 1)));
        for (int round = 0; round < 5; round++) {
            wakeAfter(100, X, Z);
        }
        assertThat(until()).isNotEqualTo(Doze.NONE);
        scene.forget();
    }

    /** The answer of z is a period late. The Renew of x arrived 3 ms before this node was to wake. */
    private void wakeAfter(long ms, NodeName... senders) {
        var unread = new ArrayList<Arrival>();
        long slept = scene.nanos();
        if (List.of(senders).contains(Z)) {
            unread.add(new Arrival(Z, scene.twoWay(6), slept));
            unread.add(new Arrival(Z, answer(lastRenewedMs - 100, ALL), slept));
        }
        if (List.of(senders).contains(X)) {
            unread.add(new Arrival(X, answer(lastRenewedMs, heardByX), slept + MS));
            unread.add(new Arrival(X, scene.twoWay(appliedByX), slept + 97 * MS));
        }
        scene.nowMs += ms;
        scene.on(new HeartbeatEvent.ReceivedTogether(unread));
        lastRenewedMs = scene.nowMs;
    }

    private static Message.Answer answer(long sentAtMs, List<NodeName> hears) {
        return new Message.Answer(Scene.ONE, sentAtMs * MS, Standing.MEMBER, 6, 0, hears);
    }

    private long until() {
        return Doze.until(Y, scene.state, scene.wakeAt, scene.nanos());
    }

    @Test
    void endsJustAfterTheListenersNextRenewIsDue() {
        assertThat(until()).isEqualTo(scene.nanos() + (-3 + 100) * MS + MS / 2);
    }

    @Test
    void theLeaseAndTheContactOutlastAsLongAStallAsAListeners() {
        long regainedAt = scene.state.contact().regainedAt();

        wakeAfter(100 + 199, X, Z);

        assertThat(scene.told(MembershipEvent.LeaseEnded.class)).isEmpty();
        assertThat(scene.holdsLease()).isTrue();
        assertThat(scene.state.contact().regainedAt()).isEqualTo(regainedAt);
        assertThat(until()).isEqualTo(Doze.NONE);
    }

    @Test
    void aSilenceCountsFromTheArrivalAndATakeoverFromTheAnswer() {
        assertThat(scene.state.book().silentFor(Scene.owner(Z), scene.nanos())).isEqualTo(100 * MS);
        assertThat(scene.state.book().memberAge(Scene.owner(Z), scene.nanos())).isZero();
    }

    @Test
    void anOlderArrivalOnAnotherLinkLengthensNoSilence() {
        scene.on(new HeartbeatEvent.ReceivedTogether(
                List.of(new Arrival(X, scene.twoWay(6), scene.nanos() - 90 * MS))));

        assertThat(scene.state.book().silentFor(Scene.owner(X), scene.nanos())).isEqualTo(3 * MS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "z"})
    void listensWhenAVoterMissesARound(String theOther) {
        wakeAfter(100, new NodeName(theOther));

        assertThat(until()).isEqualTo(Doze.NONE);
    }

    @Test
    void listensWhenAVoterDoesNotHearAnother() {
        heardByX = List.of(X, Y);
        wakeAfter(100, X, Z);

        assertThat(until()).isEqualTo(Doze.NONE);
    }

    @Test
    void listensWhenAVoterHasAnotherState() {
        appliedByX = 7;
        wakeAfter(100, X, Z);

        assertThat(until()).isEqualTo(Doze.NONE);
    }

    static List<HeartbeatEvent> reasonsToListen() {
        return List.of(new HeartbeatEvent.LogGrew(new LogEnd(1, 7)),
                new HeartbeatEvent.LeadershipKnown(new Leadership.NoLeader()),
                new HeartbeatEvent.IncarnationTaken(Scene.TWO),
                new HeartbeatEvent.StandingsApplied(withIdle(List.of(Z), Scene.TIMINGS)),
                new HeartbeatEvent.StandingsApplied(
                        withIdle(List.of(Y, Z), Scene.TIMINGS, new NodeName("w"))),
                new HeartbeatEvent.StandingsApplied(
                        withIdle(List.of(Y, Z), Timings.from(Duration.ofSeconds(2)))));
    }

    @ParameterizedTest
    @MethodSource("reasonsToListen")
    void listensAfter(HeartbeatEvent event) {
        scene.on(event);

        assertThat(until()).isEqualTo(Doze.NONE);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 2", "4, 2", "5, 3", "7, 4"})
    void eachDozerHasAMajorityWithTheListeners(int voters, int dozers) {
        var all = IntStream.range(0, voters).mapToObj(number -> new NodeName("n" + number)).toList();

        var standings = new Standings(1, new TreeMap<>(), VoterList.settled(1, new TreeSet<>(all)),
                Scene.TIMINGS, new TreeSet<>(), Lineage.NONE, all.reversed());

        assertThat(standings.dozers()).isEqualTo(all.subList(0, dozers));
    }
}
