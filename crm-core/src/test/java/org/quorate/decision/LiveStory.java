package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.model.Constraint;
import org.quorate.model.Resource;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.OpRecord;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;
import org.quorate.transition.Readiness;

/** Three nodes whose DC decides after every event. The test chooses which action ends next. */
final class LiveStory {

    static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final int MOST_ACTIONS = 1000;

    final Story story = Story.ofMembers(3);
    /** The starts and stops so far, as in {@code start vip n1}. */
    final List<String> changes = new ArrayList<>();
    Instant now = Story.NOON.plusSeconds(3600);
    private int keys;

    LiveStory() {
        story.delete("db");
    }

    static Constraint prefers(String resource, String node, int score) {
        return new Constraint.Location(Story.r(resource + "-on-" + node), Story.r(resource),
                new Constraint.Preference.OfNode(Story.n(node), new Score(score)));
    }

    /** Commits resources, constraints and other edits together. */
    void load(List<?> objects) {
        var edits = objects.stream().map(object -> switch (object) {
            case Resource resource -> new ConfigurationEdit.PutResource(resource);
            case Constraint constraint -> new ConfigurationEdit.PutConstraint(constraint);
            default -> (ConfigurationEdit) object;
        }).toList();
        apply(new Command.EditConfiguration("load" + keys++, now, Story.ORIGIN, "", -1, edits));
    }

    void apply(Command command) {
        assertThat(story.apply(command)).isInstanceOf(Outcome.Accepted.class);
    }

    void set(String node, String attribute, String value, Duration dampening) {
        apply(new Command.SetAttributes("set" + keys++, Story.n(node), story.node(node).incarnation(),
                new TreeMap<>(Map.of(attribute, value)), dampening, now));
    }

    Decision decide() {
        var decision = Scheduler.schedule(story.state(), now);
        if (decision.isNeeded(story.state())) {
            apply(new Command.AdoptTransition(decision.transition(), now));
        }
        return decision;
    }

    /** Decides, and returns the actions that can run. */
    List<Action> ready() {
        decide();
        return story.state().nodes().entrySet().stream().flatMap(node -> node.getValue().isMember()
                ? Readiness.ready(story.state(), node.getKey(), node.getValue().incarnation(), Set.of(),
                        Set.of()).stream()
                : Stream.empty()).toList();
    }

    void finish() {
        finish(_ -> true);
    }

    /** Ends such actions one by one, until none is ready. */
    void finish(Predicate<Run> which) {
        for (int done = 0; done < MOST_ACTIONS; done++) {
            var next = ready().stream()
                    .filter(action -> !(action.work() instanceof Run run) || which.test(run))
                    .findFirst();
            if (next.isEmpty()) {
                return;
            }
            end(next.get());
        }
        throw new AssertionError("it does not settle: " + changes);
    }

    /** The action succeeds. A probe finds nothing. */
    void end(Action action) {
        var result = Story.result(action, 0);
        int exit = switch (action.work()) {
            case Run run when run.isProbe() -> 7;
            case Run run when run.isRecurring() && run.role() == Role.PROMOTED -> 8;
            default -> 0;
        };
        apply(new Command.ActionResult(action.id(), result.node(), result.incarnation(),
                new OpRecord(action.id(), exit, OpRecord.Status.DONE, now, Duration.ZERO, "", ""), now));
        if (action.work() instanceof Run run && (run.task() == Task.START || run.task() == Task.STOP)) {
            changes.add(run.task().word() + " " + run.resource() + " " + run.node());
        }
    }

    List<String> changesOf(String resource) {
        return changes.stream().filter(change -> change.contains(" " + resource + " ")).toList();
    }
}
