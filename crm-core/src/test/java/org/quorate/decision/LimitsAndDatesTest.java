package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Constraint;
import org.quorate.model.Expression;
import org.quorate.model.Rule;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

/** Tests the limits on concurrent actions, and the timers for date rules. */
class LimitsAndDatesTest {

    private final Story story = Story.ofMembers(3);

    /** Runs the plan one action at a time. Returns the most actions of that kind that were ready at once. */
    private long widest(Predicate<Work.Run> kind) {
        long widest = 0;
        for (int step = 0; step < 200; step++) {
            var transition = Scheduler.schedule(story.state(), Story.NOON).transition();
            if (transition.actions().isEmpty()) {
                return widest;
            }
            assertThat(story.apply(new Command.AdoptTransition(transition, Story.NOON)))
                    .isInstanceOf(Outcome.Accepted.class);
            var ready = transition.actions().stream().filter(action -> action.after().isEmpty()).toList();
            widest = Math.max(widest, ready.stream().filter(action -> is(action, kind)).count());
            var next = ready.stream().filter(action -> !is(action, kind)).findFirst()
                    .orElse(ready.getFirst());
            story.apply(Story.result(next, is(next, Work.Run::isProbe) ? 7 : 0));
        }
        throw new AssertionError("it does not settle");
    }

    private static boolean is(Action action, Predicate<Work.Run> kind) {
        return action.work() instanceof Work.Run run && kind.test(run);
    }

    private void nineResources() {
        for (int i = 0; i < 9; i++) {
            story.configure(Story.primitive("r" + i, "allow-migrate", "true"));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5})
    void batchLimitCapsConcurrentStarts(int limit) {
        nineResources();
        story.apply(story.edit(Story.property("batch-limit", Integer.toString(limit))));

        assertThat(widest(Work.Run::isStart)).isEqualTo(limit);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void migrationLimitCapsConcurrentMigrationsPerNode(int limit) {
        nineResources();
        widest(Work.Run::isStart);
        story.apply(story.edit(Story.property("migration-limit", Integer.toString(limit))));
        story.apply(new Command.NodeLeaving(n("n3"), Story.i(1), Story.NOON));

        assertThat(widest(Work.Run::isMigration)).isEqualTo(limit);
    }

    private Duration nextLookWith(Expression test) {
        story.apply(
                story.edit(new ConfigurationEdit.PutConstraint(new Constraint.Location(r("timed"), r("db"),
                        new Constraint.Preference.ByRules(List.of(new Rule("", new Score(5), "", test)))))));
        widest(Work.Run::isStart);
        return Duration.between(Story.NOON, Scheduler.schedule(story.state(), Story.NOON).nextLook());
    }

    @Test
    void decidesAgainWhenADateRuleChangesItsResult() {
        var night = new Expression.Calendar(
                new TreeMap<>(Map.of(Expression.DateField.HOURS, new Expression.Bounds(2, 3))));

        assertThat(nextLookWith(new Expression.Before(Story.NOON.plusSeconds(30)))).hasSeconds(30);
        assertThat(nextLookWith(night)).hasMinutes(15);
        story.apply(story.edit(Story.property("cluster-recheck-interval", "0")));
        assertThat(nextLookWith(night)).hasHours(1);
    }
}
