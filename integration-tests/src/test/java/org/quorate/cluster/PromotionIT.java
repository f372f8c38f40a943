package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.crmsh.lab.LabNode;

/** A promotable clone, and an address that follows its promoted instance. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PromotionIT {

    private static final int ROLES = 7483;

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), this::listenForRoles);
        var configuration = """
                primitive db ocf:quorate:Stateful \
                    op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
                clone dbs db meta promotable=true notify=true interleave=true
                primitive front ocf:quorate:Dummy
                colocation front-with-db inf: front dbs:Promoted
                order db-first Mandatory: dbs:promote front:start
                """;
        var node = test.lab().nodes().getFirst();
        var file = node.disk().resolve("promotion.crm");
        Files.writeString(node.seenFromHere(file), configuration);
        test.crm(node, "configure", "load", "update", file.toString());
        awaitOnePromoted(3);
    }

    private void listenForRoles(LabNode node) throws IOException {
        var settings = node.seenFromHere(node.disk().resolve("quorate/quorated.conf"));
        if (!Files.readString(settings).contains("roles")) {
            Files.writeString(settings, "roles = 0.0.0.0:" + ROLES + "\n", StandardOpenOption.APPEND);
        }
    }

    /** The answer to a load balancer's request, sent from another node. */
    private String asked(LabNode node, String resource) throws IOException {
        return test.another(node).exec("perl", "-MIO::Socket::INET", "-e", """
                my $node = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 10) or die $!; \
                print $node "GET $ARGV[1] HTTP/1.0\\r\\n\\r\\n"; \
                print scalar <$node>""", node.address() + ":" + ROLES, "/role/" + resource).text().strip();
    }

    @AfterAll
    void end() {
        test.close();
    }

    private List<String> nodes(String role) {
        return test.resource("db").list("running", each -> each).stream()
                .filter(each -> each.text("role").equals(role)).map(each -> each.text("node")).toList();
    }

    /** Waits until one instance is promoted, the others are unpromoted, and the dependent runs with it. */
    private LabNode awaitOnePromoted(int instances) {
        test.await("one of " + instances + " is promoted", ClusterUnderTest.RECOVERY,
                () -> test.view().isSettled() && nodes("Promoted").size() == 1
                        && nodes("Unpromoted").size() == instances - 1
                        && nodes("Promoted").equals(List.of(test.view().places().getOrDefault("front", ""))));
        return test.node(nodes("Promoted").getFirst());
    }

    @Test
    @Order(1)
    void aMoveMovesThePromotedInstanceAndItStays() throws IOException {
        var before = awaitOnePromoted(3);
        var to = test.another(before);

        test.crm(before, "resource", "move", "dbs", to.name());

        assertThat(awaitOnePromoted(3)).isEqualTo(to);
        test.crm(before, "resource", "clear", "dbs");
        assertThat(awaitOnePromoted(3)).isEqualTo(to);
    }

    @Test
    @Order(2)
    void anotherIsPromotedWhenTheNodeDiesAndTheOneThatReturnsStandsBy() throws IOException {
        var lost = awaitOnePromoted(3);

        lost.kill9();
        var next = awaitOnePromoted(2);

        assertThat(next).isNotEqualTo(lost);
        test.mend();
        assertThat(awaitOnePromoted(3)).isEqualTo(next);
    }

    @Test
    @Order(3)
    void aPromotedInstanceThatFailsIsReplaced() throws IOException {
        var failing = awaitOnePromoted(3);
        var removed = failing.exec("sh", "-c", "rm \"$(find /run -name 'quorate-Stateful-db.state')\"");
        assertThat(removed.exit()).as(removed.text()).isZero();

        test.await("the failure is seen", ClusterUnderTest.RECOVERY,
                () -> !test.resource("db").list("failed", each -> each).isEmpty());

        awaitOnePromoted(3);
    }

    @Test
    @Order(4)
    void aLoadBalancerFindsThePromotedInstance() throws IOException {
        var promoted = awaitOnePromoted(3);

        for (var node : test.lab().nodes()) {
            assertThat(asked(node, "dbs")).contains(node.equals(promoted) ? " 200 " : " 503 ");
            assertThat(asked(node, "dbs/unpromoted")).contains(node.equals(promoted) ? " 503 " : " 200 ");
        }
    }

    @Test
    @Order(5)
    void aDeletedCloneStopsOnAllNodes() throws IOException {
        var node = test.lab().nodes().getFirst();

        test.crm(node, "configure", "delete", "db-first", "front-with-db", "front", "dbs", "db");

        test.await("nothing is left", ClusterUnderTest.RECOVERY,
                () -> test.view().isSettled() && test.status().list("resources", each -> each).isEmpty());
        for (var each : test.lab().nodes()) {
            assertThat(each.exec("sh", "-c", "find /run -name 'quorate-Stateful-db.state'").text()).isEmpty();
        }
    }

    /** Each instance runs on one node. The promoted role moves from one instance to the other. */
    @Test
    @Order(6)
    void oneInstanceOfAUniqueCloneIsPromoted() throws IOException {
        var node = test.lab().nodes().getFirst();
        var file = node.disk().resolve("instances.crm");
        java.nio.file.Files.writeString(node.seenFromHere(file), """
                primitive part ocf:quorate:Stateful \
                    op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
                clone parts part meta promotable=true globally-unique=true clone-max=2
                """);
        test.crm(node, "configure", "load", "update", file.toString());
        var lost = awaitOneInstancePromoted();

        lost.kill9();
        awaitOneInstancePromoted(lost);
        test.mend();

        var before = awaitOneInstancePromoted();
        test.crm(before, "resource", "move", "parts", instances("Unpromoted").getFirst());
        awaitOneInstancePromoted(before);
    }

    private LabNode awaitOneInstancePromoted(LabNode... elsewhere) {
        var not = Stream.of(elsewhere).map(LabNode::name).toList();
        test.await("both run, and one is promoted but not on " + not, ClusterUnderTest.RECOVERY,
                () -> test.view().isSettled() && instances("Unpromoted").size() == 1
                        && isOneOutside(not, instances("Promoted")));
        return test.node(instances("Promoted").getFirst());
    }

    private static boolean isOneOutside(List<String> not, List<String> nodes) {
        return nodes.size() == 1 && !not.contains(nodes.getFirst());
    }

    private List<String> instances(String role) {
        return List.of("part:0", "part:1").stream()
                .flatMap(id -> test.resource(id).list("running", each -> each).stream())
                .filter(each -> each.text("role").equals(role)).map(each -> each.text("node")).toList();
    }
}
