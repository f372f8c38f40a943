package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.start;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.state.FeatureLevel;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.Story;

/** When the daemon may keep renewals of the lease from the controller. */
class RestTest {

    private static boolean isAtRest(OneNode node) {
        return node.last.pace() == NodeController.Pace.AT_REST;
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
    void aProbeThatWaitsForTheOtherNodeNeedsEveryRenewal() {
        var node = OneNode.withGraces();
        node.story.apply(Story.lost("n3", 1));
        node.story.apply(
                Story.joined("n3", 2, new Traits(Kind.ARBITER, Isolation.GUARDIAN, FeatureLevel.NEWEST)));
        node.story.configure(Story.primitive("vip", "exclusivity", "at-least-one"));
        node.story.apply(Story.lost("n1", 1));
        node.pass(Duration.ofSeconds(10));
        node.rejoin();
        node.story.adopt(fresh(Story.probe("n1", 2, "vip")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
        assertThat(isAtRest(node)).isFalse();
        node.now += Duration.ofSeconds(2).toNanos();
        node.renew();
        assertThat(node.begun()).isEqualTo("monitor vip");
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
