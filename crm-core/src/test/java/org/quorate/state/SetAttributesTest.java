package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests the command that sets a node's transient attributes. */
class SetAttributesTest {

    private final Story story = Story.ofMembers(3);

    private static Command.NodeLeaving leaving(String node, long incarnation) {
        return new Command.NodeLeaving(n(node), i(incarnation), NOON);
    }

    private static Command.NodeLeft left(String node, long incarnation) {
        return new Command.NodeLeft(n(node), i(incarnation), NOON);
    }

    private static Command.SetAttributes attributes(String key, String node, Map<String, String> values) {
        return new Command.SetAttributes(key, n(node), new TreeMap<>(values), NOON);
    }

    private static Command.SetAttributes ofLife(long incarnation, Map<String, String> values) {
        return new Command.SetAttributes("of " + incarnation + values, n("n1"), i(incarnation),
                new TreeMap<>(values), Duration.ZERO, NOON);
    }

    @Test
    void attributesGoWithTheIncarnation() {
        story.apply(attributes("k1", "n1", Map.of("rack", "7", "x", "1")));
        story.apply(attributes("k2", "n1", Map.of("x", "")));
        assertThat(story.node("n1").attributes()).isEqualTo(Map.of("rack", "7"));

        story.apply(joined("n1", 2));

        assertThat(story.node("n1").attributes()).isEmpty();
    }

    @Test
    void anAttributeThatHasTheValueAlreadyChangesNoDecision() {
        story.apply(attributes("k1", "n1", Map.of("rack", "7")));
        var relevant = story.state().position().relevant();

        story.apply(attributes("k2", "n1", Map.of("rack", "7")));

        assertThat(story.state().position().relevant()).isEqualTo(relevant);
    }

    @Test
    void attributesWithAnIncarnationInvalidateNoTransition() {
        var relevant = story.state().position().relevant();

        story.apply(ofLife(1, Map.of("master-db", "100")));

        assertThat(story.node("n1").attributes()).isEqualTo(Map.of("master-db", "100"));
        assertThat(story.state().position().relevant()).isEqualTo(relevant);
    }

    @Test
    void attributesOfAnEarlierLifeChangeNothing() {
        story.apply(ofLife(1, Map.of("ping", "100")));
        story.apply(joined("n1", 2));

        assertThat(story.apply(ofLife(1, Map.of("ping", "100", "x", "1"))))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(story.node("n1").attributes()).isEmpty();

        story.apply(leaving("n1", 2));
        story.apply(left("n1", 2));
        assertThat(story.apply(ofLife(2, Map.of("x", "1")))).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void theNumberOfAttributesIsLimited() {
        var most = new TreeMap<String, String>();
        for (int i = 0; i < NodeStatus.MOST_ATTRIBUTES; i++) {
            most.put("a" + i, "1");
        }
        assertThat(story.apply(ofLife(1, most))).isInstanceOf(Outcome.Accepted.class);

        assertThat(story.apply(ofLife(1, Map.of("one more", "1")))).isInstanceOf(Outcome.Refused.class);
        assertThat(story.apply(ofLife(1, Map.of("a0", "2")))).isInstanceOf(Outcome.Accepted.class);
    }

    @Test
    void attributesOfAnUnknownNodeAreRefusedWithTheNearestName() {
        var outcome = story.apply(attributes("k1", "n11", Map.of("rack", "7")));

        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class,
                refused -> assertThat(refused.problems().getFirst().message()).contains("did you mean n1?"));
    }
}
