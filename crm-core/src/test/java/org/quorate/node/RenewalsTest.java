package org.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.membership.Incarnation;
import org.quorate.node.NodeController.Step;
import org.quorate.state.Story;

/** When a renewal takes the short cut. {@link CheckedStep} compares it with the full step in every story. */
class RenewalsTest {

    private static final Duration PERIOD = Duration.ofMillis(100);

    private final OneNode node = OneNode.withGraces().running("db");

    @BeforeEach
    void serve() {
        node.live(Duration.ofSeconds(1));
    }

    private Optional<Step> renewal(Incarnation mine, Duration after, Duration lease) {
        var now = new Now(Story.NOON, node.now + after.toNanos());
        return Renewals.postponed(node.last, List.of(new NodeEvent.LeaseHeld(mine, now.plus(lease), lease)),
                now);
    }

    @Test
    void aNodeThatOnlyServesPostponesItsDeadline() {
        var step = renewal(node.local.mine(), PERIOD, OneNode.LEASE).orElseThrow();

        assertThat(step.state().holds().base()).isEqualTo(node.now + PERIOD.toNanos() + OneNode.GUARDED);
    }

    @Test
    void aLateOrRepeatedRenewalTakesTheFullStep() {
        assertThat(renewal(node.local.mine(), OneNode.LEASE, OneNode.LEASE)).isEmpty();
        assertThat(renewal(node.local.mine(), Duration.ZERO, OneNode.LEASE)).isEmpty();
    }

    @Test
    void anotherLeaseTakesTheFullStep() {
        assertThat(renewal(new Incarnation(2), PERIOD, OneNode.LEASE)).isEmpty();
        assertThat(renewal(node.local.mine(), PERIOD, OneNode.LEASE.multipliedBy(2))).isEmpty();
    }

    @Test
    void theRenewalAfterAnyOtherEventTakesTheFullStep() {
        node.observeState();

        assertThat(renewal(node.local.mine(), PERIOD, OneNode.LEASE)).isEmpty();
    }
}
