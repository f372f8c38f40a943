package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;
import org.quorate.state.work.Work;

/** Executes transitions until the cluster is idle. */
public final class Settling {

    private static final int MOST_TRANSITIONS = 10;

    private Settling() {}

    /**
     * The executed actions, without monitors.
     *
     * @param exits the exit code of each run
     */
    public static List<Work.Run> settle(Story story, ToIntFunction<Work.Run> exits) {
        var done = new ArrayList<Work.Run>();
        for (int round = 0; round < MOST_TRANSITIONS; round++) {
            var transition = Scheduler.schedule(story.state(), Story.NOON).transition();
            if (transition.actions().isEmpty()) {
                return done;
            }
            assertThat(story.apply(new Command.AdoptTransition(transition, Story.NOON)))
                    .isInstanceOf(Outcome.Accepted.class);
            for (var action : transition.actions()) {
                var run = action.work() instanceof Work.Run ran ? ran : null;
                story.apply(Story.result(action, run == null ? 0 : exits.applyAsInt(run)));
                if (run != null && run.task() != Work.Task.MONITOR) {
                    done.add(run);
                }
            }
        }
        throw new AssertionError("it does not settle: " + done + "; next "
                + Scheduler.schedule(story.state(), Story.NOON).transition().actions());
    }
}
