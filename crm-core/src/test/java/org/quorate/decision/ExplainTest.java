package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Reason;

class ExplainTest {

    private static final ResourceId A = new ResourceId("a");

    @Test
    void namesTheCommandThatEndsStandby() {
        var lines = why("""
                node n1
                node n2 standby
                primitive a ocf:heartbeat:Dummy
                runs a n1
                """);

        assertThat(lines).containsExactly("a belongs on n1: it runs there already (stickiness 1)",
                "not on n2: node n2 is in standby -> crm node online n2");
    }

    @Test
    void saysWhatToDoWhereFencingIsMissing() {
        var lines = why("""
                node n1 lost
                node n2
                primitive a ocf:heartbeat:Filesystem
                owner a n1 3.1
                """);

        assertThat(lines).anySatisfy(line -> assertThat(line)
                .contains("node n1 is lost and may still run it", "no fence device covers it",
                        "crm node confirm-dead n1", "watchdog = auto", "isolation=kill"));
    }

    @Test
    void listsFailuresAndSuggestsACleanup() {
        var lines = why("""
                node n1
                node n2
                primitive a ocf:heartbeat:Dummy op monitor interval=10s meta migration-threshold=2
                runs a n1 monitor_10000
                failed a n2 monitor_10000 count=2
                """);

        assertThat(lines).contains("not on n2: it failed too often on n2 (monitor x2) -> fix the cause, then "
                + "crm resource cleanup a n2");
    }

    @Test
    void aSuggestedCleanupOmitsTheInstanceNumber() {
        var failed = Reason.of(Reason.Kind.FAILED, "node", "n2");

        assertThat(Remedies.of(failed, new ResourceId("disk:1")))
                .contains("fix the cause, then crm resource cleanup disk n2");
    }

    @Test
    void offersAMoveWhereNothingForbidsIt() {
        var lines = why("""
                node n1
                node n2
                primitive a ocf:heartbeat:Dummy
                runs a n1
                """);

        assertThat(lines).contains("not on n2: its score is lower than that of the chosen node -> "
                + "crm resource move a n2");
    }

    @Test
    void namesTheConstraintThatKeepsItAway() {
        var lines = why("""
                node n1
                node n2
                node n3
                primitive b ocf:heartbeat:Dummy
                primitive a ocf:heartbeat:Dummy
                location far a -inf: n3
                colocation apart -inf: a b
                runs b n2
                runs a n1
                """);

        assertThat(lines).contains("not on n2: colocation apart keeps it away from b -> "
                + "change or delete constraint apart",
                "not on n3: location far gives n3 the score -INFINITY -> change or delete constraint far");
    }

    @Test
    void namesTheDependentThatCannotRunOnTheNode() {
        var rest = """
                location far b -inf: n2
                runs b n1
                runs a n1
                """;
        var nodes = "node n1\nnode n2\nprimitive a ocf:heartbeat:Dummy\nprimitive b ocf:heartbeat:Dummy\n";
        var line = "not on n2: b, which is colocated with it, cannot run there -> see crm resource why b n2";

        assertThat(why(nodes + "colocation with inf: b a\n" + rest)).contains(line);
        assertThat(why(nodes + "group g a b\n" + rest)).contains(line);
        assertThat(why(nodes + "location far a -5: n2\nruns a n1\n")).contains(
                "not on n2: the sum of its scores is -5, below 0: location far gives n2 the score -5");
    }

    @Test
    void refersToThePreviousGroupMember() {
        var lines = why("""
                node n1
                node n2
                primitive b ocf:heartbeat:Dummy
                primitive a ocf:heartbeat:Dummy
                group g b a
                runs b n1
                runs a n1
                """);

        assertThat(lines).contains("not on n2: it follows b in group g -> see crm resource why b");
    }

    @Test
    void namesTheHealthOfANode() {
        var lines = why("""
                node n1
                node n2 transient:#health-disk=red
                property node-health-strategy=migrate-on-red
                primitive a ocf:heartbeat:Dummy
                runs a n1
                """);

        assertThat(lines)
                .contains("not on n2: the health of node n2 affects its score (node-health-strategy) -> "
                        + "repair node n2, or set allow-unhealthy-nodes for a");
    }

    @Test
    void hasNoExplanationForAnUnknownResource() {
        var state = CaseReader.read("node n1").state();

        assertThat(Explain.why(state, CaseReader.NOON, A)).isEmpty();
    }

    @Test
    void listsStickinessOnceDuringARestart() {
        var state = CaseReader.read("""
                node n1
                node n2
                primitive a ocf:heartbeat:Dummy
                runs a n2 start=3.1
                restart a 4
                action 5.1 stop a n2
                action 5.2 start a n2 after 5.1
                """).state();

        var placement = Scheduler.schedule(state, CaseReader.NOON).placement(A).orElseThrow();

        var stickiness = Reason.of(Reason.Kind.STICKINESS, "node", "n2", "score", "1");
        assertThat(placement.choice().reasons()).containsExactly(stickiness);
        assertThat(placement.candidates().getFirst().reasons()).containsExactly(stickiness);
    }

    private static List<String> why(String text) {
        return Explain.why(CaseReader.read(text).state(), CaseReader.NOON, A).orElseThrow().lines();
    }
}
