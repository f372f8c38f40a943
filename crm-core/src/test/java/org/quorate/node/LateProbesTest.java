package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** A probe that outlasts the window of a planned restart costs no healthy service. */
class LateProbesTest {

    private static OneNode probing(OneNode last) {
        var node = last.next(new Inheritance(last.orders(), Set.of()));
        node.rejoin();
        node.given(Story.fresh(Story.probe("n1", node.local.mine().value(), "db")));
        assertThat(node.begun()).isEqualTo("monitor db");
        return node;
    }

    @Test
    void theHoldAnswersBeforeTheWindowEnds() {
        var last = OneNode.member().running("db");
        last.tell(new NodeEvent.RestartAsked());
        last.commit();
        var node = probing(last);

        var early = node.live(Command.NodeRestarting.WINDOW.minus(Restarting.LAST_CHANCE).minusSeconds(2));
        var late = node.live(Duration.ofSeconds(4));
        assertThat(early).noneMatch(Command.ActionResult.class::isInstance);
        assertThat(late).anyMatch(Command.ActionResult.class::isInstance);
        late.forEach(node.story::apply);
        node.observeState();
        node.live(Restarting.LAST_CHANCE.multipliedBy(2));

        assertThat(node.stage("db")).isEqualTo(Hold.Stage.RUNNING);
        assertThat(node.guard("db")).isGreaterThan(node.now);
    }

    /** A daemon that has crashed may have left a start half done. */
    @Test
    void afterACrashOnlyTheAgentAnswers() {
        var last = OneNode.member();
        last.story.configure(Story.primitive("db", "grace", "8s"));
        var node = probing(last.running("db"));

        assertThat(node.live(Duration.ofSeconds(5))).noneMatch(Command.ActionResult.class::isInstance);
    }
}
