package org.quorate.faults;

import java.util.List;

/** Two nodes with a fence device under faults. */
class PairFaultsIT extends ClusterUnderFaults {

    PairFaultsIT() {
        super(List.of("n1", "n2"), List.of(), FaultScenario.OF_PAIR);
    }
}
