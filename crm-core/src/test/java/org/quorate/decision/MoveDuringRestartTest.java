package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.decision.LiveStory.prefers;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Task;

/**
 * A restart grants a node the start together with the stop. So that stop does not end the node's ownership,
 * and the log refuses a whole plan that counts on it.
 */
class MoveDuringRestartTest {

    private final LiveStory live = new LiveStory();

    @Test
    void otherDecisionsGoOnWhileTheStopRuns() {
        live.story.crm("primitive base ocf:quorate:Dummy", "primitive web ocf:quorate:Dummy",
                "order after Mandatory: base web");
        live.load(List.of(prefers("base", "n2", 100), prefers("web", "n1", 100)));
        live.finish();
        live.apply(new Command.RestartResource("restart", Story.r("base"), live.now));
        live.decide();
        live.changes.clear();

        live.load(List.of(prefers("web", "n3", 1_000_000), Story.primitive("mail"),
                prefers("mail", "n3", 100)));
        live.finish(run -> run.task() != Task.STOP);

        assertThat(live.changes).containsExactly("start mail n3");
        live.finish();
        assertThat(live.changesOf("web")).startsWith("stop web n1").endsWith("start web n3")
                .doesNotContain("start web n1");
    }
}
