package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.api.FakeControl.N1;
import static org.quorate.api.FakeControl.N2;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.api.http.RoutesFixture;
import org.quorate.membership.Incarnation;
import org.quorate.state.Boot;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;

/** Adds a witness to two nodes that have just met. */
class WitnessCallsTest extends RoutesFixture {

    private static final String DISK = """
            {"key": "w1", "parameters": {"devices": "/dev/disk/by-id/shared"}}""";

    @BeforeEach
    void bothHaveWatchdogs() {
        control.atSetUp = control.atSetUp.subList(0, 2);
        for (var node : List.of(N1, N2)) {
            var traits = new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                    FeatureLevel.NEWEST, new Boot(node.value(), "1"), Duration.ofSeconds(5));
            var _ = control.submit(
                    new Command.NodeJoined(node, new Incarnation(2), "life", traits, Instant.EPOCH), "",
                    Duration.ZERO);
        }
    }

    @Test
    void theNodesAreAskedToTryItOnceANewPairHasMadeItsOwnCommits() {
        control.commitElsewhere(new Command.FormPair(control.atSetUp, Instant.EPOCH));
        control.objections = Optional.empty();

        var reply = post("/v1/cluster/witness/add", DISK);

        assertThat(reply.body().line()).contains("n1", "the node did not answer");
    }
}
