package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.model.Danger;
import org.quorate.model.Problem;
import org.quorate.state.Boot;
import org.quorate.state.NodeStatus.Isolation;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.NodeStatus.Traits;
import org.quorate.state.Story;
import org.quorate.state.WatchdogKind;
import org.quorate.state.ownership.FeatureLevel;

class VirtualWatchdogsTest {

    private static final String DATA = "primitive files ocf:heartbeat:Filesystem";
    private static final String WITNESS = "primitive witness stonith:witness params devices=/dev/a";
    private static final String POWER = "primitive power stonith:fence_virsh";
    private static final String RESERVED = ";clone keys key meta promotable=true"
            + ";colocation with inf: files keys:Promoted";

    private static Story on(WatchdogKind kind, Story story) {
        story.state().nodes().keySet().forEach(node -> story.apply(Story.joined(node.value(), 2,
                new Traits(Kind.NODE, Isolation.GUARDIAN, FeatureLevel.NEWEST, new Boot(node.value(), "boot"),
                        Duration.ofMillis(2500)).with(kind))));
        return story;
    }

    private static List<Problem> commit(Story story, String statements) {
        var before = story.state();
        return VirtualWatchdogs.problems(before, story.crm(statements.split(";", -1)).state().configuration(),
                NOON);
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA, DATA + ";" + WITNESS, DATA + ";primitive dump stonith:fence_kdump",
            DATA + ";" + POWER + " params pcmk_host_list=n1,n2",
            DATA + ";" + POWER + " meta target-role=Stopped",
            DATA + ";primitive key ocf:heartbeat:sg_persist params reservation_type=7" + RESERVED,
            "primitive disk ocf:linbit:drbd;clone disks disk meta promotable=true",
            "primitive db ocf:quorate:Dummy meta isolation=fence"})
    void newDataIsRefusedAndOldDataIsUnsafe(String statements) {
        var story = on(WatchdogKind.VIRTUAL, Story.ofMembers(3));

        assertThat(commit(story, statements)).singleElement().asString().contains("fence device",
                "isolation=watchdog");
        assertThat(commit(story, "primitive web ocf:quorate:Dummy")).isEmpty();
        assertThat(VirtualWatchdogs.unsafe(story.state(), NOON)).map(Danger::text).singleElement().asString()
                .contains("set isolation watchdog");
        assertThat(commit(on(WatchdogKind.PLAIN, Story.ofMembers(3)), statements)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {DATA + " meta isolation=watchdog", DATA + ";" + POWER,
            DATA + ";group all files db meta isolation=watchdog", DATA + ";primitive keys stonith:fence_scsi",
            DATA + ";primitive key ocf:heartbeat:sg_persist" + RESERVED,
            DATA + " meta exclusivity=at-least-one",
            "primitive address ocf:heartbeat:IPaddr2"})
    void whatAPauseCannotDoubleRaisesNoAlarm(String statements) {
        var story = on(WatchdogKind.VIRTUAL, Story.ofMembers(3));

        assertThat(commit(story, statements)).isEmpty();
        assertThat(VirtualWatchdogs.unsafe(story.state(), NOON)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"property two-node=true, 0", WITNESS + ", 1", WITNESS + ";" + POWER + ", 0",
            WITNESS + ";primitive keys stonith:fence_scsi, 1"})
    void aPairRestsOnItsWatchdogsOnlyUnderAWitness(String statements, int refusals) {
        assertThat(commit(on(WatchdogKind.VIRTUAL, Story.ofPair()), DATA + ";" + statements))
                .hasSize(refusals);
    }

    @Test
    void aWitnessForDataThatIsThereIsAcceptedWithAWarning() {
        var story = on(WatchdogKind.VIRTUAL, Story.ofPair()).crm(DATA);
        var before = story.state();

        assertThat(commit(story, WITNESS)).isEmpty();
        assertThat(VirtualWatchdogs.warnings(before, story.state().configuration(), NOON)).hasSize(1);
        assertThat(WitnessUse.isAskedOf(story.state(), Story.n("n1"), NOON)).isTrue();
    }

    @Test
    void theWitnessGivesWayToADeviceUnlessTheMachinesAreNeverPaused() {
        var story = on(WatchdogKind.VIRTUAL, Story.ofPair()).crm(DATA, WITNESS, POWER);
        assertThat(WitnessUse.isAskedOf(story.state(), Story.n("n1"), NOON)).isFalse();

        story.crm(DATA + " meta isolation=watchdog");

        assertThat(WitnessUse.isAskedOf(story.state(), Story.n("n1"), NOON)).isTrue();
    }
}
