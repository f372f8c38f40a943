package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.state.Boot;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.Story;

/** A node that owns nothing, but has a promotion score, is lost and returns. */
class SilentReplicaTest {

    private static Map<String, String> afterItsReturn(int level, String boot) {
        var story = level == FeatureLevel.NEWEST ? new Story() : Story.ofLastRelease(0);
        story.apply(Story.joined("n1", 1, traits(level, "first")));
        story.set("n1", "master-db", "5");
        story.set("n1", "db-status", "streaming");
        story.set("n1", "terminate", "true");
        story.apply(Story.lost("n1", 1));
        story.apply(Story.joined("n1", 2, traits(level, boot)));
        return story.node("n1").attributes();
    }

    private static Traits traits(int level, String boot) {
        return new Traits(Kind.NODE, Isolation.GUARDIAN, level, new Boot("machine", boot));
    }

    @Test
    void itKeepsWhatItsAgentHasSet() {
        assertThat(afterItsReturn(FeatureLevel.NEWEST, "first")).containsOnlyKeys("master-db", "db-status");
    }

    @Test
    void aRebootEndsTheInstanceAndItsScore() {
        assertThat(afterItsReturn(FeatureLevel.NEWEST, "second")).isEmpty();
    }

    @Test
    void anOlderLogKeepsItsMeaning() {
        assertThat(afterItsReturn(FeatureLevel.NEWEST - 1, "first")).isEmpty();
    }
}
