package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** The deadlines of a daemon whose predecessor left {@code db} running. */
class InheritedHoldsTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();
    private static final long STEP = Duration.ofMillis(100).toNanos();

    private static OneNode restarted(long deadline) {
        return OneNode.member().stopping().running("db").restarted(deadline);
    }

    private static OneNode probing(OneNode node) {
        node.story.configure(primitive("slow"));
        node.story.adopt(fresh(probe("n1", 2, "db")), fresh(probe("n1", 2, "slow")));
        node.observeState();
        return node;
    }

    @Test
    void theInheritedDeadlineStaysWhileNothingIsFound() {
        var node = probing(restarted(MINUTE));

        node.renew();

        assertThat(node.guard("db")).isEqualTo(MINUTE);
    }

    /**
     * A takeover waits for this incarnation's lease and budget, not for the previous one's restart window.
     */
    @Test
    void theLeaseLimitsWhatWasFoundBeforeItIsReported() {
        var node = probing(restarted(MINUTE));

        node.ended(1, ExitCode.OK);

        assertThat(node.effects.getFirst()).isInstanceOf(NodeEffect.Instruct.class);
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED);
        assertThat(node.commands()).singleElement().isInstanceOf(Command.ActionResult.class);
    }

    @Test
    void onlyTheLogExtendsTheInheritedDeadline() {
        long soon = OneNode.START + OneNode.GUARDED + STEP / 2;
        var node = probing(restarted(soon));
        node.ended(1, ExitCode.OK);
        var report = node.submitted().getLast();

        node.live(Duration.ofNanos(STEP));
        assertThat(node.guard("db")).isEqualTo(soon);

        node.commit(report);
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED);
    }

    /** Found by the exhaustive search: n2 waits for the old deadline, and may start when that is over. */
    @Test
    void whatWasGivenToAnotherNodeEndsByTheInheritedDeadline() {
        long soon = OneNode.START + OneNode.GUARDED + 2 * STEP;
        var node = restarted(soon).given(fresh(start("n2", 1, "db")));
        assertThat(node.stage("db")).isEqualTo(Hold.Stage.RELEASING);

        node.live(Duration.ofNanos(3 * STEP));

        assertThat(node.guard("db")).isEqualTo(soon);
    }

    /** Once n2 has stopped it, a takeover counts from the new lease. */
    @Test
    void aStopThatHasBegunGetsMoreTimeWhenNoOtherNodeMayClaim() {
        var node = restarted(OneNode.START + OneNode.GUARDED + 2 * STEP);
        node.story.ran(probe("n2", 1, "db"), 0);
        node.given(fresh(probe("n1", 2, "db"))).ended(1, ExitCode.OK);
        node.commit();
        node.live(Duration.ofNanos(5 * STEP));
        long first = node.all(NodeEffect.Isolate.class).getFirst().deadlineBootNanos();

        node.story.adopt(fresh(Story.stop("n2", 1, "db")));
        node.observeState();
        assertThat(node.all(NodeEffect.Postpone.class)).isEmpty();

        node.story.ended(1, 0);
        node.observeState();
        assertThat(node.effects.getFirst()).isInstanceOf(NodeEffect.Instruct.class);
        assertThat(node.all(NodeEffect.Postpone.class)).singleElement()
                .matches(later -> later.deadlineBootNanos() > first
                        && later.deadlineBootNanos() < node.guard("db"));

        node.isolated("db");
        assertThat(node.stage("db")).isEqualTo(Hold.Stage.RUNNING);
    }

    @Test
    void anotherResourceStartsWithoutWaitingForTheProbe() {
        var node = restarted(MINUTE);
        node.story.configure(primitive("web"));
        node.story.adopt(fresh(probe("n1", 2, "db")), fresh(start("n1", 2, "web")));

        node.observeState();

        assertThat(node.begun()).contains("start web");
        assertThat(node.guard("db")).isEqualTo(MINUTE);
        assertThat(node.guard("web")).isEqualTo(node.now + OneNode.GUARDED);
    }

    /** The log extends only this incarnation's waits. */
    @Test
    void requestsNoRestartWhileAnOldDeadlineRuns() {
        var node = probing(restarted(MINUTE));

        node.tell(new NodeEvent.RestartAsked());

        assertThat(node.commands()).noneMatch(Command.NodeRestarting.class::isInstance);
    }

    /** The log knows of nothing that this incarnation runs, until the DC has asked for the probes. */
    @Test
    void doesNotLeaveBeforeItHasLookedForWhatItInherited() {
        var node = restarted(MINUTE);

        node.tell(new NodeEvent.LeaveAsked());
        node.story.apply(node.submitted().getLast().command());
        node.observeState();

        assertThat(node.commands()).isEmpty();
    }

    @Test
    void whatNeedsFencingHasItsQuorumGraceFromTheNewestLease() {
        var before = OneNode.member();
        before.story.configure(primitive("data", "isolation", "fence"));
        var node = before.running("data").restarted(new Inheritance(before.orders(), Set.of()));
        node.live(Duration.ofSeconds(70));

        node.pass(Duration.ofSeconds(59));
        assertThat(node.stage("data")).isEqualTo(Hold.Stage.RUNNING);

        node.pass(Duration.ofSeconds(2));
        assertThat(node.stage("data")).isEqualTo(Hold.Stage.RELEASING);
    }

    @Test
    void withoutAnyLeaseThatQuorumGraceCountsFromTheStartOfTheDaemon() {
        var node = OneNode.member();
        node.story.configure(primitive("data", "isolation", "fence"));
        var orders = node.running("data").orders();
        node.local = LocalState.initial(new LocalState.Self(node.local.self().name(), "life-n1-2",
                Story.TRAITS, new Inheritance(orders, Set.of()), LocalState.Pausing.POSSIBLE));
        node.observeState();

        node.pass(Duration.ofSeconds(59));
        assertThat(node.stage("data")).isEqualTo(Hold.Stage.RUNNING);

        node.pass(Duration.ofSeconds(1));
        assertThat(node.stage("data")).isEqualTo(Hold.Stage.RELEASING);
    }

    @Test
    void whatTheGuardianHasKilledIsLeftToTheProbe() {
        var node = probing(restarted(OneNode.START - 1));

        assertThat(node.local.holds().all()).isEmpty();
        assertThat(node.begun()).contains("monitor db");
    }

    /** Killing processes does not demote a device. */
    @Test
    void aPromotionThatIsNeverReportedIsDemotedAtItsDeadline() {
        var before = OneNode.member();
        before.story.configure(primitive("disk"), Story.clone("disks", "disk", "promotable", "true"));
        before.running("disk").given(fresh(Story.promote("n1", 1, "disk")));
        var node = before.restarted(OneNode.START + OneNode.GUARDED);

        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.Isolate.class)).singleElement().asString().contains("resource=disk")
                .contains("action=DEMOTE");
    }

    @Test
    void aStartThatWaitsForItsProbeDoesNotEndTheGuardOfWhatWasPromoted() {
        var before = OneNode.member();
        before.story.configure(primitive("disk"), Story.clone("disks", "disk", "promotable", "true"));
        before.running("disk").given(fresh(Story.promote("n1", 1, "disk")));
        var node = before.restarted(MINUTE);

        node.story.adopt(fresh(probe("n1", 2, "disk")), fresh(start("n1", 2, "disk"), 1));
        node.observeState();

        assertThat(node.begun()).isEqualTo("monitor disk");
        assertThat(node.guard("disk")).isLessThanOrEqualTo(MINUTE);
    }

    @Test
    void aFailedProbeOfWhatTheGuardianHasKilledHoldsUpNoOtherStart() {
        var node = probing(restarted(OneNode.START - 1));
        node.ended(1, ExitCode.ERROR);
        node.commit();
        node.ended(2, ExitCode.NOT_RUNNING);
        node.commit();

        node.story.adopt(fresh(start("n1", 2, "slow")));
        node.observeState();

        assertThat(node.begun()).isEqualTo("start slow");
    }
}
