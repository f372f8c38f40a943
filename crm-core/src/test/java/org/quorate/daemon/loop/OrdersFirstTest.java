package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.model.ResourceId;
import org.quorate.node.NodeEffect;
import org.quorate.node.isolation.GuardOrders;
import org.quorate.node.isolation.Hold;
import org.quorate.node.isolation.HoldTerms;

class OrdersFirstTest {

    private static final NodeEffect EFFECT = new NodeEffect.Announce(new ResourceId("web"));

    private GuardOrders inForce = orders(100, "db");
    private boolean isFull = true;
    private final List<NodeEffect> performed = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final OrdersFirst effects = new OrdersFirst(() -> inForce, this::write, performed::add,
            failures::add);

    private void write(GuardOrders orders) throws IOException {
        if (isFull && !orders.holds().equals(inForce.holds())) {
            throw new IOException("No space left on device");
        }
        inForce = orders;
    }

    private static GuardOrders orders(long base, String... resources) {
        var holds = new TreeMap<ResourceId, Hold>();
        List.of(resources).forEach(id -> holds.put(new ResourceId(id), Hold.taken(HoldTerms.SHARED)));
        return new GuardOrders(base, holds);
    }

    @BeforeEach
    void takeAnotherResource() {
        effects.perform(new NodeEffect.Instruct(orders(200, "db", "web")), 0);
        effects.perform(EFFECT, 0);
    }

    @Test
    void whatRunsKeepsItsLeaseAndNothingBeginsUntilTheOrdersAreWritten() {
        effects.perform(new NodeEffect.Instruct(orders(300, "db", "web")), 1);

        assertThat(effects.catchUp(2)).isLessThan(Long.MAX_VALUE);
        assertThat(inForce).isEqualTo(orders(300, "db"));
        assertThat(performed).isEmpty();

        isFull = false;

        assertThat(effects.catchUp(3)).isEqualTo(Long.MAX_VALUE);
        assertThat(inForce).isEqualTo(orders(300, "db", "web"));
        assertThat(performed).containsExactly(EFFECT);
        assertThat(failures).isEmpty();
    }

    @Test
    void theOldHoldsKeepTheirDeadlineWhenTheIncarnationEnds() {
        effects.perform(new NodeEffect.Instruct(orders(GuardOrders.NO_BASE, "db", "web")), 1);

        assertThat(inForce).isEqualTo(orders(200, "db"));
    }

    @Test
    void theDaemonEndsIfThatLasts() {
        effects.perform(new NodeEffect.Instruct(orders(300, "db", "web")), OrdersFirst.LONGEST.toNanos());

        assertThat(failures).singleElement().asString().contains("No space left");
        assertThat(performed).isEmpty();
    }
}
