package org.quorate.decision.fencing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Command;
import org.quorate.state.Story;

/** What the operator is told of a device whose success proves nothing. */
class UnprovenDevicesTest {

    private static final String SBD = "primitive disk stonith:fence_sbd";

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"n1: disk,power | 0", "n1: disk power | 1", "n1: disk n2: power | 1",
            "n1: power | 1"})
    void itIsOfUseOnlyInALevelWithADeviceThatProves(String levels, int warnings) {
        var story = Story.ofMembers(2).crm(SBD, "primitive power stonith:fence_lab",
                "fencing_topology " + levels);

        assertThat(UnprovenDevices.warnings(story.state(), story.state().configuration())).hasSize(warnings);
    }

    @Test
    void aWatchdogGuardsANodeInsteadButNotInAPair() {
        var story = Story.ofMembers(2).crm(SBD);
        story.apply(Story.joined("n1", 2, Story.WATCHED));
        assertThat(UnprovenDevices.unguarded(story.state(), NOON)).singleElement().asString()
                .startsWith("n2 is unguarded: fence device disk does not count");

        story.apply(new Command.FormPair(Story.PAIR, NOON));

        assertThat(UnprovenDevices.unguarded(story.state(), NOON)).singleElement().asString()
                .startsWith("n1, n2 are unguarded");
    }
}
