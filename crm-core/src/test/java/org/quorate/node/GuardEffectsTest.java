package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.node.LocalState.Leftover;
import org.quorate.state.Story;

/** Tests the deadlines that a node gives to its guardian. */
class GuardEffectsTest {

    /** The rest of the budget is for the killing. */
    private static final long GUARD = OneNode.BUDGET.toNanos() * 9 / 10;

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    @Test
    void theGuardianIsSetBeforeTheStartRuns() {
        story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.effects.getFirst()).isEqualTo(
                new NodeEffect.GuardUntil(node.local.lease().untilBootNanos() + GUARD));
        assertThat(node.begun()).isEqualTo("start db");
    }

    @Test
    void theDeadlineGrowsWithTheLease() {
        node.running("db");
        node.now += Duration.ofMillis(100).toNanos();

        node.renew();

        assertThat(node.guard()).isEqualTo(node.now + OneNode.LEASE.toNanos() + GUARD);
    }

    @Test
    void theDeadlineIsFixedDuringIsolation() {
        node.running("db");
        node.pass(OneNode.LEASE);
        assertThat(node.all(NodeEffect.GuardUntil.class)).isEmpty();

        node.renew();
        assertThat(node.all(NodeEffect.GuardUntil.class)).isEmpty();

        node.isolated("db");
        assertThat(node.guard()).isEqualTo(NodeEffect.GuardUntil.NOTHING);
    }

    @Test
    void nothingIsGuardedWhenNothingIsHeld() {
        node.renew();
        assertThat(node.all(NodeEffect.GuardUntil.class)).isEmpty();

        node.running("db");
        story.adopt(fresh(stop("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        story.apply(node.submitted().getLast().command());
        node.observeState();

        assertThat(node.guard()).isEqualTo(NodeEffect.GuardUntil.NOTHING);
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

        assertThat(node.all(NodeEffect.GuardUntil.class)).isEmpty();
        node.pass(OneNode.LEASE);
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void theInheritedDeadlineStaysUntilAllProbesAreDone() {
        var restarted = OneNode.member(Leftover.GUARDED_RESOURCES);
        restarted.story.adopt(fresh(probe("n1", 1, "db")));
        restarted.observeState();
        restarted.renew();
        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();

        restarted.ended(1, ExitCode.OK);
        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();
        restarted.story.apply(restarted.submitted().getLast().command());
        restarted.observeState();

        assertThat(restarted.guard())
                .isEqualTo(restarted.local.lease().untilBootNanos() + GUARD);
    }

    /** Found by the exhaustive search: n2 waits for the old deadline, and may start when that is over. */
    @Test
    void theInheritedDeadlineStaysUntilAReassignedLeftoverStops() {
        var restarted = OneNode.member(Leftover.GUARDED_RESOURCES);
        restarted.story.adopt(fresh(start("n2", 1, "db")));
        restarted.story.adopt(carried(restarted.story.action(1)), fresh(probe("n1", 1, "db")));
        restarted.observeState();
        restarted.ended(2, ExitCode.OK);
        restarted.commit();

        restarted.renew();
        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();
        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.GUARDED_RESOURCES);

        restarted.story.adopt(carried(restarted.story.action(1)), fresh(stop("n1", 1, "db")));
        restarted.observeState();
        restarted.ended(2, ExitCode.OK);
        restarted.commit();

        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.NOTHING);
    }
}
