package org.quorate.crmsh.commands.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.RehearsalReplies.Comeback;

class EstimateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"after": "700ms", "sooner": "150ms", "later": "500ms"} | 0.55 s to 1.2 s
            {"after": "50ms", "sooner": "150ms", "later": "100ms"}  | 0.00 s to 0.15 s
            {"after": "700ms"}                                      | about 0.70 s""")
    void wordsTheRangeOfAFate(String fate, String words) {
        var read = JsonAt.root(Json.read(fate.getBytes(StandardCharsets.UTF_8))).as(Comeback.class);

        assertThat(Estimate.of(read.after().orElseThrow(), read).text()).isEqualTo(words);
    }
}
