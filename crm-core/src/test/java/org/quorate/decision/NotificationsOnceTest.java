package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Transition;
import org.quorate.state.work.Work;

class NotificationsOnceTest {

    private final Story story = Story.ofMembers(2);

    @BeforeEach
    void aPromotionIsUnderWay() {
        story.configure(Story.primitive("a"), Story.clone("c", "a", "promotable", "true", "notify", "true"));
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        story.apply(new Command.SetAttributes("score", n("n1"), new TreeMap<>(Map.of("master-a", "5")),
                Story.NOON));
        var first = Scheduler.schedule(story.state(), Story.NOON).transition();
        story.apply(new Command.AdoptTransition(first, Story.NOON));
        assertThat(notifications(first, "pre")).hasSize(2);
        notifications(first, "pre").forEach(action -> story.apply(Story.result(action, 0)));

    }

    /** Agents set attributes during a promotion, and each change triggers a new decision. */
    @Test
    void aNewDecisionDoesNotRepeatThePreNotification() {
        var second = Scheduler.schedule(story.state(), Story.NOON).transition();

        assertThat(notifications(second, "pre")).isEmpty();
        assertThat(notifications(second, "post")).hasSize(2)
                .allMatch(action -> isOf(action, "promote"));
    }

    @Test
    void aNotificationThatEndsWhileTheDcDecidesIsNotSentAgain() {
        var first = story.state().progress().transition();
        var second = Scheduler.schedule(story.state(), Story.NOON).transition();
        first.actions().stream().filter(action -> action.work() instanceof Work.Run run
                && run.task() != Work.Task.MONITOR).forEach(action -> story.apply(Story.result(action, 0)));

        story.apply(new Command.AdoptTransition(second, Story.NOON));

        assertThat(notifications(story.state().progress().transition(), "post")).hasSize(2)
                .allMatch(story.state().progress()::hasEnded);
    }

    @Test
    void allInstancesAreNotifiedOfAPromotionThatIsNoLongerWanted() {
        story.apply(story.edit(new ConfigurationEdit.SetMeta(r("c"), "target-role", "Unpromoted")));

        var second = Scheduler.schedule(story.state(), Story.NOON).transition();

        assertThat(notifications(second, "post")).filteredOn(action -> isOf(action, "promote")).hasSize(2);
        assertThat(notifications(second, "post")).filteredOn(action -> isOf(action, "demote")).hasSize(2);
    }

    @Test
    void repeatedDecisionsAddNoNotificationsWhileRoleChangesQueueUp() {
        for (var role : List.of("Unpromoted", "Started", "Unpromoted", "Started")) {
            story.apply(story.edit(new ConfigurationEdit.SetMeta(r("c"), "target-role", role)));
            notifications(adoptNext(), "pre").stream().filter(action -> action.after().isEmpty())
                    .forEach(action -> story.apply(Story.result(action, 0)));
            var first = notifications(adoptNext(), "post");

            assertThat(notifications(adoptNext(), "post")).as(role).isNotEmpty().hasSameSizeAs(first);
        }
    }

    @Test
    void aPostNotificationThatIsQueuedBehindAStartIsNotAddedAgainByEachDecisionOfARestart() {
        Settling.settle(story, run -> run.expected().number());
        story.apply(Story.joined("n3", 1, Story.TRAITS));
        notifications(adoptNext(), "pre").forEach(action -> story.apply(Story.result(action, 0)));
        story.apply(new Command.RestartResource("restart", r("c"), Story.NOON));

        var first = notifications(adoptNext(), "post");

        assertThat(notifications(adoptNext(), "post")).isNotEmpty().hasSameSizeAs(first);
    }

    private Transition adoptNext() {
        var next = Scheduler.schedule(story.state(), Story.NOON).transition();
        story.apply(new Command.AdoptTransition(next, Story.NOON));
        return next;
    }

    private static boolean isOf(Action action, String operation) {
        return action.work() instanceof Work.Run run && operation.equals(run.told().get("notify_operation"));
    }

    private static List<Action> notifications(Transition transition, String type) {
        return transition.actions().stream().filter(action -> action.work() instanceof Work.Run run
                && run.task() == Work.Task.NOTIFY && type.equals(run.told().get("notify_type"))).toList();
    }
}
