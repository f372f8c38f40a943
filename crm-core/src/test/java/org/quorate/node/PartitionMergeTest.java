package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.probe;

import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.quorate.state.Story;

/** The node has served by itself what n2 had, and rejoins first. Its probe must not come before n2's. */
class PartitionMergeTest {

    private static final String UNFENCED = "property stonith-enabled=false no-quorum-policy=ignore"
            + " unfenced-pair=true";

    private final OneNode node = OneNode.ofTwo();
    private final Story story = node.story;

    private void rejoin(String configuration) {
        story.crm(configuration).started("n2", 1, "db");
        node.observeState();
        node.pass(Duration.ofMinutes(1));
        node.tell(new NodeEvent.Unheard(true, new TreeMap<>()));
        node.pass(Duration.ofSeconds(5));
        node.commit();
        node.renew();
        node.given(fresh(probe("n1", 3, "db")));
    }

    private boolean probesWithin(long millis) {
        node.observeState();
        node.live(Duration.ofMillis(millis));
        return node.local.actions().begun().contains(story.action(1).id());
    }

    @Test
    void dataWaitsFromTheOwnersJoinUntilItsReport() {
        rejoin(UNFENCED);

        story.apply(joined("n2", 2, Story.TRAITS));
        assertThat(probesWithin(3000)).isFalse();
        story.adopt(carried(story.action(1)), fresh(probe("n2", 2, "db")));
        assertThat(probesWithin(15_000)).isFalse();
        story.ended(2, 7);
        assertThat(probesWithin(0)).isTrue();
    }

    @Test
    void dataWaitsTenSecondsForAnOwnerThatIsDeclaredLostBeforeItHasJoined() {
        rejoin(UNFENCED);

        story.apply(lost("n2", 1));

        assertThat(probesWithin(9900)).isFalse();
        assertThat(probesWithin(100)).isTrue();
    }

    @Test
    void dataWaitsUntilASilentOwnerWouldHaveBeenDeclaredLost() {
        rejoin(UNFENCED + " failure-detection=2s");

        assertThat(probesWithin(3400)).isFalse();
        assertThat(probesWithin(100)).isTrue();
    }

    @Test
    void anAtLeastOneResourceWaitsBrieflyForAMember() {
        rejoin("rsc_defaults exclusivity=at-least-one");

        assertThat(probesWithin(1400)).isFalse();
        assertThat(probesWithin(100)).isTrue();
    }

    @Test
    void anAtLeastOneResourceDoesNotWaitForALostOwner() {
        rejoin("rsc_defaults exclusivity=at-least-one");

        story.apply(lost("n2", 1));

        assertThat(probesWithin(0)).isTrue();
    }
}
