package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.group;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.joined;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.LocalState.Phase;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Tests the isolation of a node whose lease ends. */
class LeaseEndTest {

    private final OneNode node = OneNode.member().stopping();
    private final Story story = node.story;

    private OneNode withGroupAndAddress() {
        story.configure(primitive("ip"), primitive("web"), group("site", "ip", "web"),
                primitive("vip", "exclusivity", "at-least-one"));
        return node.running("db").running("ip").running("web").running("vip");
    }

    @Test
    void isolatesAtMostOneResourcesInReverseOrder() {
        withGroupAndAddress();

        node.pass(OneNode.LEASE);

        assertThat(node.isolated()).isEqualTo("db | web ip");
        assertThat(node.local.phase()).isInstanceOf(Phase.Joining.class);
    }

    /** The membership layer may request the longer lease before the controller learns of the change. */
    @Test
    void keepsResourcesIfALongerLeaseArrivesBeforeItsConfiguration() {
        node.running("db");
        story.apply(story.edit(property("failure-detection", "10s")));
        var longer = Duration.ofSeconds(6);

        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + longer.toNanos(), longer));
        node.observeState();
        node.pass(longer.minusMillis(1));

        assertThat(node.isolated()).isEmpty();
        node.pass(Duration.ofMillis(1));
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void aRenewalThatWaitedDuringALongStepCountsBeforeTheTimer() {
        node.running("db");
        node.now += OneNode.GUARDED - 1;
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + OneNode.LEASE.toNanos()), new NodeEvent.Woken());
        assertThat(node.isolated()).isEmpty();
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED);
    }

    @Test
    void afterTheGuardiansTimeNeitherARenewalNorARefusedStartCounts() {
        story.adopt(Story.fresh(Story.start("n1", 1, "db")));
        node.observeState();
        node.now += OneNode.GUARDED;
        node.tell(new NodeEvent.LeaseHeld(i(1), node.now + OneNode.LEASE.toNanos()),
                new NodeEvent.ActionEnded(story.action(1).id(), new AgentOutcome.CouldNotRun("too late"),
                        Duration.ZERO),
                new NodeEvent.Woken());
        assertThat(node.isolated()).isEqualTo("db");
        assertThat(node.submitted()).isEmpty();
    }

    @Test
    void isolatesWhenTheLeaseEnds() {
        node.running("db");

        node.tell(new NodeEvent.LeaseEnded(i(1), "lost"));

        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void ignoresTheLeaseEndOfAnotherIncarnation() {
        node.running("db");

        node.tell(new NodeEvent.LeaseEnded(i(7), "lost"));

        assertThat(node.isIn(Intent.STAY)).isTrue();
    }

    @Test
    void killsARunningStartAndIsolatesItsResource() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();

        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.KillAction.class))
                .containsExactly(new NodeEffect.KillAction(story.action(1).id()));
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void isolatesAResourceWhoseStartIsNotYetCommitted() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);

        node.pass(OneNode.LEASE);

        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void isolatesFirstAfterALongPause() {
        node.running("db");
        story.configure(primitive("web"));
        story.adopt(fresh(start("n1", 1, "web")));
        node.now += Duration.ofMinutes(1).toNanos();

        node.observeState();

        assertThat(node.begun()).isEmpty();
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void theBudgetRunsFromTheEndOfTheLease() {
        node.running("db");
        var end = node.local.lease().untilBootNanos();
        node.now += Duration.ofSeconds(1).toNanos();

        node.tell(new NodeEvent.Woken());

        assertThat(node.all(NodeEffect.Isolate.class).getFirst().deadlineBootNanos())
                .isEqualTo(end + OneNode.BUDGET.multipliedBy(3).dividedBy(5).toNanos());
    }

    @Test
    void staysAMemberIfThereIsNothingToIsolate() {
        node.pass(Duration.ofMinutes(1));
        assertThat(node.isIn(Intent.STAY)).isTrue();

        node.tell(new NodeEvent.LeaseEnded(i(1), "why"));
        assertThat(node.isIn(Intent.STAY)).isTrue();
    }

    @Test
    void doesNotIsolateAStoppedResource() {
        node.running("db");
        story.adopt(fresh(stop("n1", 1, "db")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        node.commit();

        node.pass(OneNode.LEASE);

        assertThat(node.isIn(Intent.STAY)).isTrue();
        assertThat(node.local.actions().started()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"freeze", "ignore"})
    void keepsEverythingWhereThePolicySaysSo(String policy) {
        node.running("db");
        story.apply(story.edit(property("no-quorum-policy", policy)));
        node.observeState();

        node.pass(OneNode.LEASE);

        assertThat(node.isIn(Intent.STAY)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void isolatesWhatIsAtMostOneWhenAVoterOrTheLogCallsItLost(boolean isByAVoter) {
        withGroupAndAddress();
        story.apply(lost("n1", 1));

        node.tell(isByAVoter ? new NodeEvent.DeclaredLost(i(1)) : new NodeEvent.Applied(story.state()));

        assertThat(node.isolated()).isEqualTo("db | web ip");
    }

    /** It has no terms yet, so the others must fence this node, and it loses nothing by running on. */
    @Test
    void keepsWhatItHasJustFoundWhenTheLogShowsItLost() {
        node.given(fresh(probe("n1", 1, "db"))).ended(1, ExitCode.OK);
        node.commit();
        story.apply(lost("n1", 1));

        node.observeState();
        node.pass(OneNode.LEASE);

        assertThat(node.isolated()).isEmpty();
        assertThat(story.owner("db", "n1").requiresFencing()).isTrue();
    }

    @Test
    void isolatesWhenAnotherDaemonJoinsUnderItsName() {
        node.running("db");
        var before = story.state();
        story.apply(joined("n1", 2));
        assertThat(before.nodes()).isNotEqualTo(story.state().nodes());

        node.observeState();

        assertThat(node.local.phase()).isNotInstanceOf(Phase.In.class);
    }

    @Test
    void comesBackUnderANewIncarnationAfterAHoldOff() {
        node.running("db");
        node.pass(OneNode.LEASE);

        node.isolated("db");
        node.observeState();
        assertThat(node.local.phase()).isInstanceOf(Phase.Joining.class);
        node.pass(OneNode.LEASE.plus(OneNode.BUDGET).minusMillis(1));
        assertThat(node.commands()).isEmpty();
        node.pass(Duration.ofMillis(1));

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.NodeJoined.class,
                again -> assertThat(again.incarnation()).isEqualTo(i(2)));
    }

    @Test
    void aLeavingNodeExitsAfterIsolation() {
        node.running("db");
        node.tell(new NodeEvent.LeaveAsked());
        node.pass(OneNode.LEASE);

        node.isolated("db");

        assertThat(node.local.phase()).isEqualTo(new Phase.Gone());
        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
    }
}
