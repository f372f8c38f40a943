package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.property;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.membership.MembershipView;
import org.quorate.node.LocalState.Intent;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Hold.Stage;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Silence;
import org.quorate.state.Story;

/** What a node with graces does without a lease. Killing ends {@code db}; {@code data} needs fencing. */
class PatienceTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story.configure(primitive("data", "isolation", "fence"));

    private void paused() {
        node.running("db").pass(OneNode.LEASE);
        node.tell(new NodeEvent.Paused(r("db"), true));
    }

    @Test
    void pausesAndResumesInTheSameIncarnation() {
        node.running("db").pass(OneNode.LEASE);
        assertThat(node.all(NodeEffect.Pause.class)).containsExactly(new NodeEffect.Pause(r("db")));
        node.tell(new NodeEvent.Paused(r("db"), true));
        node.pass(Duration.ofSeconds(30));
        assertThat(node.guard("db")).isEqualTo(Hold.NEVER);

        node.renew();

        assertThat(node.effects.getFirst()).isInstanceOf(NodeEffect.Instruct.class);
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED);
        assertThat(node.all(NodeEffect.Resume.class)).hasSize(1);
        assertThat(node.isIn(Intent.STAY)).isTrue();
    }

    @Test
    void stopsWhatIsInTheMiddleOfAnAction() {
        story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();

        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.KillAction.class)).hasSize(1);
        assertThat(node.all(NodeEffect.Pause.class)).isEmpty();
        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void stopsWhatCouldNotBePaused() {
        node.running("db").pass(OneNode.LEASE);

        node.tell(new NodeEvent.Paused(r("db"), false));

        assertThat(node.isolated()).isEqualTo("db");
    }

    @Test
    void endsAPauseAfterQuorumGrace() {
        paused();

        node.pass(Duration.ofSeconds(60));

        assertThat(node.isolated()).isEqualTo("db");
        assertThat(node.stage("db")).isEqualTo(Stage.KILLED);
    }

    @Test
    void leavesWhatNeedsFencingAloneAndThenGivesItsStopItsOwnTime() {
        node.running("data").pass(OneNode.LEASE.plusSeconds(59));
        assertThat(node.isolated()).isEmpty();
        assertThat(node.guard("data")).isEqualTo(Hold.NEVER);

        node.pass(Duration.ofSeconds(1));

        assertThat(node.all(NodeEffect.Isolate.class)).singleElement()
                .extracting(NodeEffect.Isolate::deadlineBootNanos).isEqualTo(Hold.NEVER);
    }

    @Test
    void neverTouchesWhatIsInMaintenance() {
        node.running("db");
        story.apply(story.edit(property("maintenance-mode", "true")));
        node.observeState();

        node.pass(Duration.ofHours(1));
        assertThat(node.stage("db")).isEqualTo(Stage.RUNNING);
        node.tell(new NodeEvent.LeaveAsked());

        assertThat(node.isolated()).isEmpty();
        assertThat(node.all(NodeEffect.Exit.class)).hasSize(1);
        assertThat(node.guard("db")).isEqualTo(Hold.NEVER);
    }

    @Test
    void confirmsShorterTermsOnlyAfterTheGuardianHasThemAndTheResourceIsExamined() {
        node.running("db");
        story.apply(story.edit(property("maintenance-mode", "true")));
        story.apply(story.edit(property("maintenance-mode", "false")));
        long index = story.state().position().index();

        node.observeState();
        assertThat(node.commands()).isEmpty();
        assertThat(node.all(NodeEffect.Examine.class))
                .containsExactly(new NodeEffect.Examine(index, Set.of(r("db"))));
        node.tell(new NodeEvent.Examined(index, Set.of()));
        node.commit();

        assertThat(story.resource("db").owners().getFirst().requiresFencing()).isFalse();
    }

    /** The hold of the second resource is still held over while the batch is handled. */
    @Test
    void aLateExaminationSaysNothingOfAResourceThatWasFoundSince() {
        story.configure(primitive("db", "grace", "5s"), primitive("web", "grace", "5s"));
        node.running("db").running("web");
        story.apply(lost("n1", 1));
        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")), fresh(probe("n1", 2, "web")));
        node.observeState();
        story.ended(1, 0);
        node.observeState();
        long examined = story.state().position().index();
        story.ended(2, 0);

        node.tell(new NodeEvent.Applied(story.state()), new NodeEvent.Examined(examined, Set.of()));

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.TermsTaken.class,
                taken -> assertThat(taken.unguarded()).isEmpty());
    }

    @Test
    void answersTheProbeOfAPausedResourceFromItsHoldAndResumesItOnceItIsGivenBack() {
        paused();
        story.apply(lost("n1", 1));
        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")));

        node.observeState();
        assertThat(node.begun()).isEmpty();
        assertThat(node.stage("db")).isEqualTo(Stage.PAUSED);
        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResult.class,
                result -> assertThat(result.result().status()).isEqualTo(OpRecord.Status.PAUSED));
        node.commit();

        assertThat(node.stage("db")).isEqualTo(Stage.RESUMING);
    }

    @Test
    void neverResumesWhatAnotherNodeHasRunAndStopped() {
        paused();
        story.apply(lost("n1", 1));
        story.started("n2", 1, "db").adopt(fresh(stop("n2", 1, "db")));
        story.ended(1, 0);

        node.observeState();

        assertThat(node.isolated()).isEqualTo("db");
        assertThat(node.stage("db")).isEqualTo(Stage.KILLED);
    }

    @Test
    void aLostNodeKeepsItsGraceAndItsOldDeadlineUntilTheResourceIsGivenBack() {
        story.configure(primitive("db", "grace", "5s"));
        node.running("db");
        long deadline = node.guard("db");
        node.pass(Duration.ofSeconds(3));
        story.apply(lost("n1", 1));

        node.rejoin();
        story.adopt(fresh(probe("n1", 2, "db")));
        node.observeState();
        assertThat(node.guard("db")).isEqualTo(deadline);
        node.ended(1, ExitCode.OK);
        node.commit();

        assertThat(node.stage("db")).isEqualTo(Stage.RUNNING);
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED + Duration.ofSeconds(5).toNanos());
    }

    @Test
    void anOperationRunsOnWhenTheNodeIsDeclaredLost() {
        story.adopt(fresh(start("n1", 1, "data")));
        node.observeState();

        node.tell(new NodeEvent.DeclaredLost(i(1)));

        assertThat(node.all(NodeEffect.KillAction.class)).isEmpty();
        assertThat(node.isolated()).isEmpty();
        assertThat(node.commands()).singleElement().isInstanceOf(Command.NodeJoined.class);
    }

    @Test
    void aNodeIsRejoiningOnlyWhileItIsHeard() {
        var detection = Duration.ofMillis(500);
        var heard = new TreeMap<>(Map.of(n("n2"), Duration.ofMillis(100), n("n3"), Duration.ofSeconds(5)));
        var view = new MembershipView(heard, new TreeMap<>(), Duration.ZERO, true);

        assertThat(Stream.of("n2", "n3", "n4")
                .filter(name -> JoinConditions.isRejoining(n(name), view, detection)))
                .containsExactly("n2");
    }

    @Test
    void aGraceEndsAlthoughTheLeaseLapsesEverySecond() {
        story.started("n2", 1, "data").apply(lost("n2", 1));
        node.observeState();
        var submitted = new ArrayList<Command>();

        for (int second = 0; second < 10; second++) {
            submitted.addAll(node.live(Duration.ofMillis(600)));
            node.pass(Duration.ofMillis(400));
        }

        assertThat(submitted).singleElement().isInstanceOf(Command.SilenceNoted.class);
    }

    @Test
    void aGraceAddsUpTheTimeWithALeaseAndCountsNoGap() {
        story.started("n2", 1, "data").apply(lost("n2", 1));
        node.observeState();
        node.live(Duration.ofSeconds(4));
        node.pass(Duration.ofSeconds(30));
        node.renew();

        assertThat(node.live(Duration.ofMillis(500))).isEmpty();
        assertThat(node.live(Duration.ofMillis(600))).singleElement()
                .isInstanceOfSatisfying(Command.SilenceNoted.class, noted -> {
                    assertThat(noted.node()).isEqualTo(n("n2"));
                    assertThat(noted.silence()).isEqualTo(new Silence.Lasted(Duration.ofSeconds(5)));
                });
    }
}
