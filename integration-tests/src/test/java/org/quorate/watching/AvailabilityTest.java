package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The page's strip of availability. A result has the seconds served and down of each day, and the per cent.
 */
@Tag("clusters")
class AvailabilityTest {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            from the last start      | 10:up:a 20:up:b                              | 20  | 80+0 100+0 100
            an outage over midnight  | 0:up:a 0:up:b 90:down:a 95:down:b 120:up:a 130:up:b | 130 \
            | 90+10 70+30 80.000
            a loss counts unnoticed  | 0:up:a 0:up:b 50:node-lost:3 50:down:a 51:up:a | 0 | 96+4 100+0 98.000
            a start that fails       | 0:up:a 150:down:b                            | ''  | 0+0 0+50 0.000
            no quorum is no proof    | 0:up:a 0:up:b 10:quorum-lost 40:quorum-held  | 0   | 70+0 100+0 100
            nor is a dead daemon     | 0:up:a 0:up:b 10:node 150:quorum-held        | 0   | 10+0 50+0 100
            nor is a gap             | 0:up:a 0:up:b 150:gap:30                     | ''  | 30+0 0+0 100
            the status proves since  | 0:up:a 0:up:b 150:gap:30                     | 0   | 30+0 50+0 100
            but not before a history | 120:node                                     | 5   | 0+0 80+0 100
            an outage never rounds off | 0:up:a 0:up:b 50:down:a 50.001:up:a | 0 | 99.999+0.001 100+0 99.999
            """)
    void countsOnlyWhatIsOnRecord(String story, String events, String servesSince, String result)
            throws IOException {
        var node = new ProcessBuilder("node", "src/test/resources/org/quorate/watching/availability.mjs",
                "../crm-core/src/main/resources/org/quorate/api/page/availability.js", events, servesSince)
                .redirectErrorStream(true).start();

        assertThat(new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).as(story)
                .isEqualTo(result);
    }
}
