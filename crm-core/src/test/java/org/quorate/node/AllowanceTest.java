package org.quorate.node;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.start;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.codec.StateCodec;
import org.quorate.state.NodeStatus;
import org.quorate.state.Story;
import org.quorate.state.ownership.Allowances;
import org.quorate.state.ownership.FeatureLevel;

/** A node whose guardian needs longer than the isolation budget of 200 ms. */
class AllowanceTest {

    private final OneNode node = OneNode.withGraces().running("db");

    private Optional<Duration> toAskFor(int takesMs) {
        return Allowances.toAskFor(node.story.state(), n("n1"), ofMillis(takesMs));
    }

    private void get(int takesMs) {
        node.tell(new NodeEvent.AllowanceNeeded(toAskFor(takesMs).orElseThrow()));
        node.commit();
    }

    private Duration takeoverWait() {
        return node.story.resource("db").owners().getFirst().takeoverWait();
    }

    @Test
    void theOthersWaitLongerAndTheGuardianHasThatTime() {
        assertThat(toAskFor(200)).isEmpty();

        get(400);

        assertThat(takeoverWait()).isEqualTo(ofMillis(515 + 309));
        assertThat(node.guard("db")).isEqualTo(node.now + OneNode.GUARDED + ofMillis(300).toNanos());
    }

    @Test
    void nothingMoreStartsUntilItIsGranted() {
        node.tell(new NodeEvent.AllowanceNeeded(ofMillis(300)));
        var request = node.submitted().getLast();
        node.story.configure(Story.primitive("web")).adopt(fresh(start("n1", 1, "web")));

        node.observeState();
        assertThat(node.begun()).isEmpty();
        node.story.apply(request.command());
        node.observeState();

        assertThat(node.begun()).isEqualTo("start web");
    }

    @Test
    void itIsGivenBackWhenHalfWouldDoAndTheWaitShrinksOnlyWithTheOwnersWord() {
        get(400);
        assertThat(toAskFor(500)).isEmpty();
        assertThat(toAskFor(300)).isEmpty();
        assertThat(toAskFor(501)).contains(ofMillis(500));

        get(20);

        assertThat(Allowances.areInUse(node.story.state())).isFalse();
        assertThat(takeoverWait()).isEqualTo(ofMillis(515 + 309));
    }

    @Test
    void noneIsAskedForWithoutGracesOrBesideAnEarlierRelease() {
        assertThat(Allowances.toAskFor(OneNode.upgraded().story.state(), n("n1"), ofMillis(400))).isEmpty();

        node.story.apply(Story.joined("n2", 2, earlierRelease()));

        assertThat(toAskFor(400)).isEmpty();
    }

    @Test
    void anEarlierReleaseCanNeitherJoinNorReadTheState() {
        get(400);

        node.story.apply(Story.joined("n2", 2, earlierRelease()));

        assertThat(node.story.node("n2").incarnation().value()).isOne();
        assertThat(new String(StateCodec.encode(StateCodec.Snapshot.of(node.story.state())),
                StandardCharsets.UTF_8)).startsWith("{\"format\":4");
    }

    private static NodeStatus.Traits earlierRelease() {
        return new NodeStatus.Traits(NodeStatus.Kind.NODE, NodeStatus.Isolation.GUARDIAN,
                FeatureLevel.ACCESS);
    }
}
