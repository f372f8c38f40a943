package org.quorate.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.transition.Readiness;

class DecisionCacheTest {

    @Test
    void aResourceIsNotCalledBlockedDuringTheTransitionThatStartsIt() {
        var cache = new DecisionCache(new AtomicLong()::incrementAndGet);
        var story = Story.ofMembers(3).configure(Story.primitive("data", "isolation", "fence"))
                .started("n1", 1, "data");
        story.delete("db");
        story.apply(Story.lost("n1", 1));
        assertThat(cache.of(story.state()).resources().values()).anyMatch(one -> !one.blocked().isEmpty());

        story.apply(new Command.ConfirmDead("dead", Story.n("n1"), Story.i(1), Story.ORIGIN, Story.NOON));
        story.adopt(Story.fresh(Story.start("n2", 1, "data")));

        assertThat(Readiness.isComplete(story.state().progress())).isFalse();
        assertThat(cache.of(story.state()).resources().values()).allMatch(one -> one.blocked().isEmpty());
    }
}
