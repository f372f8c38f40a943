package org.quorate.faults;

import java.util.List;
import org.junit.jupiter.api.Tag;

/** Two nodes and an arbiter under faults. */
@Tag("release")
class ArbiterFaultsIT extends ClusterUnderFaults {

    ArbiterFaultsIT() {
        super(List.of("n1", "n2"), List.of("arbiter"), FaultScenario.WITH_ARBITER);
    }
}
