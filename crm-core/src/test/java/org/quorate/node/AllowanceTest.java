package org.quorate.node;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.start;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.state.Story;
import org.quorate.state.ownership.Allowances;

/** A node whose guardian needs longer than the isolation budget of 200 ms. */
class AllowanceTest {

    private final OneNode node = OneNode.member().running("db");

    private Optional<Duration> toAskFor(int takesMs) {
        return Allowances.toAskFor(node.story.state(), n("n1"), ofMillis(takesMs));
    }

    private void get(int takesMs) {
        node.tell(new NodeEvent.AllowanceNeeded(toAskFor(takesMs).orElseThrow()));
        node.commit();
    }

    private Duration takeoverWait() {
        return node.story.resource("db").owners().getFirst().takeoverWait().limit().orElseThrow();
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

        assertThat(Allowances.of(node.story.state(), n("n1"))).isZero();
        assertThat(takeoverWait()).isEqualTo(ofMillis(515 + 309));
    }
}
