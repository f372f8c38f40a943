package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.ExitCode;
import org.quorate.membership.Owner;
import org.quorate.model.Role;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** A node's half of a live migration. */
class MigratingTest {

    private final OneNode node = OneNode.member();
    private final Story story = node.story;

    private static Run half(Task task, String node, String source, String target) {
        return new Run(n(node), i(1), r("db"), task, Duration.ZERO, Role.STARTED, Duration.ofSeconds(20),
                Map.of(Run.SOURCE, source, Run.TARGET, target));
    }

    @Test
    void migrateToGetsTheTargetNode() {
        node.running("db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n1", "n1", "n2")),
                fresh(half(Task.MIGRATE_FROM, "n2", "n1", "n2"), 1));

        node.observeState();

        assertThat(node.begun()).isEqualTo("migrate_to db");
        assertThat(node.all(NodeEffect.RunAction.class).getFirst().call().meta())
                .containsEntry("migrate_source", "n1").containsEntry("migrate_target", "n2");
    }

    @Test
    void doesNotMigrateToAnEndedIncarnation() {
        node.running("db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n1", "n1", "n2")),
                fresh(half(Task.MIGRATE_FROM, "n2", "n1", "n2"), 1));
        story.apply(Story.lost("n2", 1));
        story.apply(Story.joined("n2", 2));

        node.observeState();

        assertThat(node.begun()).isEmpty();
        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResult.class,
                result -> assertThat(result.result().status()).isEqualTo(OpRecord.Status.COULD_NOT_RUN));
    }

    /** The source is an owner until its stop, which comes later. */
    @Test
    void runsMigrateFromAfterTheSourcesMigrateTo() {
        handedOver();

        assertThat(node.begun()).isEqualTo("migrate_from db");
    }

    private void handedOver() {
        story.started("n2", 1, "db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n2", "n2", "n1")),
                fresh(half(Task.MIGRATE_FROM, "n1", "n2", "n1"), 1));
        node.observeState();
        assertThat(node.begun()).isEmpty();

        story.ended(1, 0);
        node.observeState();
    }

    @Test
    void isolatesAnIncomingMigrationWhenTheLeaseEnds() {
        story.started("n2", 1, "db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n2", "n2", "n1")),
                fresh(half(Task.MIGRATE_FROM, "n1", "n2", "n1"), 1));
        node.observeState();

        node.tell(new NodeEvent.LeaseEnded(i(1), "cut off"));

        assertThat(node.isolated()).isEqualTo("db");
    }

    /** The source may not know that it is lost, and still send the service. */
    @ParameterizedTest
    @ValueSource(strings = {"stop", "monitor"})
    void theTargetReportsNothingStoppedWhileALostSourceMayStillAct(String action) {
        story.started("n2", 1, "db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n2", "n2", "n1")),
                fresh(half(Task.MIGRATE_FROM, "n1", "n2", "n1"), 1));
        story.apply(Story.lost("n2", 1));
        story.adopt(fresh(action.equals("stop") ? Story.stop("n1", 1, "db") : Story.probe("n1", 1, "db")));

        node.observeState();

        assertThat(node.begun()).isEmpty();
        var question = node.all(NodeEffect.Ask.class).getFirst().question();
        assertThat(question.owners()).containsExactly(new Owner(n("n2"), i(1)));

        node.tell(new NodeEvent.TakeoverCleared(story.action(1).id(), question.id()));

        assertThat(node.begun()).isEqualTo(action + " db");
    }

    /** Each would wait for ever for the other, whose probe is the only thing that clears it. */
    @Test
    void aTargetDoesNotWaitForAnotherLostTarget() {
        story.apply(Story.joined("n3", 1));
        story.started("n2", 1, "db");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n2", "n2", "n3")),
                fresh(half(Task.MIGRATE_FROM, "n3", "n2", "n3"), 1));
        story.ended(1, 1);
        story.adopt(fresh(Story.stop("n3", 1, "db")), fresh(half(Task.MIGRATE_TO, "n2", "n2", "n1")),
                fresh(half(Task.MIGRATE_FROM, "n1", "n2", "n1"), 1, 2));
        story.ended(2, 0);
        story.apply(Story.lost("n3", 1));
        story.adopt(fresh(Story.probe("n1", 1, "db")));

        node.observeState();

        assertThat(story.resource("db").owners()).filteredOn(PossibleOwner::isArriving).hasSize(2);
        assertThat(node.begun()).isEqualTo("monitor db");
    }

    @Test
    void migrateFromRecordsTheParameterDigest() {
        handedOver();

        node.ended(2, ExitCode.OK);

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResult.class,
                result -> assertThat(result.result().digest()).isNotEmpty());
    }

    /** That node is not fenced any more, so a wait for its old incarnation would never end. */
    @Test
    void migrateFromRunsWhenASourceThatNeedsFencingIsBack() {
        var target = OneNode.member();
        target.story.configure(Story.primitive("db", "isolation", "fence")).started("n2", 1, "db")
                .migrate("n2", "n1");
        target.story.ended(1, 0);
        target.story.apply(Story.lost("n2", 1));
        target.story.apply(Story.joined("n2", 2, Story.TRAITS));

        target.observeState();

        assertThat(target.begun()).isEqualTo("migrate_from db");
    }

    @Test
    void aTargetDoesNotLeaveWhileTheServiceMayHaveArrived() {
        story.started("n2", 1, "db").migrate("n2", "n1");
        story.adopt(Story.carried(story.action(1)));
        story.ended(1, 0);
        node.tell(new NodeEvent.LeaveAsked());
        story.apply(node.commands().getFirst());

        node.observeState();

        assertThat(node.commands()).noneMatch(Command.NodeLeft.class::isInstance);
        assertThat(node.live(Duration.ofSeconds(5))).noneMatch(Command.NodeLeft.class::isInstance);
    }
}
