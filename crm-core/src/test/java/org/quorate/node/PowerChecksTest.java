package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.decision.fencing.CalledOn;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.decision.fencing.PowerQuestions;
import org.quorate.state.Story;
import org.quorate.state.ownership.Graces;
import org.quorate.state.work.Work;

/** How n1 learns that n2, which was lost with {@code db}, is off. */
class PowerChecksTest {

    private final OneNode node = OneNode.member();

    @BeforeEach
    void configureADevice() {
        node.story.crm("primitive power stonith:fence_xenapi").started("n2", 1, "db");
        CalledOn.everyMember(node.story);
        node.observeState();
    }

    private List<NodeEffect.AskPower> questions() {
        return node.observeState().stream().filter(NodeEffect.AskPower.class::isInstance)
                .map(NodeEffect.AskPower.class::cast).toList();
    }

    private void answer(NodeEffect.AskPower asked) {
        node.tell(new NodeEvent.FoundOff(asked));
        node.commands().forEach(node.story::apply);
    }

    @Test
    void theAnswerEndsTheGraceButNotTheOwnership() {
        node.story.apply(lost("n2", 1));

        answer(questions().getFirst());

        assertThat(Graces.protects(node.story.state(), n("n2"))).isFalse();
        assertThat(node.story.state().resource(r("db")).owners()).hasSize(1);
    }

    @Test
    void theAnswerEndsThePriorityDelay() {
        node.story.crm("property priority-fencing-delay=15s", "rsc_defaults priority=1");
        node.story.apply(lost("n2", 1));
        node.story.apply(lost("n3", 1));
        var shot = new Work.Fence(n("n2"), i(1), n("n1"), r("power"), Duration.ofMinutes(1));
        assertThat(FenceOrders.of(node.story.state(), shot, NOON).orElseThrow().delay()).hasSeconds(15);

        answer(questions().getFirst());

        assertThat(FenceOrders.of(node.story.state(), shot, NOON).orElseThrow().delay()).isZero();
    }

    @Test
    void eachAbsenceHasOneQuestionAndOnlyItsOwnAnswer() {
        node.story.apply(lost("n2", 1));
        var first = questions().getFirst();
        node.story.set("n3", "rack", "a");
        assertThat(questions()).isEmpty();
        node.story.apply(Story.joined("n2", 2, Story.TRAITS));
        node.story.apply(lost("n2", 2));
        assertThat(questions()).hasSize(1);

        answer(first);

        assertThat(Graces.protects(node.story.state(), n("n2"))).isTrue();
    }

    @Test
    void theNextMemberAsksIfTheDeviceIsBannedFromThisOne() {
        node.story.crm("location away power -inf: n1").apply(lost("n2", 1));

        assertThat(questions()).isEmpty();
        assertThat(PowerQuestions.asker(node.story.state(), n("n2"), NOON)).hasValue(n("n3"));
    }

    @Test
    void nothingIsAskedWithoutFencing() {
        node.story.crm("property fencing-enabled=false").apply(lost("n2", 1));

        assertThat(questions()).isEmpty();
    }
}
