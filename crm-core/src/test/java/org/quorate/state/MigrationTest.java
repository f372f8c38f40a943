package org.quorate.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.Role;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.OpRecord.Status;
import org.quorate.state.ownership.FeatureLevel;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** Tests the live migration of a resource from n1 to n2. */
class MigrationTest {

    private final Story story = Story.ofMembers(3).started("n1", 1, "db");

    private static Run half(Task task, String node) {
        return new Run(n(node), i(1), r("db"), task, Duration.ZERO, Role.STARTED, Duration.ofSeconds(20),
                Map.of(Run.SOURCE, "n1", Run.TARGET, "n2"));
    }

    private Outcome migrate() {
        return story.adopt(fresh(half(Task.MIGRATE_TO, "n1")), fresh(half(Task.MIGRATE_FROM, "n2"), 1),
                fresh(stop("n1", 1, "db"), 2));
    }

    @Test
    void bothNodesAreOwnersUntilTheSourceStops() {
        migrate();
        assertThat(story.owners("db")).isEqualTo("n1#1 n2#1");

        story.ended(1, 0);
        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Inactive());
        assertThat(story.owners("db")).isEqualTo("n1#1 n2#1");

        story.ended(2, 0);
        story.ended(3, 0);
        assertThat(story.activity("db", "n2")).isEqualTo(new Activity.Active(Role.STARTED));
        assertThat(story.resource("db").on(n("n2")).operations()).containsOnlyKeys("start_0");
        assertThat(story.owners("db")).isEqualTo("n2#1");
    }

    @Test
    void onlyFencingClearsTheTargetBeforeMigrateFrom() {
        migrate();
        story.ended(1, 0);
        assertThat(isolationOfTheTarget()).isEqualTo("arriving");

        story.ended(2, 0);

        assertThat(isolationOfTheTarget()).isEqualTo("guardian");
    }

    private String isolationOfTheTarget() {
        return story.resource("db").owners().stream().filter(owner -> owner.node().equals(n("n2")))
                .findFirst().orElseThrow().isolationWord();
    }

    @Test
    void refusesMigrateToWithoutMigrateFrom() {
        assertThat(story.adopt(fresh(half(Task.MIGRATE_TO, "n1")))).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void refusesMigrateFromWithoutMigrateTo() {
        assertThat(story.adopt(fresh(half(Task.MIGRATE_FROM, "n2")))).isInstanceOf(Outcome.Refused.class);
        assertThat(story.adopt(fresh(half(Task.MIGRATE_TO, "n1")), fresh(half(Task.MIGRATE_FROM, "n2"), 1),
                fresh(start("n3", 1, "db"), 1))).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aFailedMigrationNeedsRecovery() {
        migrate();

        story.ended(1, 1);

        assertThat(story.activity("db", "n1"))
                .isEqualTo(new Activity.Failing(Role.STARTED, "migrate_to_0"));
    }

    @Test
    void aMigrationThatNeverBeganLeavesTheResourceRunning() {
        story.adopt(fresh(monitor("n1", 1, "db")));
        story.ended(1, 0);
        migrate();
        var action = story.action(1).id();

        story.apply(new Command.ActionResult(action, n("n1"), i(1),
                new OpRecord(action, 1, Status.COULD_NOT_RUN, NOON, Duration.ZERO, "", ""), NOON));

        assertThat(story.activity("db", "n1")).isEqualTo(new Activity.Active(Role.STARTED));
        assertThat(story.resource("db").on(n("n1")).operations()).containsOnlyKeys("start_0");
        assertThat(story.state().progress().ending(action)).contains(Progress.Ending.FAILED);
    }

    /** The migration may have reached the target after its reboot. */
    @Test
    void aTargetThatRebootedStaysAPossibleOwnerUntilItIsProbed() {
        var first = Story.ofMembers(1).started("n1", 1, "db");
        first.apply(Story.joined("n2", 1, booted("first")));
        first.adopt(fresh(half(Task.MIGRATE_TO, "n1")), fresh(half(Task.MIGRATE_FROM, "n2"), 1));
        first.ended(1, 0);

        first.apply(Story.joined("n2", 2, booted("second")));
        assertThat(first.owners("db")).isEqualTo("n1#1 n2#1(lost)");

        first.adopt(fresh(Story.probe("n2", 2, "db")));
        first.ended(1, 7);
        assertThat(first.owners("db")).isEqualTo("n1#1");
    }

    /** The service may have arrived without the target's daemon knowing, so its guardian would not end it. */
    @Test
    void aStartInPlaceOfMigrateFromIsCoveredByTheGuardianOnlyOnceItHasSucceeded() {
        var first = Story.ofMembers(1).started("n1", 1, "db");
        first.apply(Story.joined("n2", 1, booted("first")));
        first.adopt(fresh(half(Task.MIGRATE_TO, "n1")), fresh(half(Task.MIGRATE_FROM, "n2"), 1));
        first.adopt(Story.carried(first.action(1)));
        first.ended(1, 0);

        first.adopt(fresh(Story.stop("n1", 1, "db")), fresh(Story.start("n2", 1, "db"), 1));
        first.ended(1, 0);
        assertThat(first.state().resource(Story.r("db")).owners()).extracting(PossibleOwner::isolationWord)
                .containsExactly("arriving");

        first.ended(2, 0);
        assertThat(first.state().resource(Story.r("db")).owners()).extracting(PossibleOwner::isolationWord)
                .containsExactly("guardian");
    }

    private static NodeStatus.Traits booted(String boot) {
        return new NodeStatus.Traits(NodeStatus.Kind.NODE, Isolation.GUARDIAN, FeatureLevel.NEWEST,
                new Boot("machine", boot));
    }
}
