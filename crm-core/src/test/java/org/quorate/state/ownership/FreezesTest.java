package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.RuleChange;
import org.quorate.state.Story;

class FreezesTest {

    @Test
    void aFreezeNeedsGraces() {
        assertThat(Freezes.arePossible(Story.ofMembers(3).state())).isTrue();
        assertThat(Freezes.arePossible(Story.ofEarlier(FeatureLevel.NEWEST, 3).state())).isFalse();
    }

    /** An earlier release would compute shorter terms, and take over from a frozen machine. */
    @Test
    void whileOneIsAnnouncedNoEarlierReleaseMayJoin() {
        var story = Story.ofLastRelease(3);

        story.apply(new Command.FreezeAnnounced(n("n1"), i(1), Duration.ofSeconds(40), NOON));
        assertThat(LevelInUse.of(story.state())).isEqualTo(RuleChange.FREEZES.level());

        story.apply(new Command.FreezeAnnounced(n("n1"), i(1), Duration.ZERO, NOON));
        assertThat(LevelInUse.of(story.state())).isEqualTo(RuleChange.GRACES.level());
    }
}
