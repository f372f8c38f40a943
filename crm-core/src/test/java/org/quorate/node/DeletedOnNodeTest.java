package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** How a node handles a resource that was deleted while it ran there. */
class DeletedOnNodeTest {

    @Test
    void aPromotedOneIsDemotedBeforeItsStopWhenTheLeaseEnds() {
        var node = OneNode.member();
        node.story.configure(Story.clone("dbs", "db", "promotable", "true"));
        node.running("db").story.adopt(fresh(Story.promote("n1", 1, "db")));
        node.observeState();
        node.examined().ended(1, ExitCode.OK);
        node.commit();
        node.story.delete("dbs", "db");
        node.observeState();

        node.pass(OneNode.LEASE);

        assertThat(node.all(NodeEffect.Isolate.class).getFirst().chains().getFirst())
                .extracting(call -> call.action().word()).containsExactly("demote", "stop");
    }

    @ParameterizedTest
    @CsvSource({"OK, true", "PROMOTED, true", "FAILED_PROMOTED, true", "NOT_RUNNING, false", "ERROR, false",
            "CONFIGURED, false", "NOT_INSTALLED, false"})
    void afterACleanupItIsKeptOnlyIfItsAgentFindsIt(ExitCode answer, boolean isKept) {
        var node = OneNode.member().running("db");
        node.story.delete("db");
        node.story.apply(
                new Command.Forget("k", Command.What.REFRESH, List.of(r("db")), List.of(), Story.NOON));

        probe(node, 1, answer);

        assertThat(node.story.state().resources().containsKey(r("db"))).isEqualTo(isKept);
    }

    @Test
    void withoutACleanupAFailedProbeKeepsIt() {
        var before = OneNode.member().running("db");
        before.story.delete("db");
        before.story.apply(Story.lost("n1", 1));
        var node = before.restarted(Inheritance.NOTHING);

        probe(node, 2, ExitCode.ERROR);

        assertThat(node.story.activity("db", "n1").mayRun()).isTrue();
    }

    /** The log has never heard that it runs here. */
    private static OneNode servingWithoutAMajority() {
        var node = OneNode.startingWithoutAMajority();
        node.tell(new NodeEvent.ActionEnded(node.all(NodeEffect.RunAction.class).getFirst().action(),
                new AgentOutcome.Exited(ExitCode.OK, "", ""), Duration.ZERO));
        return node;
    }

    private static void joinAgain(OneNode node) {
        node.pass(Duration.ofSeconds(1));
        node.story.apply(
                new Command.NodeJoined(Story.n("n1"), Story.i(3), "life-n1-2", Story.TRAITS, Story.NOON));
        node.observeState();
    }

    @Test
    void whatItServedAloneIsStoppedIfItWasDeletedMeanwhile() {
        var node = servingWithoutAMajority();
        node.story.delete("vip");
        node.observeState();

        joinAgain(node);

        assertThat(node.isolated()).isEqualTo("vip");
    }

    @ParameterizedTest
    @CsvSource({"maintenance-mode, false, vip", "maintenance-mode, true, ''",
            "stop-orphan-resources, false, ''"})
    void whatItServedAloneIsStoppedIfItIsDeletedBeforeItsProbe(String option, String value, String stopped) {
        var node = servingWithoutAMajority();
        node.story.apply(node.story.edit(Story.property(option, value)));
        joinAgain(node);
        assertThat(node.isolated()).isEmpty();

        node.story.delete("vip");
        node.observeState();

        assertThat(node.isolated()).isEqualTo(stopped);
    }

    private static void probe(OneNode node, long incarnation, ExitCode answer) {
        node.story.adopt(fresh(Story.probe("n1", incarnation, "db")));
        node.observeState();
        node.ended(1, answer);
        node.commit();
    }
}
