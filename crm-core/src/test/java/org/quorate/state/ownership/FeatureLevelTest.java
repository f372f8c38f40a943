package org.quorate.state.ownership;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.n;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.StateCodec;
import org.quorate.state.ClusterState;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.RuleChange;
import org.quorate.state.Story;
import org.quorate.state.Warrant;

class FeatureLevelTest {

    private static final Command RAISE = new Command.RaiseLevel(FeatureLevel.NEWEST, NOON);
    private static final NodeStatus.Traits LAST_RELEASE = Story.traitsAt(FeatureLevel.NEWEST - 1);

    private final Story story = Story.ofLastRelease(2);

    private void upgrade(Story cluster) {
        List.of("n1", "n2").forEach(node -> cluster.apply(joined(node, 2)));
    }

    private String snapshot() {
        return new String(StateCodec.encode(story.state()), UTF_8);
    }

    @Test
    void itRisesOnlyWhenTheLastNodeHasArrivedAlsoIfThatIsAway() {
        story.apply(joined("n1", 2));
        story.apply(Story.lost("n2", 1));
        assertThat(FeatureLevel.awaited(story.state())).containsExactly(n("n2"));
        assertThat(FeatureLevel.isDue(story.state())).isFalse();
        assertThat(story.apply(RAISE)).isInstanceOf(Outcome.Refused.class);

        story.apply(joined("n2", 2));

        assertThat(FeatureLevel.isDue(story.state())).isTrue();
        assertThat(story.apply(RAISE)).isInstanceOf(Outcome.Accepted.class);
        assertThat(FeatureLevel.isDue(story.state())).isFalse();
        assertThat(story.apply(RAISE)).isInstanceOf(Outcome.Duplicate.class);
    }

    /** It could not read the entry, and the survivor would stay without a peer until it is upgraded. */
    @Test
    void theSurvivorOfAPairWaitsForThePeerThatItHasFenced() {
        story.apply(new Command.FormPair(Story.PAIR, NOON));
        story.apply(new Command.WentAlone(n("n1"), Warrant.FENCED, "power", 1, 1, Story.PAIR, NOON));

        story.apply(joined("n1", 2));

        assertThat(FeatureLevel.awaited(story.state())).containsExactly(n("n2"));
    }

    @Test
    void aStateThatKnowsNoNodeYetRaisesNothing() {
        assertThat(FeatureLevel.isDue(ClusterState.EMPTY)).isFalse();
    }

    @Test
    void theLastReleaseMayJoinAndReadTheStateUntilItHasRisen() {
        upgrade(story);
        assertThat(snapshot()).startsWith("{\"format\":5,").contains("\"gracesSince\":1");
        assertThat(story.apply(joined("n1", 3, LAST_RELEASE))).isInstanceOf(Outcome.Accepted.class);

        story.apply(joined("n1", 4));
        story.apply(RAISE);

        assertThat(snapshot()).startsWith("{\"format\":7,");
        assertThat(story.apply(joined("n1", 5, LAST_RELEASE))).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aClusterWithoutGracesGetsThemWithIt() {
        var old = Story.ofEarlier(1, 2);
        upgrade(old);
        assertThat(FeatureLevel.allowsActions(old.state())).isFalse();

        old.apply(RAISE);

        assertThat(FeatureLevel.allowsActions(old.state())).isTrue();
        assertThat(RuleChange.values()).allMatch(change -> change.isInForce(old.state()));
    }

    @Test
    void aChangeOfAMonitorThatIsSentAgainAfterItHasRisenCountsOnce() {
        upgrade(story);
        story.started("n1", 2, "db").ran(Story.monitor("n1", 2, "db"), 0);
        var failure = new Command.MonitorChanged(n("n1"), Story.i(2), Story.r("db"), "monitor_10000", 5,
                Story.record(story.action(1).id(), 7), NOON);
        assertThat(story.apply(failure)).isInstanceOf(Outcome.Accepted.class);

        story.apply(RAISE);

        assertThat(story.apply(failure)).isInstanceOf(Outcome.Duplicate.class);
    }

    @Test
    void aLevelOfALaterVersionIsNotRead() {
        var later = CommandCodec.encode(new Command.RaiseLevel(FeatureLevel.NEWEST + 1, NOON));

        assertThatThrownBy(() -> CommandCodec.decode(later)).hasMessageContaining("upgrade this node");
    }

    @ParameterizedTest
    @CsvSource({"2, clone dbs db", "5, clone dbs db meta promotable=true globally-unique=true",
            "14, primitive ipmi stonith:external/ipmi", "17, property time-zone=UTC"})
    void aJoinThatAnEarlierReleaseRefusedStaysRefused(int needed, String statement) {
        var old = Story.ofEarlier(needed, 2).crm(statement);

        assertThat(old.apply(joined("n1", 2, Story.traitsAt(needed - 1))))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(old.apply(joined("n1", 2, Story.traitsAt(needed)))).isInstanceOf(Outcome.Accepted.class);
    }
}
