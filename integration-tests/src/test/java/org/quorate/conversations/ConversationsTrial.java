package org.quorate.conversations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.compare.Stack;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --compare conversations}: plays the stories on both products and prints both columns. With
 * {@code -Dgolden.update} it rewrites the expected files.
 */
class ConversationsTrial {

    private static final Duration SILENCE = Duration.ofSeconds(5);
    private static final Path REPORT = Path.of("../target/compare/conversations.md");

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void bothTellTheirAgentsTheSameButForTheKnownDifferences() throws IOException, InterruptedException {
        var known = Expectations.read();
        var isQuorateAlone = System.getenv().getOrDefault("QUORATE_COMPARE", "").contains("quorate");

        var quorate = Performance.on(Stack.Product.QUORATE, (_, _) -> false, SILENCE);
        var pacemaker = isQuorateAlone
                ? known.pacemaker()
                : Performance.on(Stack.Product.PACEMAKER, (_, _) -> false, SILENCE);

        var found = Expectations.of(pacemaker, quorate);
        var table = Columns.of(pacemaker, quorate, known.quorate().keySet());
        Files.createDirectories(REPORT.getParent());
        Files.writeString(REPORT, table);
        ProgressPrinter.say(table);
        if (System.getProperty("golden.update") != null) {
            found.write();
            return;
        }
        assertThat(found.quorate().keySet()).as("the stories that differ")
                .isSubsetOf(known.quorate().keySet());
    }
}
