package org.quorate.faults;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.faults.FaultScenario.Victim;
import org.quorate.inventory.Listed;

/** Runs the chosen scenarios in sequence on one cluster. A failed one leaves the next a new cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ClusterUnderFaults {

    private final List<String> nodes;
    private final List<String> arbiters;
    private final List<Victim> victims;
    private FaultRun run;
    private boolean isSpoiled;

    ClusterUnderFaults(List<String> nodes, List<String> arbiters, List<Victim> victims) {
        this.nodes = nodes;
        this.arbiters = arbiters;
        this.victims = victims;
    }

    @BeforeAll
    void start() throws IOException {
        run = FaultRun.start(nodes, arbiters);
    }

    @AfterAll
    void end() throws IOException {
        run.close();
        Tally.OF_ALL.write();
    }

    Stream<FaultScenario> scenarios() {
        var chosen = FaultScenario.chosen(victims);
        Tally.OF_ALL.expect(chosen.size());
        return chosen.stream();
    }

    @Listed("fault scenario")
    @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
    @MethodSource("scenarios")
    @Timeout(value = 4, unit = TimeUnit.MINUTES)
    void neverTwoAndNothingLost(FaultScenario scenario) throws Exception {
        if (isSpoiled) {
            run.close();
            start();
        }
        isSpoiled = true;
        var watch = Tally.OF_ALL.begin(scenario);
        try {
            watch.ended(run.run(scenario));
            isSpoiled = false;
        } finally {
            watch.close();
        }
    }
}
