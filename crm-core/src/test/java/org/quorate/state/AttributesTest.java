package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests dampened and private attributes, and their visibility to decisions. */
class AttributesTest {

    private final Story story = Story.ofMembers(2);
    private int keys;

    private static Instant at(long second) {
        return NOON.plusSeconds(second);
    }

    private void set(long second, String node, Map<String, String> values, long delay) {
        story.apply(new Command.SetAttributes("key" + keys++, n(node), i(1), new TreeMap<>(values),
                Duration.ofSeconds(delay), at(second)));
    }

    private String ping(String node, long second) {
        return Attributes.inForce(story.state(), n(node), at(second)).getOrDefault("ping", "none");
    }

    @Test
    void aDampenedChangeCountsAfterItsDelayAndIsKnownAtOnce() {
        set(0, "n1", Map.of("ping", "100"), 0);
        set(10, "n1", Map.of("ping", "0"), 5);

        assertThat(ping("n1", 14)).isEqualTo("100");
        assertThat(ping("n1", 15)).isEqualTo("0");
        assertThat(Attributes.value(story.node("n1").attributes(), "ping")).contains("0");
        assertThat(Attributes.newest(story.node("n1").attributes())).isEqualTo(Map.of("ping", "0"));
        assertThat(Attributes.nextChange(story.state(), at(11))).isEqualTo(at(15));
        assertThat(Attributes.nextChange(story.state(), at(15))).isEqualTo(Instant.MAX);
    }

    @Test
    void staggeredChangesTakeEffectTogether() {
        set(0, "n1", Map.of("ping", "100"), 0);
        set(0, "n2", Map.of("ping", "100"), 0);

        set(10, "n1", Map.of("ping", "0"), 5);
        set(13, "n2", Map.of("ping", "0"), 5);

        assertThat(ping("n1", 16) + " " + ping("n2", 16)).isEqualTo("100 100");
        assertThat(ping("n1", 18) + " " + ping("n2", 18)).isEqualTo("0 0");
    }

    @Test
    void anEffectiveValueSurvivesLaterChangesOnOtherNodes() {
        set(10, "n1", Map.of("ping", "1"), 5);
        set(100, "n2", Map.of("ping", "2"), 5);

        assertThat(ping("n1", 101) + " " + ping("n2", 101)).isEqualTo("1 none");
    }

    @Test
    void aChangeRevertedWithinTheDelayHasNoEffect() {
        set(0, "n1", Map.of("ping", "100"), 0);
        set(10, "n1", Map.of("ping", "0"), 5);
        set(12, "n1", Map.of("ping", "100"), 5);

        assertThat(ping("n1", 13)).isEqualTo("100");
        assertThat(ping("n1", 99)).isEqualTo("100");
    }

    @Test
    void aLostNodeDoesNotDelayADampenedChange() {
        set(10, "n1", Map.of("ping", "1"), 5);
        set(14, "n2", Map.of("ping", "2"), 600);
        story.apply(lost("n2", 1));

        assertThat(ping("n1", 20)).isEqualTo("1");
        assertThat(ping("n2", 999)).isEqualTo("none");
    }

    @Test
    void theDelayIsRememberedUntilItIsZero() {
        set(0, "n1", Map.of("ping", "1"), 5);
        assertThat(Attributes.delay(story.node("n1").attributes(), "ping")).isEqualTo(Duration.ofSeconds(5));

        set(9, "n1", Map.of("ping", "1"), 0);
        assertThat(Attributes.delay(story.node("n1").attributes(), "ping")).isEqualTo(Duration.ZERO);
        assertThat(story.node("n1").attributes()).isEqualTo(Map.of("ping", "1"));
    }

    @Test
    void noDecisionSeesAPrivateAttribute() {
        set(0, "n1", Map.of(Attributes.privately("gtid"), "0-1-7"), 0);

        assertThat(Attributes.inForce(story.state(), n("n1"), at(1))).isEmpty();
        assertThat(Attributes.value(story.node("n1").attributes(), "gtid")).contains("0-1-7");
    }

    @Test
    void ignoresAMalformedDampeningEntry() {
        set(0, "n1", Map.of("#dampened:ping", "5 x y", "ping", "1"), 0);
        set(0, "n2", Map.of("#dampened:ping", "", "ping", "1"), 5);

        assertThat(ping("n1", 1)).isEqualTo("1");
    }
}
