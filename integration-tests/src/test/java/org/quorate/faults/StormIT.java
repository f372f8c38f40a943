package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.inventory.Listed;

/** The second layer's storm. It runs alone, because its clusters have the default failure-detection. */
@Tag("alone")
@Timeout(value = 6, unit = TimeUnit.MINUTES)
class StormIT {

    /**
     * One monitor fails although its service is well. And one service starts only on n1, whatever is said.
     */
    private static final String LYING_AGENT = """
            case $OCF_RESOURCE_INSTANCE:$1:$(hostname) in
            other:monitor:*) running && mkdir /run/shared/lied 2>/dev/null && sleep 1 && exit 1 ;;
            job:start:n[23]) exec touch /run/pretending ;;
            job:monitor:n[23]) [ ! -e /run/pretending ] || exit 0 ;;
            esac
            run_action "$@"
            """;
    /** The daemon and the guardian are late, because their times are twice those of the manual. */
    private static final String LATE = "property failure-detection=1s\n";

    @BeforeAll
    static void needsRoot() {
        assumeTrue(System.getProperty("user.name").equals("root"), "a storm needs root");
    }

    /** One round of each shape. A change of the draw gives these seeds other rounds. */
    @Listed("fault scenario")
    @ParameterizedTest(name = "storm {0}: {1}")
    @CsvSource({"40, a silent and stalled node among 5000 processes",
            "245, a lost arbiter and a stalled guardian", "102, a power loss on a bad link",
            "71, a fenced node that returns to its pair"})
    void noJudgeObjects(long seed, String about) throws IOException, InterruptedException {
        var result = RoundRun.play(StormRound.draw(seed, StormShape.of(seed)));

        assertThat(result.hasPassed()).as("%s%n%s", about, result.story()).isTrue();
    }

    private static void plantLyingAgent(LabNode node) throws IOException {
        var agent = ClusterUnderTest.HOME.resolve("lib/ocf/resource.d/quorate/anything");
        Files.writeString(node.seenFromHere(Path.of("/run/anything")),
                Files.readString(agent).replace("run_action \"$@\"\n", LYING_AGENT));
        Fault.sh(node, "chmod 755 /run/anything && mount --bind /run/anything '" + agent + "'");
    }

    @Listed("planted bug")
    @Test
    void eachJudgeCatchesItsPlantedBug() throws IOException, InterruptedException {
        var stall = new Blow(Blow.Kind.DAEMON_STALLED, "n1", 0, Duration.ZERO, Duration.ofSeconds(5));
        var round = new StormRound(0, StormShape.THREE, new StormMachine(0, 4, List.of()), List.of(stall),
                new Chore(Chore.Kind.NOTHING, "", Duration.ZERO));

        var result = RoundRun.play(round, StormIT::plantLyingAgent, LATE, Duration.ofSeconds(15));

        assertThat(result.twoOwners()).as(result.story())
                .anyMatch(
                        line -> line.matches("web ran on n1 until .*, but another node may start it at .*"));
        assertThat(result.harm()).as(result.story()).anyMatch(line -> line.startsWith("other ended on n2"));
        assertThat(result.unhealed()).as(result.story()).contains("job runs nowhere");
        assertThat(result.untruths()).as(result.story()).anyMatch(line -> line.endsWith("but job was down"));
        assertThat(result.story()).contains("FAULT daemon stalled at n1",
                "Repeat: ./verify --storm 0 --from 0");
    }
}
