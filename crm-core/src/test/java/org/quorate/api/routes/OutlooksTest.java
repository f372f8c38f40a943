package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.FakeControl;
import org.quorate.api.status.StatusMaking;
import org.quorate.decision.rehearsal.Rehearsal;
import org.quorate.model.Constraint;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.status.Assessment;

/** The verdict of three nodes without a fence device. Every service prefers n1. */
class OutlooksTest {

    private final FakeControl control = new FakeControl();
    private final Outlooks outlooks = new Outlooks(control);
    private final Story story = Story.ofMembers(3);

    private void serve(String id, String isolation) {
        story.configure(Story.primitive(id, "systemd:nginx", Map.of(), Map.of()));
        story.apply(story.edit(new ConfigurationEdit.SetMeta(r(id), "isolation", isolation)));
        prefer(id, "n1", new Score(10));
    }

    private void prefer(String id, String node, Score score) {
        story.apply(story.edit(new ConfigurationEdit.PutConstraint(new Constraint.Location(r(id + "-" + node),
                r(id), new Constraint.Preference.OfNode(n(node), score)))));
    }

    private void settle() {
        var cluster = new Rehearsal(story.state(), NOON, List.of());
        cluster.settle();
        control.change(_ -> cluster.state());
    }

    private Assessment verdict() {
        var status = StatusMaking.of(control, NOON);
        return Assessment.of(status, outlooks.of(status));
    }

    @Test
    void aServiceThatWouldNotFailOverIsAWarning() {
        serve("site", "fence");
        serve("blog", "kill");
        settle();

        assertThat(verdict()).extracting(Assessment::level, Assessment::reasons)
                .containsExactly(Assessment.Level.DEGRADED, List.of("the loss of n1 would stop site"));
    }

    @Test
    void aServiceThatIsConfinedToItsNodeIsNone() {
        serve("site", "fence");
        prefer("site", "n2", Score.MINUS_INFINITY);
        prefer("site", "n3", Score.MINUS_INFINITY);
        settle();

        assertThat(verdict().reasons()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ocf:quorate:Check, Every service would survive",
            "ocf:quorate:Dummy, The loss of n1 would stop"})
    void aCheckOfOneNodeIsNoService(String agent, String sentence) {
        serve("blog", "kill");
        story.configure(Story.primitive("own", agent, Map.of("kind", "script", "target", "true"), Map.of()));
        prefer("own", "n2", Score.MINUS_INFINITY);
        prefer("own", "n3", Score.MINUS_INFINITY);
        settle();

        assertThat(outlooks.of(StatusMaking.of(control, NOON)).toString()).contains(sentence);
    }

    @Test
    void aLargeClusterGetsItsWarningAtALaterPoll() {
        IntStream.range(10, 70).forEach(number -> serve("s" + number, "fence"));
        settle();

        await().untilAsserted(() -> assertThat(verdict().reasons())
                .containsExactly("the loss of n1 would stop s10 and 59 more"));
    }

    @ParameterizedTest
    @CsvSource({"ocf:heartbeat:mariadb, OK", "ocf:linbit:drbd, DEGRADED"})
    void replicasWithoutAScoreAreEnoughOnlyIfTheirAgentScoresLate(String agent, Assessment.Level level) {
        story.configure(Story.primitive("data", agent, Map.of(), Map.of()),
                Story.clone("all", "data", "promotable", "true", "isolation", "kill"));
        story.apply(new Command.SetAttributes("score", n("n1"), new TreeMap<>(Map.of("master-data", "100")),
                NOON));
        settle();

        assertThat(verdict().level()).as(verdict().summary()).isEqualTo(level);
    }
}
