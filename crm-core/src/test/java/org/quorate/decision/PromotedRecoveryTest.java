package org.quorate.decision;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.quorate.model.NvSet;
import org.quorate.model.Operation;
import org.quorate.model.Resource;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Run;
import org.quorate.state.work.Work.Task;
import org.quorate.transition.Readiness;

/** A promotable clone with notifications, whose instance on n1 fails. The DC decides after every result. */
class PromotedRecoveryTest {

    private static final int MOST_ACTIONS = 100;
    private static final String MONITOR = "monitor_5000";

    private final List<Run> told = new ArrayList<>();
    private Story story = new Story();
    private int keys;

    private void running(int nodes) {
        story = Story.ofMembers(nodes);
        var monitor = new Operation("monitor", new TreeMap<>(Map.of("interval", "5s", "role", "Promoted")),
                NvSet.of(Map.of()));
        story.configure(new Resource.Primitive(Story.r("a"), Story.primitive("a").agent(), List.of(),
                List.of(), List.of(monitor)), Story.clone("c", "a", "promotable", "true", "notify", "true"));
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        score("n1", "10");
    }

    private void crashedWhilePromoted(int nodes) {
        running(nodes);
        Settling.settle(story, run -> run.isProbe() ? 7 : run.expected().number());
        var monitor = requireNonNull(story.resource("a").on(n("n1")).operations().get(MONITOR)).action();
        story.apply(new Command.MonitorChanged(n("n1"), Story.i(1), Story.r("a"), MONITOR, 1,
                Story.record(monitor, 9), Story.NOON));
    }

    private void score(String node, String value) {
        story.apply(new Command.SetAttributes("set" + keys++, n(node),
                new TreeMap<>(Map.of("master-a", value)), Story.NOON));
    }

    /** Ends one action at a time, up to the one that matches, which is left running. */
    private void runUntil(Predicate<Run> last) {
        for (int count = 0; count < MOST_ACTIONS; count++) {
            var decision = Scheduler.schedule(story.state(), Story.NOON);
            if (decision.isNeeded(story.state())) {
                assertThat(story.apply(new Command.AdoptTransition(decision.transition(), Story.NOON)))
                        .isInstanceOf(Outcome.Accepted.class);
            }
            var next = Readiness.inFlight(story.state()).stream().findFirst();
            var run = next.isPresent() && next.get().work() instanceof Run one ? one : null;
            if (next.isEmpty() || (run != null && last.test(run))) {
                return;
            }
            story.apply(Story.result(next.get(),
                    run == null || run.isProbe() ? 0 : run.expected().number()));
            if (run != null && run.task() != Task.MONITOR) {
                told.add(run);
            }
        }
        throw new AssertionError("it does not settle: " + told);
    }

    private List<String> toldOn(String node) {
        return told.stream().filter(run -> run.node().equals(n(node)))
                .map(run -> run.task() == Task.NOTIFY
                        ? run.told().get("notify_type") + "-" + run.told().get("notify_operation")
                        : run.task().word())
                .toList();
    }

    private List<Task> planned() {
        return Scheduler.schedule(story.state(), Story.NOON).transition().actions().stream()
                .flatMap(action -> action.work() instanceof Work.Run run
                        ? Stream.of(run.task())
                        : Stream.empty())
                .toList();
    }

    @Test
    void theTransitionThatRecoversItAlsoPromotesIt() {
        crashedWhilePromoted(3);

        assertThat(planned()).containsSubsequence(Task.DEMOTE, Task.STOP, Task.START, Task.PROMOTE);
    }

    /** PAF repairs a primary whose node is both promoted and to be promoted. */
    @Test
    void everyCallOfTheRecoveryComesOnceAndHasTheSameLists() {
        crashedWhilePromoted(3);

        runUntil(_ -> false);

        assertThat(toldOn("n1")).containsExactly("pre-demote", "demote", "post-demote", "pre-stop", "stop",
                "start", "post-start", "pre-promote", "promote", "post-promote");
        assertThat(toldOn("n2")).containsExactly("pre-demote", "post-demote", "pre-stop", "post-stop",
                "pre-start", "post-start", "pre-promote", "post-promote");
        assertThat(told).allSatisfy(run -> assertThat(run.told()).containsEntry("notify_master_uname", "n1")
                .containsEntry("notify_demote_uname", "n1").containsEntry("notify_promote_uname", "n1"));
    }

    @Test
    void itIsNotPromotedIfItsStopWithdrawsTheScore() {
        crashedWhilePromoted(3);
        runUntil(run -> run.task() == Task.STOP);

        score("n1", "");
        runUntil(_ -> false);

        assertThat(toldOn("n1")).containsSubsequence("stop", "start").doesNotContain("promote");
    }

    @Test
    void anotherIsPromotedIfItsStopWithdrawsTheScore() {
        crashedWhilePromoted(3);
        score("n2", "5");
        runUntil(run -> run.task() == Task.STOP);

        score("n1", "");
        runUntil(_ -> false);

        assertThat(toldOn("n2")).contains("promote");
        assertThat(toldOn("n1")).doesNotContain("promote");
    }

    @Test
    void itIsStoppedAlthoughItsDemoteSucceedsAndLowersTheScore() {
        crashedWhilePromoted(3);
        runUntil(run -> run.task() == Task.DEMOTE);

        score("n1", "");
        runUntil(_ -> false);

        assertThat(toldOn("n1")).containsSubsequence("demote", "stop", "start");
    }

    @Test
    void aFailedPromotionGetsItsPostNotificationAndIsDemotedOnceAndStopped() {
        running(3);
        runUntil(run -> run.task() == Task.PROMOTE);
        story.apply(Story.result(Readiness.inFlight(story.state()).getFirst(), 1));

        runUntil(_ -> false);

        assertThat(toldOn("n1")).containsExactly("pre-promote", "post-promote", "pre-demote", "demote",
                "post-demote", "pre-stop", "stop", "start", "post-start", "pre-promote", "promote",
                "post-promote");
    }

    @Test
    void aLoneInstanceIsToldOfItsPromotionButGetsItOnlyAfterItsStop() {
        crashedWhilePromoted(1);
        assertThat(planned()).contains(Task.START).doesNotContain(Task.PROMOTE);

        runUntil(_ -> false);

        assertThat(told.getFirst().told()).containsEntry("notify_master_uname", "n1")
                .containsEntry("notify_promote_uname", "n1");
        assertThat(toldOn("n1")).containsExactly("pre-demote", "demote", "post-demote", "pre-stop", "stop",
                "start", "post-start", "pre-promote", "promote", "post-promote");
    }

    /** The DC may decide at any moment, here while the start runs. The lists must not depend on that. */
    @Test
    void thePromotionOfALoneInstanceIsPlannedWhenItRunsAgain() {
        crashedWhilePromoted(1);

        runUntil(_ -> false);

        assertThat(told).filteredOn(run -> run.task() == Task.PROMOTE).singleElement()
                .satisfies(run -> assertThat(run.told()).containsEntry("notify_active_uname", "n1"));
    }

    @Test
    void aNotificationAfterStartsNamesThoseThatEndedBeforeANewDecision() {
        story = Story.ofMembers(2);
        story.configure(Story.primitive("a"), Story.clone("c", "a", "promotable", "true", "notify", "true",
                "target-role", "Stopped"));
        Settling.settle(story, run -> run.isProbe() ? 7 : 0);
        story.configure(Story.clone("c", "a", "promotable", "true", "notify", "true"));
        runUntil(run -> run.task() == Task.START && !told.isEmpty());

        score("n1", "10");
        runUntil(_ -> false);

        assertThat(told).filteredOn(run -> "start".equals(run.told().get("notify_operation"))).hasSize(2)
                .allMatch(run -> run.told().getOrDefault("notify_start_uname", "").split(" ").length == 2);
    }
}
