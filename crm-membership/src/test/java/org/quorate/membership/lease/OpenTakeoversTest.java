package org.quorate.membership.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.membership.lease.Scene.X;
import static org.quorate.membership.lease.Scene.Y;
import static org.quorate.membership.lease.Scene.Z;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.MembershipEvent;
import org.quorate.membership.NodeName;
import org.quorate.membership.Standings;
import org.quorate.membership.TakeoverQuestion;
import org.quorate.membership.VoterList;

/** The questions of z about x, which is lost. */
class OpenTakeoversTest {

    private final Scene z = Scene.settled(Z).on(new HeartbeatEvent.StandingsApplied(Scene.lost(7, X)))
            .on(new HeartbeatEvent.LogApplied(7, 7));

    private void ask(long id) {
        z.on(new HeartbeatEvent.Asked(
                new TakeoverQuestion(id, 7, List.of(Scene.owner(X)), Duration.ofSeconds(1))));
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 0"})
    void theWordOfAVoterDoesNotCountForTheOneThatReplacesIt(long cameWithVersion, int cleared) {
        ask(1);
        z.hears(Y, new Message.TakeoverTell(1, 7, 0, List.of(0L)));

        var list = new VoterList(2, new TreeMap<>(Map.of(X, 0L, Y, cameWithVersion, Z, 0L)), new TreeSet<>(),
                Duration.ZERO);
        z.on(new HeartbeatEvent.StandingsApplied(
                new Standings(8, Scene.lost(8, X).nodes(), list, Scene.TIMINGS)));

        assertThat(z.passes(2000).told(MembershipEvent.TakeoverCleared.class)).hasSize(cleared);
    }

    @Test
    void aQuestionPastTheLimitIsDroppedWithANotice() {
        LongStream.rangeClosed(1, TakeoverPhase.MOST_OPEN).forEach(this::ask);
        assertThat(z.told(MembershipEvent.Notice.class)).isEmpty();

        ask(TakeoverPhase.MOST_OPEN + 1L);

        assertThat(z.told(MembershipEvent.Notice.class)).singleElement().asString().contains("was dropped");
    }

    @Test
    void theWordOfANodeThatIsNoVoterCompletesNoMajority() {
        var times = Readings.<NodeName>empty().with(Z, 1).with(new NodeName("stranger"), 1);

        assertThat(Majority.completeAt(Scene.members(0), times)).isEqualTo(Majority.NONE);
    }
}
