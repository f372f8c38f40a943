package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.model.Role;
import org.quorate.state.Command;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;

/** A node sends a resource on only after the log knows that it has arrived there. */
class SecondMigrationTest {

    private final Story story = Story.ofMembers(3);

    private static Run half(Task task, String node) {
        return new Run(n(node), i(1), r("vm"), task, Duration.ZERO, Role.STARTED, Story.TIMEOUT,
                Map.of(Run.SOURCE, "n1", Run.TARGET, "n2"));
    }

    @BeforeEach
    void migrateToTheSecondNode() {
        story.configure(Story.primitive("vm", "allow-migrate", "true"));
        for (var node : List.of("n1", "n2", "n3")) {
            story.adopt(fresh(Story.probe(node, 1, "vm")));
            story.ended(1, 7);
        }
        story.started("n1", 1, "vm");
        story.adopt(fresh(half(Task.MIGRATE_TO, "n1")), fresh(half(Task.MIGRATE_FROM, "n2"), 1),
                fresh(Story.stop("n1", 1, "vm"), 2));
        story.ended(1, 0);
    }

    private List<Task> plannedWhenTheTargetLeaves() {
        story.apply(new Command.NodeLeaving(n("n2"), i(1), Story.NOON));
        return Scheduler.schedule(story.state(), Story.NOON).transition().actions().stream().map(Action::work)
                .map(Run.class::cast).filter(run -> run.node().equals(n("n2")) && !run.isProbe())
                .filter(run -> !run.isRecurring()).map(Run::task).toList();
    }

    @Test
    void anUnreportedArrivalIsAwaited() {
        assertThat(plannedWhenTheTargetLeaves()).containsExactly(Task.MIGRATE_FROM);
    }

    /** A start that was adopted before the report keeps the node a target, even if it never runs. */
    @Test
    void aNodeThatStillCountsAsATargetStopsInstead() {
        story.adopt(carried(story.action(2)), fresh(Story.stop("n1", 1, "vm"), 1),
                fresh(Story.start("n2", 1, "vm"), 2));
        story.ended(1, 0);
        story.adopt(carried(story.action(2)));
        story.ended(1, 0);
        assertThat(story.resource("vm").owners()).singleElement().matches(PossibleOwner::isArriving);

        assertThat(plannedWhenTheTargetLeaves()).containsExactly(Task.STOP);
    }

    @Test
    void aReportedArrivalMigratesOn() {
        story.ended(2, 0);
        story.ended(3, 0);

        assertThat(plannedWhenTheTargetLeaves()).containsExactly(Task.MIGRATE_TO, Task.STOP);
    }
}
