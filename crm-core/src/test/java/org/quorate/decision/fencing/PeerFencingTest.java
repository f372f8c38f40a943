package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.fence;
import static org.quorate.state.Story.fresh;
import static org.quorate.state.Story.i;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.promote;
import static org.quorate.state.Story.r;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceDevice;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** Which node of a pair shoots first, and with which devices. */
class PeerFencingTest {

    private final Story story = Story.ofPair().crm("primitive fencer stonith:fence_lab");

    private Duration waitOf(String self, String peer) {
        return PeerFencing.silenceNeeded(story.state(), n(self), n(peer), NOON);
    }

    private String first() {
        return waitOf("n1", "n2").compareTo(waitOf("n2", "n1")) < 0 ? "n1" : "n2";
    }

    private List<PeerFencing.Shot> shots() {
        return PeerFencing.at(story.state(), n("n1"), n("n2"), NOON);
    }

    @Test
    void theNodeWithMoreExclusiveResourcesShootsFirst() {
        story.crm("primitive vip ocf:quorate:Dummy meta exclusivity=at-least-one").started("n1", 1, "vip");
        assertThat(first()).isEqualTo("n1");

        story.started("n2", 1, "db");

        assertThat(first()).isEqualTo("n2");
    }

    @Test
    void thePriorityOfAPromotedInstanceCountsBeforeTheirNumber() {
        story.crm("primitive disk ocf:quorate:Dummy meta priority=1",
                "clone disks disk meta promotable=true");

        story.started("n1", 1, "db").started("n1", 1, "disk").started("n2", 1, "disk")
                .ran(promote("n2", 1, "disk"), 0);

        assertThat(first()).isEqualTo("n2");
    }

    @Test
    void aNodeThatLeavesShootsSecond() {
        story.started("n1", 1, "db").apply(new Command.NodeLeaving(n("n1"), i(1), NOON));

        assertThat(first()).isEqualTo("n2");
    }

    @Test
    void aNodeThatIsBeingFencedShootsSecond() {
        story.started("n1", 1, "db").adopt(fresh(fence("n1", 1, "n2")));

        assertThat(first()).isEqualTo("n2");
    }

    @Test
    void aPeerThatRestartsItsDaemonHasItsWindow() {
        var usual = waitOf("n1", "n2");

        story.apply(new Command.NodeRestarting(n("n2"), i(1), Command.NodeRestarting.WINDOW, NOON));

        assertThat(waitOf("n1", "n2")).isEqualTo(usual.plus(Command.NodeRestarting.WINDOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {"location not fencer -inf: n1", "location not fencer rule -inf: reach eq none",
            "primitive fencer stonith:fence_lab meta target-role=Stopped",
            "primitive fencer stonith:fence_lab params pcmk_host_list=n1",
            "primitive fencer stonith:fence_lab meta provides=unfencing",
            "primitive fencer stonith:fence_lab params provides=unfencing",
            "primitive fencer stonith:fence_scsi"})
    void thereIsNoShotWith(String statement) {
        story.set("n1", "reach", "none");
        assertThat(shots()).hasSize(1);

        story.crm(statement);

        assertThat(shots()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"property fencing-action=off",
            "primitive fencer stonith:fence_lab params pcmk_reboot_action=off"})
    void thePeerStaysOffWith(String statement) {
        story.crm(statement);

        assertThat(shots().getFirst().on()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"n1: fencer n2: other, other", "pattern:n. fencer n2: other, other",
            "pattern:x fencer pattern:n. other, other", "attr:rack=a fencer attr:rack=b other, other",
            "pattern:* fencer pattern:n. other, other", "n1: other, fencer other"})
    void theTopologyThatNamesThePeerBestChoosesTheDevices(String levels, String devices) {
        story.crm("node n2 attributes rack=b", "primitive other stonith:fence_lab",
                "fencing_topology " + levels);

        assertThat(shots()).flatMap(shot -> shot.off().devices()).extracting(FenceDevice::id)
                .containsExactly(devices.split(" ", -1));
    }

    @Test
    void eachLevelHasItsOwnDevices() {
        story.crm("primitive other stonith:fence_lab", "fencing_topology n2: fencer other");

        assertThat(FencePlan.devices(story.state().configuration(), shots().getLast().name(), n("n2")))
                .containsExactly(r("other"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"n1: disk|fencer", "n2: disk fencer|fencer",
            "n2: disk,fencer|disk fencer"})
    void aSwitchBesideFabricFencingIsUsedAndOnlyItIsTurnedOnAgain(String levels, String turnedOff) {
        story.crm("primitive disk stonith:fence_scsi params pcmk_reboot_action=off meta provides=unfencing",
                "fencing_topology " + levels);

        assertThat(shots()).flatMap(shot -> shot.off().devices()).extracting(FenceDevice::id)
                .containsExactly(turnedOff.split(" ", -1));
        assertThat(shots().getFirst().on().orElseThrow().devices()).extracting(FenceDevice::id)
                .containsExactly("fencer");
    }

    @Test
    void fabricFencingDoesNotBecomeEnoughBesideAHeuristic() {
        story.crm("primitive disk stonith:fence_scsi", "primitive ping stonith:fence_heuristics_ping",
                "fencing_topology n2: ping,disk");

        assertThat(PeerFencing.obstacle(story.state().configuration(), n("n2"), NOON, false).orElseThrow())
                .contains("leave it running");
    }

    @ParameterizedTest
    @CsvSource({"external/ipmi, REBOOT, false", "external/libvirt, OFF, true",
            "external/ipmi params pcmk_reboot_action=off, OFF, false"})
    void aPluginWithoutAGoodOffResets(String device, FenceAction action, boolean isTurnedOn) {
        story.crm("primitive fencer stonith:" + device);

        assertThat(shots().getFirst().off().action()).isEqualTo(action);
        assertThat(shots().getFirst().on().isPresent()).isEqualTo(isTurnedOn);
    }
}
