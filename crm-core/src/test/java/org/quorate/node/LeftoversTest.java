package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.start;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.model.Role;
import org.quorate.node.LocalState.Leftover;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.isolation.IsolationScope;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.Work;

/** The guardian deadlines of a daemon that inherits leftovers, or whose lease has become shorter. */
class LeftoversTest {

    private static final long GUARD = OneNode.BUDGET.toNanos() * 9 / 10;
    /** A deadline that leaves time to probe everything, with one renewal of the lease. */
    private static final long SOON = 1_000_000_000L + OneNode.LEASE.toNanos();
    private static final long STEP = Duration.ofMillis(100).toNanos();
    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    /** A restarted node on which {@code db} runs and {@code slow} is not probed yet. */
    private static OneNode withLeftovers(long guardedUntil) {
        var restarted = OneNode.restarted(guardedUntil);
        restarted.story.configure(primitive("slow"));
        restarted.story.adopt(fresh(probe("n1", 1, "db")), fresh(probe("n1", 1, "slow")));
        restarted.observeState();
        return restarted;
    }

    /**
     * A takeover waits for this incarnation's lease and budget, not for the previous one's restart window.
     */
    @Test
    void aReattachedResourceIsGuardedByTheLeaseDespiteTheRestartWindow() {
        var restarted = withLeftovers(MINUTE);

        restarted.ended(1, ExitCode.OK);

        assertThat(restarted.effects.getFirst())
                .isEqualTo(new NodeEffect.GuardUntil(restarted.local.lease().untilBootNanos() + GUARD));
        assertThat(restarted.submitted().getLast().command()).isInstanceOf(Command.ActionResult.class);
        restarted.pass(Duration.ofMillis(100));
        restarted.renew();
        assertThat(restarted.guard()).isEqualTo(restarted.now + OneNode.LEASE.toNanos() + GUARD);
    }

    @Test
    void theDeadlineNeverExceedsTheInheritedOne() {
        var soon = 1_000_000_000L + OneNode.LEASE.toNanos() + GUARD + 50_000_000;
        var restarted = withLeftovers(soon);
        restarted.ended(1, ExitCode.OK);

        restarted.pass(Duration.ofMillis(100));
        restarted.renew();
        assertThat(restarted.guard()).isEqualTo(soon);

        restarted.pass(Duration.ofMillis(100));
        restarted.renew();
        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();
    }

    @Test
    void theInheritedDeadlineStaysWhileNothingIsFound() {
        var restarted = withLeftovers(MINUTE);

        restarted.renew();

        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();
    }

    /** Clone instances need no takeover. They start right after their probe, in the same transition. */
    @Test
    void aStartThatWaitsForItsProbeDoesNotCountAsProbed() {
        var restarted = OneNode.restarted(MINUTE);

        restarted.story.adopt(fresh(probe("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));
        restarted.observeState();

        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.GUARDED_RESOURCES);
        assertThat(restarted.all(NodeEffect.GuardUntil.class)).isEmpty();
        restarted.ended(1, ExitCode.NOT_RUNNING);
        restarted.commit();
        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.NOTHING);
    }

    /** The longer deadline would cover leftovers too, but the log extends only this incarnation's waits. */
    @Test
    void requestsNoRestartBeforeAllProbesAreDone() {
        var restarted = withLeftovers(MINUTE);
        restarted.ended(1, ExitCode.OK);

        restarted.tell(new NodeEvent.RestartAsked());

        assertThat(restarted.commands()).noneMatch(Command.NodeRestarting.class::isInstance);
    }

    /**
     * Seed 58521789: {@code db} belongs to another node, whose stop failed, and gets no stop here. The
     * guardian killed it long ago. The start of {@code slow} would wait for ever.
     */
    private static OneNode stuck() {
        var restarted = OneNode.restarted(SOON);
        restarted.story.configure(primitive("slow"));
        restarted.story.adopt(fresh(start("n2", 1, "db")));
        restarted.story.adopt(carried(restarted.story.action(1)), fresh(probe("n1", 1, "db")),
                fresh(probe("n1", 1, "slow")));
        restarted.observeState();
        restarted.ended(2, ExitCode.ERROR);
        restarted.commit();
        restarted.ended(3, ExitCode.NOT_RUNNING);
        restarted.commit();
        restarted.story.adopt(carried(restarted.story.action(1)), fresh(start("n1", 1, "slow")));
        restarted.observeState();
        return restarted;
    }

    /** Advances time while the lease is held, until something is isolated. */
    private static void passTheDeadline(OneNode restarted) {
        long limit = SOON + OneNode.LEASE.plus(OneNode.BUDGET).toNanos();
        while (restarted.now < limit && restarted.isolated().isEmpty()) {
            restarted.pass(Duration.ofNanos(Math.min(STEP, limit - restarted.now)));
            if (restarted.isolated().isEmpty()) {
                restarted.renew();
            }
        }
        assertThat(restarted.now).isEqualTo(limit);
    }

    @Test
    void isolatesUnresolvedLeftoversLongAfterTheInheritedDeadline() {
        var restarted = stuck();
        assertThat(restarted.begun()).isEmpty();
        passTheDeadline(restarted);

        assertThat(restarted.isolated()).isEqualTo("db");
        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.GUARDED_RESOURCES);
        restarted.isolated("db");
        assertThat(restarted.local.self().leftover()).isEqualTo(Leftover.NOTHING);
        assertThat(restarted.local.phase()).isInstanceOf(LocalState.Phase.Joining.class);
    }

    @Test
    void isolatesUnprobedLeftoversToo() {
        var restarted = stuck();
        restarted.story.configure(primitive("web"));
        restarted.observeState();

        passTheDeadline(restarted);

        assertThat(restarted.isolated()).isEqualTo("db | web");
    }

    /** Killing processes does not demote a device. */
    @Test
    void aPossiblyPromotedLeftoverIsDemoted() {
        var restarted = OneNode.restarted(SOON);
        restarted.story.configure(primitive("disk"), Story.clone("disks", "disk", "promotable", "true"));
        var start = start("n1", 1, "disk");
        restarted.story.adopt(fresh(new Work.Run(start.node(), start.incarnation(), start.resource(),
                Work.Task.PROMOTE, Duration.ZERO, Role.PROMOTED, start.timeout())));
        restarted.story.apply(lost("n1", 1));
        var step = new NodeStep(restarted.local.withCluster(restarted.story.state())
                .withPhase(new LocalState.Phase.In(i(2), Intent.STAY)), new Now(Story.NOON, restarted.now));

        IsolationPhase.begin(step, IsolationScope.OWNED_BY_ANY_LIFE, "its deadline is over");

        assertThat(step.effects()).filteredOn(NodeEffect.Isolate.class::isInstance).singleElement()
                .asString().contains("resource=disk").contains("action=DEMOTE");
    }

    @Test
    void waitsForAProbeHoweverLongItTakes() {
        var restarted = withLeftovers(SOON);
        restarted.ended(1, ExitCode.NOT_RUNNING);
        restarted.commit();
        restarted.story.adopt(carried(restarted.story.action(2)), fresh(start("n1", 1, "db")));
        restarted.observeState();

        passTheDeadline(restarted);
        assertThat(restarted.isolated()).isEmpty();

        restarted.ended(1, ExitCode.NOT_RUNNING);
        restarted.commit();
        assertThat(restarted.local.actions().begun()).containsExactly(restarted.story.action(2).id());
    }

    @Test
    void aRestartDoesNotWaitForeverForUnresolvedLeftovers() {
        var restarted = stuck();
        restarted.story.adopt(carried(restarted.story.action(1)));
        restarted.observeState();
        restarted.tell(new NodeEvent.RestartAsked());
        assertThat(restarted.isIn(LocalState.Intent.RESTART)).isTrue();

        passTheDeadline(restarted);

        assertThat(restarted.isolated()).isEqualTo("db");
    }

    @Test
    void aLongerLeaseIsCappedByTheConfiguredLength() {
        var node = OneNode.member();
        var lease = Duration.ofSeconds(6);
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + lease.toNanos(), lease));
        node.pass(OneNode.LEASE);
        node.story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
    }

    @Test
    void aHeldLeaseShrinksWithTheConfiguration() {
        var node = OneNode.member();
        var lease = Duration.ofSeconds(6);
        node.story.apply(node.story.edit(property("failure-detection", "10s")));
        node.observeState();
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + lease.toNanos(), lease));
        assertThat(node.local.lease().untilBootNanos()).isEqualTo(node.now + lease.toNanos());
        node.story.apply(node.story.edit(property("failure-detection", "500ms")));

        node.observeState();

        assertThat(node.local.lease().untilBootNanos()).isEqualTo(node.now + OneNode.LEASE.toNanos());
    }
}
