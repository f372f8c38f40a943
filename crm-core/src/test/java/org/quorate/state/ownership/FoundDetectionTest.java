package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.codec.CommandCodec;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.StateCodec;
import org.quorate.membership.Timings;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

class FoundDetectionTest {

    private final Story story = Story.ofMembers(3).configure(Story.primitive("db"));

    @Test
    void stallsRaiseItUpToTenSecondsAndNeverLowerIt() {
        story.apply(stalls("n1", 4000));
        story.apply(stalls("n2", 1000));
        assertThat(detection(story)).hasSeconds(4);

        story.apply(stalls("n2", 20_000));
        assertThat(detection(story)).hasSeconds(10);
    }

    @Test
    void aTakeoverWaitsForTheLongerLeaseAtOnce() {
        story.started("n1", 1, "db").apply(stalls("n2", 4000));

        assertThat(story.owner("db", "n1").takeoverWait().limit().orElseThrow())
                .isGreaterThanOrEqualTo(Timings.from(Duration.ofSeconds(4)).takeoverWait());
    }

    @Test
    void aValueThatTheUserHasSetIsNeverChanged() {
        story.apply(story.edit(Story.property("failure-detection", "500ms")));

        story.apply(stalls("n1", 4000));

        assertThat(detection(story)).hasMillis(500);
        assertThat(story.state().configuration().foundDetection()).isEmpty();
    }

    @Test
    void aValueOfTheUserReplacesItForGood() {
        story.apply(stalls("n1", 4000));

        story.apply(story.edit(Story.property("failure-detection", "2s")));
        assertThat(detection(story)).hasSeconds(2);
        story.apply(story.edit(new ConfigurationEdit.UnsetValues(ConfigurationEdit.Section.PROPERTIES,
                List.of("failure-detection"))));
        assertThat(detection(story)).hasMillis(500);
    }

    @Test
    void itIsNoPartOfWhatTheOperatorShowsSavesOrRestores() {
        var before = story.started("n1", 1, "db").state().cib();

        story.apply(stalls("n1", 4000));
        assertThat(story.state().cib().version()).isEqualTo(before.version());
        assertThat(ConfigurationJson.json(story.state().configuration()))
                .isEqualTo(ConfigurationJson.json(before.current()));

        assertThat(story.apply(story.edit(new ConfigurationEdit.Replace(Configuration.EMPTY))))
                .isInstanceOf(Outcome.Accepted.class);
        assertThat(detection(story)).hasSeconds(4);
    }

    @Test
    void nothingIsRaisedWhileANodeHasAnEarlierReleaseOrForAnArbiter() {
        story.apply(Story.joined("arb", 1,
                new NodeStatus.Traits(NodeStatus.Kind.ARBITER, NodeStatus.Isolation.NONE,
                        FeatureLevel.NEWEST)));
        story.apply(stalls("arb", 4000));
        var upgrading = Story.ofLastRelease(3);
        upgrading.apply(stalls("n1", 4000));

        assertThat(detection(story)).hasMillis(500);
        assertThat(detection(upgrading)).hasMillis(500);
    }

    @Test
    void aSnapshotKeepsIt() {
        story.apply(stalls("n1", 4000));
        var snapshot = StateCodec.encode(story.state());

        assertThat(StateCodec.decode(snapshot).state()).isEqualTo(story.state());
        assertThat(List.of(stalls("n1", 4000), calm("n1", 2000))).allSatisfy(
                report -> assertThat(CommandCodec.decode(CommandCodec.encode(report))).isEqualTo(report));
    }

    @Test
    void itIsHalvedOnlyWhileEveryMemberNamesTheLowerValue() {
        story.started("n1", 1, "db").apply(stalls("n1", 1500));

        List.of(calm("n1", 1000), calm("n2", 1000), calm("n1", 0), calm("n3", 1000)).forEach(story::apply);
        assertThat(detection(story)).hasMillis(1500);
        story.apply(calm("n1", 1000));
        assertThat(detection(story)).hasSeconds(1);

        List.of(calm("n1", 500), calm("n2", 500)).forEach(story::apply);
        assertThat(detection(story)).hasSeconds(1);
        story.apply(calm("n3", 500));
        assertThat(story.state().configuration().foundDetection()).isEmpty();
    }

    @Test
    void theCalmOfTheOthersIsEnoughOnceTheRestlessMemberIsGone() {
        List.of(stalls("n3", 4000), calm("n1", 2000), calm("n2", 2000)).forEach(story::apply);
        assertThat(FoundDetection.needsReport(story.state(), n("n1"), Duration.ofSeconds(2))).isFalse();

        story.apply(Story.lost("n3", 1));

        assertThat(FoundDetection.needsReport(story.state(), n("n1"), Duration.ofSeconds(2))).isTrue();
    }

    private static Duration detection(Story story) {
        return Owners.timings(story.state().configuration()).failureDetection();
    }

    private static Command stalls(String node, long needsMs) {
        return new Command.StallsReported(n(node), Duration.ofMillis(needsMs / 5), Duration.ofMillis(needsMs),
                NOON);
    }

    private static Command calm(String node, long fitsMs) {
        return new Command.CalmReported(n(node), i(1), Duration.ofMillis(fitsMs), NOON);
    }
}
