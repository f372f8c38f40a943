package org.quorate.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.simulation.environment.AgentBehaviour;
import org.quorate.simulation.environment.FaultEffect;
import org.quorate.simulation.scenario.ClusterShape;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.scenario.Trouble;
import org.quorate.simulation.scenario.WitnessDraw;
import org.quorate.state.Warrant;

/** The fixed seeds of the three layers. {@code ./verify --seeds N} runs more. */
class SeedsSimulationTest {

    /** How often each kind of fault must take effect, over all seeds. */
    private static final int LEAST = 5;

    /** The later layers have the seeds up to 2,000. */
    @ParameterizedTest
    @ValueSource(strings = {"--seeds 160", "--seeds 30 --nodes 2",
            "--seeds 10 --witness 1 --nodes 2 --nodes 3"})
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void someSeedsPass(String options) throws InterruptedException {
        passed(options + " --from 2001");
    }

    private static Search passed(String options) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var search = new Search(SearchOptions.parse(options.split(" ", -1)),
                new PrintStream(out, true, StandardCharsets.UTF_8));
        assertThat(search.run()).as(() -> out.toString(StandardCharsets.UTF_8)).isZero();
        return search;
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Tag("clusters")
    void moreSeedsPass() throws InterruptedException {
        passed("--seeds 500 --from 1");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    @Tag("release")
    void twoThousandSeedsPassAndEachFaultTakesEffect() throws InterruptedException {
        var search = passed("--seeds 2000 --from 1");

        assertThat(faults().filter(fault -> search.happenings().of(fault) < LEAST))
                .as("faults that took effect: %s", search.happenings()).isEmpty();
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Tag("clusters")
    void seedsOfPairsPassAndEachWarrantIsUsed() throws InterruptedException {
        var search = passed("--seeds 250 --from 1 --nodes 2");

        assertThat(List.of(Warrant.OUT, Warrant.FENCED, Warrant.CONFIRMED))
                .allMatch(warrant -> search.happenings().of(warrant) > 0);
    }

    @Test
    @Timeout(value = 15, unit = TimeUnit.MINUTES)
    @Tag("clusters")
    void seedsWithAWitnessPassAndResetMachines() throws InterruptedException {
        var search = passed("--seeds 80 --witness 1 --nodes 2 --nodes 3");

        assertThat(List.<Enum<?>>of(Warrant.FENCED, FaultEffect.FENCED, FaultEffect.RESET))
                .allMatch(effect -> search.happenings().of(effect) > 0);
    }

    /** Random faults end too soon for a reset. {@link PlantedGraceBugsTest} has a story with one. */
    private static Stream<Enum<?>> faults() {
        return Stream.of(
                FaultEffect.values(),
                AgentBehaviour.Defect.values(), Trouble.Act.values(),
                Trouble.Moment.values(), Trouble.Reaction.values(), Trouble.Target.values(),
                Trouble.SwitchFault.values()).<Enum<?>>flatMap(Arrays::stream)
                .filter(fault -> fault != FaultEffect.RESET);
    }

    @Test
    void everyKindOfTroubleIsDrawn() {
        var kinds = new HashSet<Class<?>>();
        var defects = EnumSet.noneOf(AgentBehaviour.Defect.class);
        var acts = EnumSet.noneOf(Trouble.Act.class);
        for (long seed = 1; seed <= 2000; seed++) {
            var drawn = Scenario.draw(seed, ClusterShape.THREE);
            for (var trouble : (seed % 10 == 0 ? WitnessDraw.of(drawn) : drawn).troubles()) {
                kinds.add(trouble.getClass());
                if (trouble instanceof Trouble.BadAgents bad) {
                    defects.add(bad.defect());
                } else if (trouble instanceof Trouble.Operation operation) {
                    acts.add(operation.act());
                }
            }
        }

        assertThat(kinds).containsExactlyInAnyOrder(Trouble.class.getPermittedSubclasses());
        assertThat(defects).containsExactlyInAnyOrder(AgentBehaviour.Defect.values());
        assertThat(acts).containsExactlyInAnyOrder(Trouble.Act.values());
    }
}
