package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.model.Constraint;
import org.quorate.model.Extras;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Request;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** A globally unique clone with one promoted instance. */
class PromotedInstancesPlanTest {

    private static final int PROMOTED = 8;

    private final Story story = Story.ofMembers(3);

    @BeforeEach
    void promotedOnTheFirstNodeRatherThanOnAnother() {
        story.configure(primitive("a"), Story.clone("c", "a", "globally-unique", "true", "promotable", "true",
                "clone-max", "3"));
        prefer("n1", 50);
        prefer("n2", 20);
        prefer("n3", 10);
        settle();
    }

    private void prefer(String node, int score) {
        story.apply(story.edit(new ConfigurationEdit.PutConstraint(new Constraint.Location(r("on-" + node),
                r("c"), new Constraint.Preference.OfNode(n(node), new Score(score)),
                Extras.NONE.with("role", "Promoted")))));
    }

    /** Runs until the cluster is idle. All actions succeed, and probes confirm the known state. */
    private List<String> settle() {
        return Settling.settle(story, this::exit).stream()
                .map(run -> run.task().word() + " " + run.resource() + " " + run.node()).toList();
    }

    private int exit(Work.Run run) {
        if (run.isProbe()) {
            return story.state().resource(run.resource()).on(run.node()).activity() instanceof Activity.Active
                    ? 0
                    : 7;
        }
        return run.isRecurring() && run.role() == Role.PROMOTED ? PROMOTED : 0;
    }

    private String promoted() {
        var promoted = new TreeMap<String, String>();
        story.state().resources().forEach((id, status) -> status.nodes().forEach((node, known) -> {
            if (known.activity().equals(new Activity.Active(Role.PROMOTED))) {
                promoted.put(node.value(), id.value());
            }
        }));
        return promoted.keySet().toString();
    }

    @Test
    void promotesOneInstance() {
        assertThat(promoted()).isEqualTo("[n1]");
    }

    @Test
    void promotesAnotherInstanceWhenThePreferredNodeChanges() {
        prefer("n3", 70);

        var done = settle();

        assertThat(promoted()).isEqualTo("[n3]");
        assertThat(done.getFirst()).startsWith("demote").endsWith("n1");
    }

    @Test
    void aMoveAppliesToThePromotedInstance() {
        var move = new Command.MoveResource("k", r("c"), n("n3"), Story.NOON.plusSeconds(60), Story.NOON);
        assertThat(Explain.moveObstacles(story.state(), Story.NOON, move)).isEmpty();
        story.apply(move);

        settle();

        assertThat(promoted()).isEqualTo("[n3]");
        assertThat(story.resource("c").requests()).noneMatch(Request.Move.class::isInstance);
    }

    @Test
    void anotherIsPromotedWhenTheNodeIsLost() {
        story.apply(Story.lost("n1", 1));

        settle();

        assertThat(promoted()).isEqualTo("[n2]");
    }

    @Test
    void aPossiblyPromotedInstanceIsProbedFirst() {
        prefer("n3", 70);
        var moving = Scheduler.schedule(story.state(), Story.NOON).transition();
        story.apply(new Command.AdoptTransition(moving, Story.NOON));
        moving.actions().stream()
                .filter(action -> action.work() instanceof Work.Run run
                        ? run.task() == Work.Task.DEMOTE
                        : action.after().isEmpty())
                .forEach(action -> story.apply(Story.result(action, 0)));
        prefer("n3", 10);

        settle();

        assertThat(promoted()).isEqualTo("[n1]");
    }
}
