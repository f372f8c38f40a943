package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.decision.fencing.FenceOrders;
import org.quorate.decision.fencing.PeerFencing;
import org.quorate.membership.Incarnation;
import org.quorate.state.ClusterState;
import org.quorate.state.work.Action;
import org.quorate.state.work.Work;

class FencingProofTest {

    private static ClusterState lostOwnerWith(String devices) {
        return CaseReader.read("""
                node n1 lost isolation=none
                node n2
                primitive disk ocf:heartbeat:Filesystem
                owner disk n1 3.1 world
                """ + devices).state();
    }

    /** The devices that fence, and "disk" if that starts. */
    private static List<String> plan(ClusterState state) {
        return Scheduler.schedule(state, CaseReader.NOON).transition().actions().stream().map(Action::work)
                .map(work -> work instanceof Work.Fence fence
                        ? fence.device().value()
                        : work instanceof Work.Run run && run.isStart() && run.resource().equals(r("disk"))
                                ? "disk"
                                : "")
                .filter(word -> !word.isEmpty()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"fence_sbd", "fence_heuristics_ping", "fence_crosslink",
            "fence_rcd_serial", "fence_compute", "fence_evacuate",
            "fence_ipmilan params pcmk_reboot_action=diag", "fence_ipmilan params pcmk_off_action=monitor",
            "fence_redfish params action=DIAG", "external/ssh", "external/sbd", "null", "suicide",
            "external/vmware", "external/libvirt params reset_method=reboot"})
    void aDeviceThatMaySucceedWhileItsTargetRunsFreesNothing(String device) {
        var state = lostOwnerWith("primitive asks stonith:" + device);

        assertThat(plan(state)).isEmpty();
        assertThat(Scheduler.schedule(state, CaseReader.NOON).blocked()).asString()
                .contains("cannot prove that it is off");
        assertThat(PeerFencing.at(state, n("n2"), n("n1"), CaseReader.NOON)).isEmpty();
        assertThat(PeerFencing.obstacle(state.configuration(), n("n1"), CaseReader.NOON, false))
                .contains("no fence device can prove that n1 is off");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "fencing_topology n1 1 sbd\nfencing_topology n1 2 power"})
    void aDeviceThatProvesItIsUsedInstead(String topology) {
        var state = lostOwnerWith("""
                primitive sbd stonith:fence_sbd
                primitive power stonith:fence_ipmilan params pcmk_reboot_action=off
                """ + topology);

        assertThat(plan(state)).containsExactly("power", "disk");
        assertThat(PeerFencing.at(state, n("n2"), n("n1"), CaseReader.NOON))
                .extracting(PeerFencing.Shot::name)
                .containsExactly(r("power"));
    }

    @Test
    void aLevelCountsIfOneOfItsDevicesProvesIt() {
        var state = lostOwnerWith("""
                primitive ping stonith:fence_heuristics_ping
                primitive power stonith:fence_ipmilan
                fencing_topology n1 1 ping,power
                """);

        assertThat(plan(state)).containsExactly("fencing-level-1", "disk");
    }

    @Test
    void aNodeDoesNotRunWhatTheDcOfAnEarlierReleasePlannedWithSuchADevice() {
        var fence = new Work.Fence(n("n1"), new Incarnation(1), n("n2"), r("sbd"), Duration.ofSeconds(60));

        assertThat(FenceOrders.of(lostOwnerWith("primitive sbd stonith:fence_sbd"), fence, CaseReader.NOON))
                .isEmpty();
    }
}
