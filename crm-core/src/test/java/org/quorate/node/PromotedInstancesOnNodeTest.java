package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Owner;
import org.quorate.model.Role;
import org.quorate.state.Story;
import org.quorate.state.work.Work;
import org.quorate.state.work.Work.Task;

/** How a node handles a globally unique clone with one promoted instance. */
class PromotedInstancesOnNodeTest {

    private static final long MINUTE = Duration.ofMinutes(1).toNanos();

    private static OneNode with(OneNode node) {
        node.story.configure(Story.clone("dbs", "db", "globally-unique", "true", "promotable", "true",
                "clone-max", "2", "clone-node-max", "2"));
        return node;
    }

    private static Work.Run run(String node, String resource, Task task, Role role) {
        var start = start(node, 1, resource);
        return new Work.Run(start.node(), start.incarnation(), start.resource(), task, Duration.ZERO, role,
                start.timeout());
    }

    private static Work.Run promote(String node, String resource) {
        return run(node, resource, Task.PROMOTE, Role.PROMOTED);
    }

    /** The calls of the isolation, as in {@code demote db:0, stop db:0}. */
    private static String letGo(OneNode node) {
        return node.all(NodeEffect.Isolate.class).stream().flatMap(isolate -> isolate.chains().stream())
                .flatMap(chain -> chain.stream().map(call -> call.action().word() + " " + call.resource()))
                .collect(Collectors.joining(", "));
    }

    @Test
    void whenTheLeaseEndsThePromotedOneIsDemotedAndBothAreStopped() {
        var node = with(OneNode.member()).running("db:0").running("db:1");
        node.story.adopt(fresh(promote("n1", "db:0")));
        node.observeState();
        assertThat(node.examined().begun()).isEqualTo("promote db:0");

        node.pass(OneNode.LEASE);

        assertThat(letGo(node)).contains("demote db:0, stop db:0").contains("stop db:1")
                .doesNotContain("demote db:1");
    }

    @Test
    void aPromotionWaitsForTheDemotionOfAnotherToBeInTheLog() {
        var node = with(OneNode.member()).running("db:0");
        node.story.started("n2", 1, "db:1");
        node.story.adopt(fresh(promote("n2", "db:1")));
        node.story.ended(1, 0);

        node.story.adopt(fresh(run("n2", "db:1", Task.DEMOTE, Role.UNPROMOTED)),
                fresh(promote("n1", "db:0"), 1));
        node.observeState();
        assertThat(node.examined().begun()).isEmpty();

        node.story.ended(1, 0);
        node.observeState();

        assertThat(node.begun()).isEqualTo("promote db:0");
    }

    @Test
    void aPromotionWaitsForALostNodeWithAnotherPromotedInstance() {
        var node = with(OneNode.member()).running("db:0");
        node.story.started("n2", 1, "db:1").started("n3", 1, "db:1");
        node.story.adopt(fresh(promote("n2", "db:1")));
        node.story.ended(1, 0);
        node.story.apply(lost("n2", 1));

        node.story.adopt(fresh(promote("n1", "db:0")));
        node.observeState();

        assertThat(node.begun()).isEmpty();
        var asked = node.all(NodeEffect.Ask.class);
        assertThat(asked).hasSize(1);
        assertThat(asked.getFirst().question().owners()).containsExactly(new Owner(n("n2"), i(1)));
    }

    @Test
    void aStartDoesNotWaitForOwnersOfOtherInstances() {
        var node = with(OneNode.member());
        node.story.started("n2", 1, "db:1");
        node.story.adopt(fresh(promote("n2", "db:1")));
        node.story.ended(1, 0);

        node.story.adopt(fresh(start("n1", 1, "db:0")));
        node.observeState();

        assertThat(node.begun()).isEqualTo("start db:0");
    }

    /** Another node waits only until the inherited deadline. */
    @Test
    void aPromotedLeftoverKeepsItsDeadlineIfAnotherInstanceIsPromoted() {
        var node = with(OneNode.member());
        node.story.started("n1", 1, "db:0").adopt(fresh(promote("n1", "db:0")));
        node.story.ended(1, 0);
        node.observeState();
        var restarted = node.restarted(MINUTE);
        restarted.story.started("n2", 1, "db:1").adopt(fresh(promote("n2", "db:1")));
        restarted.observeState();

        assertThat(letGo(restarted)).isEqualTo("demote db:0, stop db:0");
        assertThat(restarted.local.holds().of(Story.r("db:0")).orElseThrow().cap()).isEqualTo(MINUTE);
    }

    @Test
    void aPromotionOfAnEscapedInstanceWaitsUntilTheLogKnowsThatItNeedsFencing() {
        var node = with(OneNode.member()).running("db:0");
        node.story.adopt(fresh(promote("n1", "db:0")));
        long index = node.story.state().position().index();

        node.observeState();
        assertThat(node.begun()).isEmpty();
        assertThat(node.all(NodeEffect.Examine.class))
                .containsExactly(new NodeEffect.Examine(index, Set.of(Story.r("db:0"))));
        node.tell(new NodeEvent.Examined(index, Set.of(Story.r("db:0"))));
        assertThat(node.begun()).isEmpty();
        node.commit();

        assertThat(node.story.resource("db:0").owners().getFirst().requiresFencing()).isTrue();
        assertThat(node.local.actions().begun()).containsExactly(node.story.action(1).id());
    }

    @Test
    void aPromotionOfATrackedInstanceCostsNoEntry() {
        var node = with(OneNode.member()).running("db:0");
        node.story.adopt(fresh(promote("n1", "db:0")));
        node.observeState();

        node.tell(new NodeEvent.Examined(node.story.state().position().index(), Set.of()));

        assertThat(node.begun()).isEqualTo("promote db:0");
        assertThat(node.commands()).isEmpty();
    }
}
