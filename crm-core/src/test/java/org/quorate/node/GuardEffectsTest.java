package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.Hold;
import org.quorate.state.Story;

/** Tests the deadlines that a node gives to its guardian. */
class GuardEffectsTest {

    /** The rest of the budget is for the killing. */
    private static final long GUARD = OneNode.BUDGET.toNanos() * 9 / 10;

    private final OneNode node = OneNode.member().stopping();
    private final Story story = node.story;

    @Test
    void theGuardianIsSetBeforeTheStartRuns() {
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.effects.getFirst()).isInstanceOf(NodeEffect.Instruct.class);
        assertThat(node.guard("db")).isEqualTo(node.local.lease().untilBootNanos() + GUARD);
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void theDeadlineGrowsWithTheLease() {
        node.running("db");
        node.now += Duration.ofMillis(100).toNanos();

        node.renew();

        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.LEASE.toNanos() + GUARD);
    }

    @Test
    void theDeadlineIsFixedDuringIsolation() {
        node.running("db");
        long deadline = node.guard("db");

        node.pass(OneNode.LEASE);
        node.renew();
        assertThat(node.guard("db")).isEqualTo(deadline);

        node.isolated("db");
        assertThat(node.guard("db")).isEqualTo(Hold.NEVER);
    }

    @Test
    void nothingIsGuardedWhenNothingIsHeld() {
        node.renew();
        assertThat(node.all(NodeEffect.Instruct.class)).isEmpty();

        node.running("db");
        story.adopt(fresh(stop("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        story.apply(node.submitted().getLast().command());
        node.observeState();

        assertThat(node.guard("db")).isEqualTo(Hold.NEVER);
    }

    @Test
    void aRunningResourceStaysGuardedIfAnOlderStopIsCommittedLate() {
        node.running("db");
        story.adopt(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
        node.observeState();
        node.ended(1, ExitCode.OK);
        node.ended(2, ExitCode.OK);

        story.ended(2, 0);
        node.observeState();
        story.ended(1, 0);
        node.observeState();

        assertThat(node.all(NodeEffect.Instruct.class)).isEmpty();
        node.pass(OneNode.LEASE);
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void aLongerLeaseIsCappedByTheConfiguredLength() {
        var lease = Duration.ofSeconds(6);
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + lease.toNanos(), lease));
        node.pass(OneNode.LEASE);
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
    }

    @Test
    void aHeldLeaseShrinksWithTheConfiguration() {
        var lease = Duration.ofSeconds(6);
        story.apply(story.edit(property("failure-detection", "10s")));
        node.observeState();
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + lease.toNanos(), lease));
        assertThat(node.local.lease().untilBootNanos()).isEqualTo(node.now + lease.toNanos());

        story.apply(story.edit(property("failure-detection", "500ms")));
        node.observeState();

        assertThat(node.local.lease().untilBootNanos()).isEqualTo(node.now + OneNode.LEASE.toNanos());
    }
}
