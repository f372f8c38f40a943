package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.StateCodec;
import org.quorate.membership.NodeStanding;
import org.quorate.state.Boot;
import org.quorate.state.Evidence;
import org.quorate.state.NodeStatus;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Story;

/** n2 owns {@code web}, and joins again with another boot id. */
class FormerOwnersTest {

    private static final int NOT_RUNNING = 7;

    private final Story story = new Story();

    private static Traits booted(String machine, String boot) {
        return new Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN, FeatureLevel.NEWEST,
                new Boot(machine, boot));
    }

    private void own(String meta) {
        Stream.of("n1", "n2", "n3").forEach(node -> story.apply(joined(node, 1, booted(node, node))));
        story.crm("primitive web ocf:quorate:Dummy meta " + meta).started("n2", 1, "web");
    }

    private List<PossibleOwner> awaitedBy(String node, long incarnation) {
        return FormerOwners.before(story.state(), start(node, incarnation, "web")).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"n2", "a clone that got its own machine id"})
    void everyClaimWaitsForTermsThatEndThoughTheProbeFindsNothing(String machine) {
        own("grace=30s");

        story.apply(joined("n2", 2, booted(machine, "again")));
        story.ran(probe("n2", 2, "web"), NOT_RUNNING);

        assertThat(story.resource("web").owners()).isEmpty();
        assertThat(awaitedBy("n2", 2)).isEqualTo(awaitedBy("n1", 1)).singleElement().satisfies(owner -> {
            assertThat(owner.is(n("n2"), i(1)) && owner.isLost()).isTrue();
            assertThat(owner.takeoverWait().limit().orElseThrow()).isGreaterThan(Duration.ofSeconds(30));
        });
        assertThat(StateCodec.decode(StateCodec.encode(story.state())).state()).isEqualTo(story.state());
    }

    @Test
    void aSuccessfulClaimEndsTheWait() {
        own("grace=30s");
        story.apply(joined("n2", 2, booted("n2", "again")));

        story.started("n1", 1, "web");

        assertThat(story.state().evidence()).isEqualTo(Evidence.NONE);
    }

    @Test
    void aSecondRebootKeepsTheLongerWait() {
        own("grace=30s");
        story.apply(joined("n2", 2, booted("n2", "again")));
        story.crm("primitive web ocf:quorate:Dummy meta grace=1s").adopt(Story.fresh(start("n2", 2, "web")));

        story.apply(joined("n2", 3, booted("n2", "once more")));

        assertThat(awaitedBy("n1", 1)).singleElement().satisfies(owner -> {
            assertThat(owner.incarnation()).isEqualTo(i(2));
            assertThat(owner.takeoverWait().limit().orElseThrow()).isGreaterThan(Duration.ofSeconds(30));
        });
    }

    @Test
    void dataIsFreedByTheJoinSoTheVotersAreToldToListenFirst() {
        own("isolation=fence");
        var standings = MembershipFacts.standings(story.state(),
                new TreeSet<>(story.state().nodes().keySet()));

        story.apply(joined("n2", 2, booted("n2", "again")));

        assertThat(standings.nodes().values()).map(NodeStanding::keepsData).containsExactly(false, true,
                false);
        assertThat(story.resource("web").owners()).isEmpty();
        assertThat(awaitedBy("n1", 1)).isEmpty();
    }

    @Test
    void anEntryOfTheLastReleaseKeepsItsMeaning() {
        var old = Story.ofLastRelease(3);
        old.apply(joined("n2", 2, booted("n2", "first")));
        old.started("n2", 2, "db");

        old.apply(joined("n2", 3, booted("n2", "again")));

        assertThat(old.state().evidence()).isEqualTo(Evidence.NONE);
    }
}
