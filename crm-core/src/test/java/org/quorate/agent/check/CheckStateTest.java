package org.quorate.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.check.CheckSettings.Beginning;
import org.quorate.agent.check.CheckState.Health;
import org.quorate.membership.HostPort;

/** How a check evaluates its results. */
class CheckStateTest {

    private static final Finding GOOD = new Finding.Passed();
    private static final Finding BAD = new Finding.Failed("it refuses");
    private static final Subject SERVER = new Subject.Tcp(new HostPort("::1", 1));

    private static CheckSettings settings(Subject subject, int weight) {
        return new CheckSettings(subject, "c", Duration.ofSeconds(1), 2, 3, weight, Beginning.UNDECIDED);
    }

    private static CheckState after(Finding... findings) {
        var settings = settings(SERVER, 0);
        var standing = CheckState.first(findings[0], settings);
        for (int i = 1; i < findings.length; i++) {
            standing = standing.after(findings[i], settings);
        }
        return standing;
    }

    @Test
    void theFirstAttemptSetsTheHealth() {
        assertThat(after(GOOD).health()).isEqualTo(Health.PASSES);
        assertThat(after(BAD)).isEqualTo(new CheckState(Health.FAILS, 0, 0, "it refuses"));
    }

    @Test
    void laterChangesNeedConsecutiveResults() {
        assertThat(after(GOOD, BAD, BAD).health()).isEqualTo(Health.PASSES);
        assertThat(after(GOOD, BAD, BAD, GOOD, BAD, BAD).health()).isEqualTo(Health.PASSES);
        assertThat(after(GOOD, BAD, BAD, BAD)).isEqualTo(after(BAD));
        assertThat(after(BAD, GOOD).health()).isEqualTo(Health.FAILS);
        assertThat(after(BAD, GOOD, GOOD)).isEqualTo(after(GOOD));
    }

    @Test
    void aCheckCanBeginAsFailed() {
        var settings = new CheckSettings(SERVER, "c", Duration.ofSeconds(1), 3, 1, 0, Beginning.FAILED);
        var standing = CheckState.first(GOOD, settings).after(GOOD, settings);

        assertThat(standing.health()).isEqualTo(Health.FAILS);
        assertThat(standing.after(GOOD, settings)).isEqualTo(after(GOOD));
        assertThat(standing.after(BAD, settings).after(GOOD, settings).health()).isEqualTo(Health.FAILS);
    }

    @Test
    void aRepeatedResultLeavesTheStateUnchanged() {
        assertThat(after(BAD, new Finding.Failed("it is gone"))).isEqualTo(after(BAD));
        assertThat(after(GOOD, GOOD, GOOD)).isEqualTo(after(GOOD));
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 0", "10, 10, 0", "-20, 0, -20"})
    void aWeightCountsAsKeepalivedCounts(int weight, String passing, String failing) {
        var settings = settings(SERVER, weight);

        assertThat(CheckState.first(GOOD, settings).value(settings)).isEqualTo(passing);
        assertThat(CheckState.first(BAD, settings).value(settings)).isEqualTo(failing);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 1", "0, 5, 0", "2, 5, 10", "-1, 5, -5", "3, 0, 0"})
    void aNumberIsMultipliedByTheWeight(int weight, long number, String value) {
        var settings = settings(new Subject.File("/f"), weight);

        assertThat(CheckState.first(new Finding.Counted(number), settings).value(settings)).isEqualTo(value);
    }

    @Test
    void theStateSurvivesARoundTripAsText() {
        var standing = new CheckState(Health.FAILS, 2, -3, "it exited with 1: no\nsuch thing");

        assertThat(CheckState.parse(standing.text() + "\n"))
                .contains(new CheckState(Health.FAILS, 2, -3, "it exited with 1: no\\nsuch thing"));
        assertThat(CheckState.parse(after(GOOD).text())).contains(after(GOOD));
        assertThat(CheckState.parse("")).isEmpty();
        assertThat(CheckState.parse("PASSES 99999999999 0 ")).isEmpty();
    }
}
