package org.quorate.state.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.carried;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Refusals;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

/** What the log keeps while something may still run, and what it refuses meanwhile. */
class LeftoversTest {

    private static final int NOT_INSTALLED = 5;

    private final Story story = Story.ofMembers(2);

    /** An instance of a plain clone has no owner, so only its activity tells. */
    private void leaveAnInstance(int startExit, String then) {
        story.crm("clone dbs db").ran(start("n1", 1, "db"), startExit);
        switch (then) {
            case "stop" -> story.ran(stop("n1", 1, "db"), 0);
            case "failed stop" -> story.ran(stop("n1", 1, "db"), 1);
            default -> assertThat(then).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"0, '', true", "1, '', true", "0, failed stop, true", "0, stop, false"})
    void aDeletedInstanceIsKeptWhileItMayRun(int startExit, String then, boolean mayRun) {
        leaveAnInstance(startExit, then);

        story.delete("dbs", "db");

        assertThat(story.state().resources().containsKey(r("db"))).isEqualTo(mayRun);
    }

    @ParameterizedTest
    @CsvSource({"0, '', true", "1, '', true", "0, failed stop, true", "0, stop, false"})
    void anInstanceKeepsItsAgentWhileItMayRun(int startExit, String then, boolean mayRun) {
        leaveAnInstance(startExit, then);

        story.configure(Story.primitive("db", "ocf:quorate:Process", Map.of(), Map.of()));

        assertThat(story.last() instanceof Outcome.Refused).isEqualTo(mayRun);
    }

    @Test
    void aDeletionForgetsNothingOfTheOtherResources() {
        story.crm("primitive ip ocf:quorate:Dummy", "clone ips ip meta globally-unique=true clone-max=2",
                "primitive web ocf:quorate:Dummy", "group site web");
        story.ran(probe("n1", 1, "ip:0"), 7).ran(probe("n1", 1, "db"), 7).started("n1", 1, "web");
        story.apply(new Command.MoveResource("move", r("site"), n("n2"), NOON.plusSeconds(60), NOON));

        story.delete("db");

        assertThat(story.state().resources()).containsOnlyKeys(r("ip:0"), r("site"), r("web"));
    }

    @ParameterizedTest
    @CsvSource({"n1, false", "n2, true"})
    void aMissingAgentHasNothingToStopUnlessAnEarlierIncarnationHadIt(String owner, boolean hadNothing) {
        story.started(owner, 1, "db").apply(lost(owner, 1));
        story.apply(Story.joined("n1", 2, Story.TRAITS));
        story.ran(start("n1", 2, "db"), NOT_INSTALLED);

        assertThat(Refusals.hadNothingToStop(story.state(), stop("n1", 2, "db"),
                Story.record(story.action(1).id(), NOT_INSTALLED))).isEqualTo(hadNothing);
    }

    @Test
    void anAgentThatWentMissingAfterItSawTheServiceCannotStopIt() {
        story.ran(probe("n1", 1, "db"), 0).ran(start("n1", 1, "db"), NOT_INSTALLED)
                .ran(stop("n1", 1, "db"), NOT_INSTALLED);

        assertThat(story.owners("db")).isEqualTo("n1#1");
    }

    @Test
    void aStopEndsOnlyTheMonitorsOfItsOwnNode() {
        story.crm("clone dbs db").started("n1", 1, "db").started("n2", 1, "db")
                .adopt(fresh(monitor("n1", 1, "db")), fresh(monitor("n2", 1, "db")),
                        fresh(stop("n1", 1, "db")));

        story.ended(3, 0);

        assertThat(story.state().progress().hasEnded(story.action(1))).isTrue();
        assertThat(story.state().progress().hasEnded(story.action(2))).isFalse();
    }

    @Test
    void aFailureInABatchOutdatesTheDecisionsBeforeIt() {
        story.adopt(fresh(start("n1", 1, "db")));

        story.apply(new Command.ActionResults(List.of(Story.result(story.action(1), 1)), NOON));

        assertThat(story.state().position().relevant()).isEqualTo(story.state().position().index());
    }

    @Test
    void anActionIsCarriedOverOnceAndUnchanged() {
        story.adopt(fresh(start("n1", 1, "db")));
        var running = story.action(1);

        assertThat(story.adopt(carried(running), carried(running))).asString().contains("occurs twice");
        assertThat(story.adopt(new Story.Draft(stop("n1", 1, "db"), running.id(), List.of()))).asString()
                .contains("is neither new nor");
        var circle = new Action(running.id(), running.work(), List.of(running.id()), running.reason());
        assertThat(story.apply(new Command.AdoptTransition(new Transition(running.id().transition() + 1,
                story.state().position().index(), NOON, List.of(circle)), NOON))).asString()
                .contains("does not come before it");
    }

    @Test
    void aCancellationEndsOnlyTheMonitorThatItNames() {
        story.crm("clone dbs db").started("n1", 1, "db").started("n2", 1, "db").adopt(
                fresh(monitor("n1", 1, "db")),
                fresh(monitor("n2", 1, "db")),
                fresh(new Work.Cancel(n("n1"), i(1), r("db"), "monitor_10000")));

        story.ended(3, 0);

        assertThat(story.state().progress().hasEnded(story.action(1))).isTrue();
        assertThat(story.state().progress().hasEnded(story.action(2))).isFalse();
    }

    @Test
    void theRequestsOfADeletedGroupAndTheDefinitionOfWhatNeverRanAreForgotten() {
        story.crm("primitive web ocf:quorate:Dummy", "group site web").started("n1", 1, "web")
                .apply(new Command.MoveResource("move", r("site"), n("n2"), NOON.plusSeconds(60), NOON));

        story.delete("site");
        assertThat(story.state().resources()).containsOnlyKeys(r("web"));
        story.delete("db");
        assertThat(story.state().definition(r("db"))).isEmpty();
    }
}
