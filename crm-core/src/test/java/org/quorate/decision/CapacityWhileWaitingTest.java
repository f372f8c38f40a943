package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.decision.LiveStory.NODES;
import static org.quorate.decision.LiveStory.prefers;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Extras;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.work.Work.Run;

/** A node's capacity holds in whatever order probes, starts and stops end. */
class CapacityWhileWaitingTest {

    private final LiveStory live = new LiveStory();

    private static List<Object> twoCpusEach() {
        var objects = new ArrayList<Object>(List.of(Story.property("placement-strategy", "utilization")));
        NODES.forEach(node -> objects.add(new ConfigurationEdit.PutNode(new NodeEntry(n(node),
                NvSet.of(Map.of()), List.of(NvSet.of(Map.of("cpu", "2"))), Extras.NONE))));
        return objects;
    }

    private static Resource needingTwoCpus(String id, int priority) {
        var plain = Story.primitive(id, "priority", Integer.toString(priority));
        return new Resource.Primitive(plain.id(), plain.agent(), List.of(), plain.meta(), plain.operations(),
                List.of(NvSet.of(Map.of("cpu", "2"))), Extras.NONE);
    }

    /** Ends up to so many random actions. At no time may two resources run, start or stop on one node. */
    private void playWithinCapacity(Random random, int actions) {
        for (int done = 0; done < actions; done++) {
            var ready = live.ready();
            for (var node : NODES) {
                assertThat(live.story.state().resources().keySet().stream().filter(id -> live.story
                        .activity(id.value(), node) instanceof Activity.Active || ready.stream()
                                .anyMatch(action -> action.work() instanceof Run run && run.isStart()
                                        && run.resource().equals(id) && run.node().equals(n(node)))))
                        .as("on %s after %s", node, live.changes).hasSizeLessThan(2);
            }
            if (ready.isEmpty()) {
                return;
            }
            live.end(ready.get(random.nextInt(ready.size())));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void onlyTheResourcesOfHighestPriorityGetTheCapacity(int seed) {
        var objects = twoCpusEach();
        IntStream.range(0, 6).forEach(number -> objects.add(needingTwoCpus("r" + number, number)));
        live.load(objects);

        playWithinCapacity(new Random(seed), 100);

        assertThat(live.changes.stream().map(change -> change.substring(0, change.lastIndexOf(' '))))
                .containsExactlyInAnyOrder("start r3", "start r4", "start r5");
    }

    @Test
    void aResourceThatIsStillStartingKeepsItsCapacity() {
        live.load(twoCpusEach());
        live.load(List.of(needingTwoCpus("low", 1), prefers("low", "n1", 100)));
        live.finish(Run::isProbe);
        live.load(List.of(needingTwoCpus("high", 2), prefers("high", "n1", 100)));
        live.finish(Run::isProbe);

        playWithinCapacity(new Random(1), 100);

        assertThat(live.changes).containsSubsequence("stop low n1", "start high n1");
    }

    @Test
    void aResourceThatCannotMoveYetKeepsItsCapacity() {
        live.load(twoCpusEach());
        live.load(List.of(needingTwoCpus("low", 1), prefers("low", "n1", 100)));
        live.finish();
        live.apply(new Command.NodeJoined(n("n3"), Story.i(2), "again", Story.TRAITS, live.now));
        live.load(List.of(needingTwoCpus("high", 2), prefers("high", "n1", 100)));
        live.finish(run -> run.resource().equals(r("high")));

        playWithinCapacity(new Random(1), 100);

        assertThat(live.changesOf("high")).containsExactly("start high n1");
        assertThat(live.changes).containsSubsequence("stop low n1", "start high n1");
    }
}
