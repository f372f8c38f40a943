package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.model.Resource;
import org.quorate.node.NodeEffect.Submit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Batches of results. One entry per result would keep the log busier than the agents. */
class ResultBatchesTest {

    private static final int MANY = 30;

    private final OneNode node = OneNode.member();

    /** Many probes end before any result is in the log. */
    private List<Submit> probed() {
        node.story.configure(IntStream.range(0, MANY).mapToObj(number -> Story.primitive("p" + number))
                .toArray(Resource[]::new));
        node.story.adopt(IntStream.range(0, MANY)
                .mapToObj(number -> fresh(Story.probe("n1", 1, "p" + number))).toArray(Story.Draft[]::new));
        node.observeState();
        var submitted = new ArrayList<Submit>();
        for (int number = 1; number <= MANY; number++) {
            node.ended(number, ExitCode.NOT_RUNNING);
            submitted.addAll(node.submitted());
        }
        return submitted;
    }

    @Test
    void resultsAreBatchedWhileOthersArePending() {
        var apart = probed();
        assertThat(apart).hasSize(LogSubmissions.MOST_PENDING).extracting(Submit::command)
                .allMatch(Command.ActionResult.class::isInstance);

        var outcome = node.story.apply(apart.getFirst().command());
        node.tell(new NodeEvent.Answered(apart.getFirst(), outcome));

        assertThat(node.commands()).singleElement().isInstanceOfSatisfying(Command.ActionResults.class,
                together -> assertThat(together.results()).hasSize(MANY - LogSubmissions.MOST_PENDING));
        node.commit();
        apart.forEach(submit -> node.story.apply(submit.command()));
        assertThat(IntStream.range(0, MANY).mapToObj(number -> node.story.activity("p" + number, "n1")))
                .allMatch(Activity.Inactive.class::isInstance);
        node.observeState();
        assertThat(node.local.outbox().open()).isEmpty();
    }
}
