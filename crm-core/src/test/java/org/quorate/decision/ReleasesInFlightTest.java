package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.decision.LiveStory.prefers;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Task;

/** Which actions in flight end an ownership for a claim that is planned while they run. */
class ReleasesInFlightTest {

    private final LiveStory live = new LiveStory();

    /** A restart grants the start together with the stop. The log refuses a plan that counts on that stop. */
    @Test
    void otherDecisionsGoOnWhileTheStopOfARestartRuns() {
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

    private void askForAMigrationFromN1ToN2() {
        live.story.crm("primitive vm ocf:quorate:Dummy meta allow-migrate=true");
        live.load(List.of(prefers("vm", "n1", 100)));
        live.finish();
        live.load(List.of(prefers("vm", "n2", 1_000_000)));
    }

    @Test
    void aNewDecisionDoesNotStopTheSourceOfALiveMigrationEarly() {
        askForAMigrationFromN1ToN2();
        live.decide();

        live.load(List.of(Story.primitive("mail"), prefers("mail", "n3", 100)));
        live.finish(run -> run.task() != Task.MIGRATE_TO);
        live.finish(run -> run.task() != Task.MIGRATE_FROM);

        assertThat(live.changesOf("vm")).containsExactly("start vm n1");
        live.finish();
        assertThat(live.changesOf("vm")).containsExactly("start vm n1", "stop vm n1");
    }

    /** Calling it off grants the source a start, which the migrate_to from before does not end. */
    @Test
    void aLiveMigrationThatWasCalledOffEndsAsAStopAndAStartWhenItIsAskedForAgain() {
        askForAMigrationFromN1ToN2();
        live.finish(run -> run.task() != Task.MIGRATE_TO);
        live.load(List.of(prefers("vm", "n2", 0)));
        live.decide();
        live.changes.clear();

        live.load(List.of(prefers("vm", "n2", 1_000_000), Story.primitive("mail"),
                prefers("mail", "n3", 100)));
        live.finish(run -> run.task() != Task.MIGRATE_TO);

        assertThat(live.changesOf("mail")).containsExactly("start mail n3");
        live.finish();
        assertThat(live.changesOf("vm")).contains("stop vm n1").endsWith("start vm n2")
                .doesNotContain("start vm n1");
    }
}
