package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.model.Extras;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.state.Command;

/** The meta attributes that agents get. */
class CallsTest {

    private final OneNode node = OneNode.member();

    private Map<String, String> told() {
        return node.all(NodeEffect.RunAction.class).getFirst().call().meta();
    }

    private void cloned() {
        node.story.configure(primitive("disk"), new Resource.Clone(r("disks"), r("disk"),
                Resource.Clone.Form.CLONE, List.of(),
                List.of(NvSet.of(Map.of("promotable", "true", "notify", "true", "clone-max", "2"))),
                Extras.NONE));
    }

    @Test
    void anInstanceGetsTheMetaAttributesOfItsClone() {
        cloned();
        node.story.adopt(fresh(start("n1", 1, "disk")));

        node.observeState();

        assertThat(told()).containsEntry("clone_max", "2").containsEntry("promoted_max", "1")
                .containsEntry("notify", "true");
    }

    @Test
    void anInstanceOfADeletedCloneKeepsItsMetaAttributes() {
        cloned();
        node.story.adopt(fresh(start("n1", 1, "disk")));
        node.observeState();
        node.ended(1, ExitCode.OK);
        node.commit();
        node.story.delete("disks", "disk");
        node.story.adopt(fresh(stop("n1", 1, "disk")));

        node.observeState();

        assertThat(told()).containsEntry("clone_max", "2").containsEntry("promoted_max", "1");
    }

    /** Otherwise values that the agent never got would count as in force. */
    @Test
    void reloadableParametersApplyOnlyToTheStartedDefinition() {
        node.story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        assertThat(reloadable()).isEqualTo(Set.of("fake"));

        node.commit();
        node.story.adopt(fresh(start("n1", 1, "db")));
        node.observeState();
        node.story.configure(primitive("db").withParams(List.of(NvSet.of(Map.of("state", "/x")))));
        node.observeState();
        assertThat(reloadable()).isEmpty();
    }

    private Set<String> reloadable() {
        var last = node.story.state().progress().transition().actions().getLast();
        node.tell(new NodeEvent.ActionEnded(last.id(), new AgentOutcome.Exited(ExitCode.OK, "", ""),
                Duration.ofMillis(5), new TreeSet<>(Set.of("fake"))));
        return node.all(NodeEffect.Submit.class).stream().map(NodeEffect.Submit::command)
                .filter(Command.ActionResult.class::isInstance).map(Command.ActionResult.class::cast)
                .filter(result -> result.action().equals(last.id())).findFirst().orElseThrow().result()
                .reloadable().parameters();
    }

    @Test
    void aPlainPrimitiveGetsNoCloneMetaAttributes() {
        node.story.adopt(fresh(start("n1", 1, "db")));

        node.observeState();

        assertThat(told()).doesNotContainKey("clone_max");
    }
}
