package org.quorate.decision;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.history.ActionWords;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Stories in which the DC must decide while one node cannot tell what it runs. */
class UnreportedNodePlanTest {

    private final Story story = Story.ofMembers(3);

    private void constrain(String... lines) {
        var reader = new ConfigurationLines();
        List.of(lines).forEach(line -> reader.read(line.split(" ")));
        reader.build().constraints()
                .forEach(one -> story.apply(story.edit(new ConfigurationEdit.PutConstraint(one))));
    }

    private void set(String node, String name, String value) {
        story.apply(
                new Command.SetAttributes(node + name, n(node), new TreeMap<>(Map.of(name, value)), NOON));
    }

    private void settle() {
        Settling.settle(story, run -> run.isProbe() ? 7 : run.expected().number());
    }

    private List<String> decide() {
        var transition = Scheduler.schedule(story.state(), NOON).transition();
        story.apply(new Command.AdoptTransition(transition, NOON));
        return transition.actions().stream().map(action -> ActionWords.line(action.work())).toList();
    }

    @Test
    void whatACondemnedNodeHasNotProbedStartsNowhereBeforeItsFencing() {
        story.configure(Story.primitive("db", "isolation", "fence"));
        settle();
        story.configure(Story.primitive("power", "stonith:fence_dummy", Map.of(), Map.of()));
        settle();
        assertThat(story.owners("db")).isEqualTo("n1#1");
        story.apply(Story.lost("n1", 1));
        story.apply(Story.joined("n1", 2, Story.TRAITS));

        set("n1", "terminate", "true");

        assertThat(decide()).anyMatch(line -> line.startsWith("fence n1"))
                .noneMatch(line -> line.startsWith("start db"));
    }

    private void dbRunsOnAPromotedDisk() {
        story.configure(Story.primitive("disk"), Story.clone("disks", "disk", "promotable", "true"));
        constrain("colocation with inf db disks:Promoted", "order after Mandatory disks:promote db:start");
        set("n1", "master-disk", "10");
        set("n2", "master-disk", "5");
        settle();
        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingIsDemotedUnderADependentThatMayStillRun(boolean isRefreshed) {
        dbRunsOnAPromotedDisk();
        story.adopt(Story.fresh(Story.stop("n1", 1, "db")));
        story.ended(1, 1);
        if (isRefreshed) {
            story.refresh("db");
        }

        story.configure(Story.clone("disks", "disk", "promotable", "true", "target-role", "Unpromoted"));

        assertThat(decide()).noneMatch(line -> line.startsWith("demote disk"));
    }

    @Test
    void whatNeedsAPromotedInstanceRunsOnWhileThatIsProbed() {
        dbRunsOnAPromotedDisk();

        story.apply(Story.lost("n1", 1));
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        story.adopt(Story.fresh(Story.probe("n1", 2, "db")), Story.fresh(Story.probe("n1", 2, "disk")));
        story.ended(1, 0);

        assertThat(decide()).contains("probe disk on n1").doesNotContain("stop db on n1");
    }

    @Test
    void whatNeedsAPromotedInstanceRunsOnWhileThatIsProbedAndAnotherInstanceRecovers() {
        dbRunsOnAPromotedDisk();
        story.refresh("disk");

        story.ended(decide().indexOf("probe disk on n2") + 1, 0);
        story.ended(decide().indexOf("monitor disk on n2") + 1, 1);

        assertThat(decide()).contains("probe disk on n1", "stop disk on n2").doesNotContain("stop db on n1");
    }

    @Test
    void nothingStartsOnAFailedResourceWhoseRecoveryWaitsForARestartingDaemon() {
        story.configure(Story.primitive("web", "target-role", "Stopped"));
        constrain("order after Mandatory db web");
        settle();
        story.apply(new Command.NodeRestarting(n("n1"), i(1), Command.NodeRestarting.WINDOW, NOON));
        var monitor = requireNonNull(story.resource("db").on(n("n1")).operations().get("monitor_10000"));
        story.apply(new Command.MonitorChanged(n("n1"), i(1), r("db"), "monitor_10000", 1,
                Story.record(monitor.action(), 1), NOON));

        story.configure(Story.primitive("web"));

        assertThat(decide()).noneMatch(line -> line.startsWith("start web"));
    }
}
