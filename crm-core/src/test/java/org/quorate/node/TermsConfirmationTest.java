package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.lost;
import static org.quorate.state.Story.monitor;
import static org.quorate.state.Story.probe;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;
import static org.quorate.state.Story.start;
import static org.quorate.state.Story.stop;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.agent.ExitCode;
import org.quorate.model.ResourceId;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.Inheritance;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** What a node has its executor prove before it confirms new terms. */
class TermsConfirmationTest {

    private static final String DB = "primitive db ocf:quorate:Dummy meta ";

    private OneNode node = OneNode.member();

    private List<Set<ResourceId>> examinedAfter(String... statements) {
        node.story.crm(statements);
        node.observeState();
        return node.all(NodeEffect.Examine.class).stream().map(NodeEffect.Examine::resources).toList();
    }

    private void answer() {
        node.tell(new NodeEvent.Examined(node.story.state().position().index(), Set.of()));
    }

    private List<ResourceId> unguarded() {
        return ((Command.TermsTaken) node.commands().getLast()).unguarded();
    }

    @Test
    void aServiceAtRestIsProvedWhateverElseRuns() {
        node.story.crm("primitive web ocf:quorate:Dummy");
        node.running("db").given(fresh(monitor("n1", 1, "db")), fresh(start("n1", 1, "web")),
                fresh(probe("n1", 1, "web"), 2));
        node.ended(2, ExitCode.OK);

        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of(r("db")));
    }

    @Test
    void aServiceThatIsStoppingMayHaveNoProcess() {
        node.running("db").given(fresh(stop("n1", 1, "db")));

        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of());
    }

    @Test
    void aServiceThatStartsUnderADeadlineMayHaveNoProcess() {
        node.given(fresh(start("n1", 1, "db")));

        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of());
    }

    @Test
    void termsWithoutADeadlineNeedNoProofEvenDuringAStart() {
        node.given(fresh(start("n1", 1, "db")));

        assertThat(examinedAfter(DB + "isolation=fence")).containsExactly(Set.of());
    }

    @Test
    void aStartThatHasNotBegunHoldsUpNoConfirmation() {
        node.story.crm(DB + "isolation=fence");
        node.running("db").given(fresh(stop("n1", 1, "db")), fresh(start("n1", 1, "db"), 1));

        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of(r("db")));
    }

    @Test
    void aWatchdogIsProvedEvenDuringAStart() {
        node = OneNode.on(Story.WATCHED, LocalState.Pausing.POSSIBLE).given(fresh(start("n1", 2, "db")));

        assertThat(examinedAfter(DB + "isolation=fence")).containsExactly(Set.of(r("db")));
    }

    @Test
    void oneConfirmationIsUnderWayAtATime() {
        node.running("db");
        examinedAfter(DB + "grace=1s");
        answer();
        assertThat(unguarded()).isEmpty();

        assertThat(examinedAfter(DB + "grace=2s")).isEmpty();
    }

    @Test
    void nothingIsConfirmedDuringAPause() {
        node.running("db").pass(OneNode.LEASE);
        node.renew();

        assertThat(examinedAfter(DB + "grace=1s")).isEmpty();
    }

    @Test
    void anEscapeIsReportedAtOnce() {
        node.running("db").tell(new NodeEvent.Escaped(r("db")));

        assertThat(unguarded()).containsExactly(r("db"));
        assertThat(node.effects).contains(new NodeEffect.Say("only fencing would end resources=[db]"));
    }

    @Test
    void nothingIsPromisedForWhatStillHasTheDeadlinesOfTheLastIncarnation() {
        node.running("db");
        node = node.restarted(new Inheritance(node.orders(), Set.of()));
        node.story.ran(probe("n1", 2, "db"), 0).ran(probe("n2", 1, "db"), 0);
        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of());

        answer();

        assertThat(unguarded()).containsExactly(r("db"));
    }

    @Test
    void whatIsHeldOverAndOnItsWayDownIsConfirmedAfterwardsAndNeedsNoFencing() {
        node.running("db");
        node = node.restarted(new Inheritance(node.orders(), Set.of()));
        node.given(fresh(probe("n1", 2, "db"))).ended(1, ExitCode.ERROR);
        var failure = node.submitted().getLast();
        node.pass(OneNode.LEASE);
        node.renew();
        node.story.apply(failure.command());

        assertThat(examinedAfter(DB + "grace=1s")).isEmpty();
        assertThat(node.stage("db")).isEqualTo(Hold.Stage.PAUSING);
        node.tell(new NodeEvent.Paused(r("db"), true));
        assertThat(node.stage("db")).isEqualTo(Hold.Stage.KILLED);
        assertThat(node.all(NodeEffect.Examine.class)).isEmpty();

        node.isolated("db");
        answer();

        assertThat(unguarded()).isEmpty();
    }

    @Test
    void noConfirmationWaitsForWhatIsHeldOverWhileAnotherNodeMayOwnIt() {
        node.running("db");
        node = node.restarted(new Inheritance(node.orders(), Set.of()));
        node.pass(OneNode.LEASE);
        node.renew();
        node.story.ran(probe("n1", 2, "db"), 0).ran(probe("n2", 1, "db"), 0);

        assertThat(examinedAfter(DB + "grace=1s")).containsExactly(Set.of());
        assertThat(node.stage("db")).isEqualTo(Hold.Stage.PAUSING);
    }

    @Test
    void anInstanceThatThisNodeStartsIsPromotedWithoutAProof() {
        node.story.crm("clone dbs db meta promotable=true").ran(probe("n1", 1, "db"), 7);
        node.given(fresh(start("n1", 1, "db")), fresh(promote("n1", 1, "db"), 1));
        assertThat(node.all(NodeEffect.Examine.class)).isEmpty();

        node.ended(1, ExitCode.OK);

        assertThat(node.begun()).isEqualTo("promote db");
    }

    @Test
    void aProvedPromotionWaitsForNoOtherCommand() {
        node.story.crm("clone dbs db meta promotable=true", "primitive web ocf:quorate:Dummy");
        node.running("db").given(fresh(promote("n1", 1, "db")), fresh(probe("n1", 1, "web")));
        node.ended(2, ExitCode.NOT_RUNNING);

        answer();

        assertThat(node.begun()).isEqualTo("promote db");
    }

    @Test
    void termsThatAreNewerThanTheExaminationAreNotJudgedByIt() {
        node.running("db");
        node = node.restarted(new Inheritance(node.orders(), Set.of()));
        node.story.ran(probe("n1", 2, "db"), 0).ran(probe("n2", 1, "db"), 0).apply(lost("n2", 1));
        examinedAfter(DB + "grace=1s");
        long examined = node.story.state().position().index();
        examinedAfter(DB + "grace=2s");

        node.tell(new NodeEvent.Examined(examined, Set.of()));

        assertThat(unguarded()).isEmpty();
    }
}
