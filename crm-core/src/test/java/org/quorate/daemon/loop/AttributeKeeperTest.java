package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.codec.CommandCodec;
import org.quorate.daemon.replica.ReplicatedState;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.membership.Submission;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus;
import org.quorate.state.ownership.FeatureLevel;

/** A node's attributes reach the agreed state despite new incarnations and failed submissions. */
class AttributeKeeperTest {

    private static final NodeName N1 = new NodeName("n1");

    private final ReplicatedState replicated = new ReplicatedState(() -> {});
    private long index;
    private int offers;
    private boolean isLogThere = true;

    @AutoClose
    private final AttributeKeeper keeper = new AttributeKeeper(N1, replicated::current, this::submit);

    private CompletionStage<Submission> submit(byte[] command, Duration limit) {
        offers++;
        return CompletableFuture.completedFuture(isLogThere
                ? new Submission.Agreed(++index, replicated.apply(index, command))
                : new Submission.Refused("no majority"));
    }

    private void commit(Command command) {
        replicated.apply(++index, CommandCodec.encode(command));
        keeper.update();
    }

    private void join(long incarnation) {
        commit(new Command.NodeJoined(N1, new Incarnation(incarnation), "life " + incarnation,
                new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                        FeatureLevel.NEWEST),
                Instant.EPOCH));
    }

    private Map<String, String> attributes() {
        return Objects.requireNonNull(replicated.current().nodes().get(N1)).attributes();
    }

    @BeforeEach
    void join() {
        join(1);
    }

    @Test
    void anAttributeIsSubmittedOnce() {
        keeper.say("web", "1");
        keeper.say("web", "1");
        keeper.update();
        assertThat(attributes()).containsExactly(Map.entry("web", "1"));
        assertThat(offers).isEqualTo(1);

        keeper.say("web", "");

        assertThat(attributes()).isEmpty();
        assertThat(offers).isEqualTo(2);
    }

    @Test
    void anAttributeIsRestoredInTheNextIncarnation() {
        keeper.say("web", "1");
        commit(new Command.NodeLost(N1, new Incarnation(1), "silent", Instant.EPOCH));
        keeper.say("web", "0");
        assertThat(offers).as("of a lost node nothing is said").isEqualTo(1);

        join(2);

        assertThat(attributes()).containsExactly(Map.entry("web", "0"));
    }

    @Test
    void anAttributeIsRetriedUntilAgreed() {
        isLogThere = false;
        keeper.say("web", "1");
        assertThat(attributes()).isEmpty();
        isLogThere = true;

        await().atMost(Duration.ofSeconds(20)).until(() -> !attributes().isEmpty());
    }
}
