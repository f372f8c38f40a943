package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.history.ActionWords;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.ownership.Claims;
import org.quorate.state.ownership.OtherOwner;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;
import org.quorate.transition.Readiness;

/**
 * The node with the promoted instance is lost, and comes back with everything running while the promotion on
 * another node still waits for the takeover. That promotion cannot begin until the first node has let go.
 */
class ReturnedOwnerPlanTest {

    private static final int MOST_ACTIONS = 200;

    private final Story story = Story.ofMembers(3);
    private final List<String> done = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itLetsGoInOrderAndTheServiceRunsAgain(boolean notify) {
        story.delete("db");
        story.crm("primitive disk ocf:quorate:Dummy", "primitive fs ocf:quorate:Dummy",
                "clone disks disk meta promotable=true notify=" + notify,
                "colocation with inf: fs disks:Promoted", "order after Mandatory: disks:promote fs:start");
        story.set("n1", "master-disk", "10");
        story.set("n2", "master-disk", "5");
        Settling.settle(story, run -> run.expected().number());
        story.apply(Story.lost("n1", 1));
        play();
        assertThat(story.owners("disk")).contains("n1", "n2");

        story.apply(Story.joined("n1", 2, Story.TRAITS));
        play();

        assertThat(done).containsSubsequence("stop fs on n1", "demote disk on n1", "promote disk on n2",
                "start fs on n2");
    }

    /** The instances of a globally unique clone can share a node, but not the one promotion. */
    @Test
    void anInstanceThatIsFoundOnThePromotionsOwnNodeLetsGoFirstToo() {
        story.delete("db");
        story.crm("primitive disk ocf:quorate:Dummy",
                "clone disks disk meta promotable=true globally-unique=true clone-max=2 clone-node-max=2");
        for (var node : List.of("n1", "n2", "n3")) {
            story.ran(Story.probe(node, 1, "disk:0"), 7).ran(Story.probe(node, 1, "disk:1"), 7);
        }
        story.ran(Story.start("n2", 1, "disk:1"), 0).set("n2", "master-disk:1", "10");
        story.adopt(Story.fresh(Story.promote("n2", 1, "disk:1")),
                Story.fresh(Story.probe("n2", 1, "disk:0")));
        story.ended(2, 1);

        play();

        assertThat(done).containsSubsequence("stop disk:0 on n2", "promote disk:1 on n2");
    }

    /** Decides after every result, and ends the actions that a node would begin, until none is left. */
    private void play() {
        for (int count = 0; count < MOST_ACTIONS; count++) {
            var ready = decide().stream().filter(action -> !waitsForAnOwner(action)).toList();
            if (ready.isEmpty()) {
                return;
            }
            assertThat(ready).map(Action::work).as("what n1 may bring down at once")
                    .filteredOn(work -> work instanceof Run run && run.bringsDown()
                            && run.node().equals(n("n1")))
                    .hasSizeLessThan(2);
            var next = ready.getFirst();
            story.apply(Story.result(next, next.work() instanceof Run run ? exit(run) : 0));
            done.add(ActionWords.line(next.work()));
        }
        throw new AssertionError("it does not settle: " + done);
    }

    private List<Action> decide() {
        var decision = Scheduler.schedule(story.state(), NOON);
        if (decision.isNeeded(story.state())) {
            assertThat(story.apply(new Command.AdoptTransition(decision.transition(), NOON)))
                    .isInstanceOf(Outcome.Accepted.class);
        }
        return story.state().nodes().entrySet().stream().filter(node -> node.getValue().isMember())
                .flatMap(node -> Readiness.ready(story.state(), node.getKey(), node.getValue().incarnation(),
                        Set.of(), Set.of()).stream())
                .toList();
    }

    private boolean waitsForAnOwner(Action action) {
        return action.work() instanceof Run run && Claims.isExclusiveClaim(story.state(), run)
                && !OtherOwner.of(story.state(), run).isEmpty();
    }

    /** Only n1 is probed, and it still has what it had. */
    private static int exit(Run run) {
        return run.isProbe() ? run.resource().equals(Story.r("disk")) ? 8 : 0 : run.expected().number();
    }
}
