package org.quorate.decision.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.n;
import static org.quorate.state.Story.primitive;
import static org.quorate.state.Story.r;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnprovenSurvivalTest {

    @ParameterizedTest
    @CsvSource({"2, fence_sbd, true", "3, fence_sbd, true", "2, fence_ipmilan, false"})
    void noTakeoverIsPromisedWithADiskThatNobodyReads(int nodes, String agent, boolean staysDown) {
        var state = RehearsalTest.running(nodes,
                primitive("disk", "ocf:heartbeat:Filesystem", Map.of(), Map.of()),
                primitive("device", "stonith:" + agent, Map.of(), Map.of()));

        var fates = RehearsalTest.untimed(state, NOON).after(List.of(new Loss.Node(n("n1"))));

        assertThat(fates).filteredOn(fate -> fate.service().equals(r("disk"))).singleElement()
                .extracting(Fate::isDown).isEqualTo(staysDown);
    }
}
