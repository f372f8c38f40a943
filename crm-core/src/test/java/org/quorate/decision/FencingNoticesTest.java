package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

class FencingNoticesTest {

    private final Story story = Story.ofMembers(3);
    private final List<String> heard = new ArrayList<>();

    @BeforeEach
    void thePrimarysNodeIsLost() {
        story.crm("primitive power stonith:fence_lab params pcmk_host_list=n1,n2,n3",
                "primitive a ocf:linbit:drbd", "clone as a meta promotable=true notify=true",
                "primitive b ocf:quorate:Dummy", "clone bs b meta notify=true",
                "primitive c ocf:quorate:Dummy", "clone cs c", "primitive d ocf:quorate:Dummy",
                "clone ds d meta notify=true clone-max=2", "location away ds -inf: n1");
        Map.of("n1", "9", "n2", "5").forEach((node, score) -> story.apply(new Command.SetAttributes(node,
                n(node), new TreeMap<>(Map.of("master-a", score)), Story.NOON)));
        Settling.settle(story, run -> run.expected().number());
        story.loseForGood("n1");
    }

    private Optional<Action> decide() {
        var next = Scheduler.schedule(story.state(), Story.NOON).transition();
        assertThat(story.apply(new Command.AdoptTransition(next, Story.NOON)))
                .isInstanceOf(Outcome.Accepted.class);
        return next.actions().stream().filter(action -> action.after().isEmpty()).reduce((_, last) -> last);
    }

    /** The DC decides after each result, and what can overtake the fencing does. */
    private void play(int fenceExit) {
        for (var next = decide(); next.isPresent() && heard.size() < 100; next = decide()) {
            int exit = 0;
            if (next.get().work() instanceof Work.Run run) {
                exit = run.expected().number();
                if (!run.isRecurring()) {
                    heard.add(run.resource() + " " + run.node() + " " + words(run));
                }
            } else if (next.get().work() instanceof Work.Fence) {
                exit = fenceExit;
                heard.add("fence");
            }
            story.apply(Story.result(next.get(), exit));
        }
    }

    private static String words(Work.Run run) {
        var operation = run.told().get("notify_operation");
        return operation == null
                ? run.task().word()
                : run.told().get("notify_type") + "-" + operation + " "
                        + run.told().get("notify_" + operation + "_uname");
    }

    private List<String> heardBy(String instance) {
        return heard.stream().filter(line -> line.startsWith(instance) || line.equals("fence"))
                .map(line -> line.replace(instance + " ", "")).toList();
    }

    @Test
    void eachInstanceHearsOnceOfWhatTheFencingHasEnded() {
        play(0);

        assertThat(heardBy("a n2")).containsExactly("fence", "pre-demote n1", "post-demote n1", "pre-stop n1",
                "post-stop n1", "pre-promote n2", "promote", "post-promote n2");
        assertThat(heardBy("a n3")).containsExactly("fence", "pre-demote n1", "post-demote n1", "pre-stop n1",
                "post-stop n1", "pre-promote n2", "post-promote n2");
        assertThat(heardBy("b n3")).containsExactly("fence", "pre-stop n1", "post-stop n1");
        assertThat(heard).as("clones without notify, or without an instance there")
                .noneMatch(line -> line.matches("[cd] .*"));
    }

    @Test
    void noInstanceIsANotificationAheadOfAnother() {
        play(0);

        assertThat(heard.stream().filter(line -> line.startsWith("a ")).map(line -> line.split(" ", -1)[2]))
                .startsWith("pre-demote", "pre-demote", "post-demote", "post-demote", "pre-stop", "pre-stop",
                        "post-stop", "post-stop", "pre-promote");
    }

    @Test
    void nobodyHearsOfAFencingThatHasFailed() {
        play(1);

        assertThat(heard).contains("fence").noneMatch(line -> line.endsWith(" n1"));
    }

    @Test
    void anOperatorsWordCountsAsAFencing() {
        story.apply(new Command.ConfirmDead("dead", n("n1"), Story.i(1), Story.ORIGIN, Story.NOON));

        play(0);

        assertThat(heardBy("a n2")).startsWith("pre-stop n1", "post-stop n1", "pre-promote n2", "promote");
    }
}
