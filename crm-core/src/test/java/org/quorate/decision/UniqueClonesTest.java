package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.state.Activity;
import org.quorate.state.Command;
import org.quorate.state.Outcome;
import org.quorate.state.Story;

/** Globally unique instances are separate resources. Each runs on one node. */
class UniqueClonesTest {

    private final Story story = Story.ofMembers(3);

    private static Resource.Clone clone(Map<String, String> meta) {
        return new Resource.Clone(r("c"), r("a"), Resource.Clone.Form.CLONE, List.of(),
                List.of(NvSet.of(meta)), Extras.NONE);
    }

    private void configure(String max, String onNode) {
        story.configure(primitive("a"),
                clone(Map.of("globally-unique", "true", "clone-max", max, "clone-node-max", onNode)));
        settle();
    }

    /** Runs until the cluster is idle. All actions succeed, and probes find nothing. */
    private List<String> settle() {
        return Settling.settle(story, run -> run.isProbe() ? 7 : 0).stream()
                .map(run -> run.task().word() + " " + run.resource()).toList();
    }

    private String places() {
        var places = new ArrayList<String>();
        story.state().resources().forEach((id, status) -> status.nodes().forEach((node, known) -> {
            if (id.isInstance() && known.activity() instanceof Activity.Active) {
                places.add(id + "=" + node);
            }
        }));
        return String.join(" ", places);
    }

    @Test
    void eachInstanceGetsItsOwnNodeIfThereAreEnough() {
        configure("2", "1");

        assertThat(places()).matches("a:0=n(\\d) a:1=n(?!\\1)\\d");
        assertThat(story.owners("a:0")).matches("n\\d#1");
    }

    @Test
    void instancesShareANodeIfAllowed() {
        configure("5", "2");

        assertThat(places().split(" ", -1)).hasSize(5);
    }

    @Test
    void aLostInstanceStartsElsewhereAndTheOthersStay() {
        configure("3", "2");
        var before = places();
        var lost = before.substring("a:0=".length(), "a:0=n1".length());
        story.apply(Story.lost(lost, 1));
        story.apply(new Command.ConfirmDead("k", Story.n(lost), Story.i(1),
                new org.quorate.state.ConfigurationChange.Origin("root", "n1", "test"), Story.NOON));

        assertThat(settle()).containsExactly("start a:0");
    }

    @Test
    void restartingTheResourceRestartsAllInstances() {
        configure("2", "1");
        story.apply(new Command.RestartResource("k", r("a"), Story.NOON));

        assertThat(settle()).containsExactlyInAnyOrder("stop a:0", "start a:0", "stop a:1", "start a:1");
        assertThat(story.resource("a").requests()).isEmpty();
    }

    @Test
    void loweringCloneMaxStopsTheSurplusInstances() {
        configure("3", "1");

        configure("2", "1");

        assertThat(places()).contains("a:0", "a:1").doesNotContain("a:2");
    }

    @Test
    void aRunningResourceCannotChangeItsInstanceName() {
        configure("2", "1");

        assertThat(story.apply(story.edit(new ConfigurationEdit.PutResource(clone(Map.of())))))
                .isInstanceOfSatisfying(Outcome.Refused.class, refused -> assertThat(refused.problems())
                        .anyMatch(problem -> problem.message().contains("crm resource stop a")));
    }
}
