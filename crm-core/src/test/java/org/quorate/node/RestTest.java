package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.start;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.state.Story;

/** When the daemon may keep renewals of the lease from the controller. */
class RestTest {

    private static boolean isAtRest(OneNode node) {
        return new NodeController.Step(node.local, node.effects).isAtRest(new Now(Story.NOON, node.now));
    }

    @Test
    void aNodeThatHoldsNothingRestsOnlyUnderALease() {
        var node = OneNode.withGraces();
        assertThat(isAtRest(node)).isTrue();

        node.pass(OneNode.LEASE);

        assertThat(isAtRest(node)).isFalse();
    }

    @Test
    void aDeadlineNeedsEveryRenewal() {
        var node = OneNode.withGraces().running("db");

        node.renew();

        assertThat(isAtRest(node)).isFalse();
    }

    @Test
    void theGraceOfALostNodeNeedsEveryRenewal() {
        var node = OneNode.withGraces();
        node.story.configure(Story.primitive("data", "grace", "5s"));
        node.story.started("n2", 1, "data").apply(Story.lost("n2", 1));

        node.observeState();

        assertThat(isAtRest(node)).isFalse();
    }

    @Test
    void afterARestTheNewestRenewalDoesAsMuchAsAll() {
        var woken = OneNode.withGraces();
        var rested = OneNode.withGraces();

        woken.live(Duration.ofSeconds(10));
        rested.now = woken.now;
        rested.renew();
        for (var node : new OneNode[]{woken, rested}) {
            node.story.adopt(fresh(start("n1", 1, "db")));
            node.observeState();
        }

        assertThat(rested.begun()).isEqualTo("start db");
        assertThat(rested.effects).isEqualTo(woken.effects);
        assertThat(rested.local).isEqualTo(woken.local);
    }
}
