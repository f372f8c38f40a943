package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOrder;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.membership.Incarnation;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.state.work.Work;

class FenceOrdersTest {

    private static final String TWO_SUPPLIES = """
            node n1 lost isolation=none
            node n2
            primitive left stonith:fence_dummy params pcmk_host_map=n1:1
            primitive right stonith:fence_dummy params pcmk_host_map=n1:2
            primitive a ocf:heartbeat:Filesystem meta priority=10
            primitive b ocf:heartbeat:Filesystem meta priority=3
            fencing_topology n1 1 left,right
            runs b n2
            owner a n1 3.1 world
            """;

    private static Optional<FenceOrder> order(String state, String device) {
        var fence = new Work.Fence(new NodeName("n1"), new Incarnation(1), new NodeName("n2"),
                new ResourceId(device), Duration.ofSeconds(60));
        return FenceOrders.of(CaseReader.read(state).state(), fence, CaseReader.NOON);
    }

    @Test
    void givesALevelAllItsDevices() {
        var order = order(TWO_SUPPLIES, "fencing-level-1").orElseThrow();

        assertThat(order.action()).isEqualTo(FenceAction.REBOOT);
        assertThat(order.devices()).extracting(FenceDevice::id).isEqualTo(List.of("left", "right"));
        assertThat(order.devices()).extracting(device -> device.alias("n1")).isEqualTo(List.of("1", "2"));
    }

    @Test
    void isEmptyForARemovedDevice() {
        assertThat(order(TWO_SUPPLIES, "was-removed")).isEmpty();
        assertThat(order(TWO_SUPPLIES, "a")).isEmpty();
        assertThat(order(TWO_SUPPLIES, "fencing-level-2")).isEmpty();
    }

    @Test
    void delaysTheFencingOfTheNodeWithTheMostImportantResources() {
        var delayed = TWO_SUPPLIES + "property priority-fencing-delay=15s\n";

        assertThat(order(TWO_SUPPLIES, "left").orElseThrow().delay()).isZero();
        assertThat(order(delayed, "left").orElseThrow().delay()).isEqualTo(Duration.ofSeconds(15));
        assertThat(order(delayed.replace("priority=3", "priority=30"), "left").orElseThrow().delay())
                .isZero();
        assertThat(order(delayed + "node n3\n", "left").orElseThrow().delay()).isZero();
    }
}
