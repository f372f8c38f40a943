package org.quorate.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.state.Story.NOON;
import static org.quorate.state.Story.i;

import java.time.Duration;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Command;

/** When a node is told to serve its at-least-one resources by itself. */
class CutOffTest extends PairFixture {

    private static final PairEffect CUT_OFF = new PairEffect.Report(true, new TreeMap<>());

    @BeforeEach
    void configureAnAddress() {
        story.crm("primitive vip ocf:quorate:Dummy meta exclusivity=at-least-one");
    }

    @Test
    void aSilentMemberIsReplacedAfterFailureDetectionAndThatIsRepeated() {
        assertThat(lookAfter(Duration.ZERO)).isEmpty();

        assertThat(silenceUntil(CUT_OFF)).hasValue(Duration.ofMillis(500));
        assertThat(silenceUntil(CUT_OFF)).hasValue(Duration.ofSeconds(1));
    }

    @Test
    void aDaemonThatHasJustStartedWaitsForItsPeer() {
        assertThat(silenceUntil(CUT_OFF)).hasValue(Duration.ofMillis(2500));
    }

    @Test
    void aPeerThatRestartsHasItsWindow() {
        story.apply(new Command.NodeRestarting(N2, i(1), Command.NodeRestarting.WINDOW, NOON));
        lookAfter(Duration.ZERO);

        assertThat(silenceUntil(CUT_OFF)).hasValue(Command.NodeRestarting.WINDOW);
    }

    @ParameterizedTest
    @CsvSource({"400, 100", "450, 10"})
    void theNodeLooksCloselyJustBefore(long silentMillis, long nextMillis) {
        lookAfter(Duration.ZERO);
        silence = Duration.ofMillis(silentMillis);

        assertThat(lookAfter(silence))
                .containsExactly(new PairEffect.LookAgain(Duration.ofMillis(nextMillis)));
    }

    @Test
    void aNodeWhoseLinkReturnsHasTimeToRejoinBeforeItTakesAnythingBack() {
        story.crm("primitive gateway ocf:quorate:Check meta observer=true");
        attributes.put("gateway", "0");
        var gaveUp = silenceUntil(new PairEffect.Report(true, new TreeMap<>(attributes))).orElseThrow();

        attributes.put("gateway", "1");

        assertThat(silenceUntil(new PairEffect.Report(true, attributes))).hasValue(gaveUp.plusSeconds(3));
    }
}
