package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Guard;
import org.quorate.state.Story;
import org.quorate.state.WatchdogKind;

class SpareWatchdogsTest {

    @ParameterizedTest
    @CsvSource({"SPARE, 3, property fencing-enabled=true, WATCHDOG",
            "SPARE, 1, property fencing-enabled=true, FENCING",
            "SPARE, 3, primitive power stonith:fence_ipmilan, FENCING",
            "PLAIN, 3, primitive power stonith:fence_ipmilan, WATCHDOG",
            "SPARE, 3, primitive keys stonith:fence_scsi, WATCHDOG",
            "SPARE, 3, property fencing-enabled=false, STOP"})
    void anUnaskedWatchdogGuardsOnlyWhatWouldNotFailOverWithoutIt(WatchdogKind kind, int nodes,
            String statement, Guard guard) {
        var story = Story.ofMembers(nodes).crm("primitive db ocf:heartbeat:Filesystem", statement);
        story.apply(Story.joined("n1", 2, Story.WATCHED.with(kind)));

        assertThat(new TermsRule(story.state(), Story.NOON).of(Story.r("db"), Story.n("n1"), Optional.empty())
                .guard()).isEqualTo(guard);
    }
}
