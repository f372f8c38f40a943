package org.quorate.conversations;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ExpectationsTest {

    private static final Path DIFFERENCES = Path.of("../docs/reference/differences.md");

    @Test
    void everyStoryIsRecordedOnce() throws IOException {
        var stories = Act.all().stream().flatMap(act -> act.stories().keySet().stream()).toList();

        assertThat(Expectations.read().pacemaker().keySet()).containsExactlyElementsOf(stories);
    }

    @Test
    void everyAcceptedDifferenceIsDocumentedAndNoOtherStory() throws IOException {
        var expected = Expectations.read();
        var page = Files.readString(DIFFERENCES);
        var section = page.substring(page.indexOf("## What agents are told")).split("\n## ", 2)[0];

        assertThat(
                expected.pacemaker().keySet().stream().filter(story -> section.contains("`" + story + "`")))
                .containsExactlyInAnyOrderElementsOf(expected.quorate().keySet());
        assertThat(Expectations.DIFFERENT_VARIABLES).allSatisfy(
                name -> assertThat(section).contains("`" + name.replaceFirst("^meta_", "CRM_meta_") + "`"));
    }

    @Test
    void aTranscriptIgnoresTheOrderAmongNodesButNotAmongActions() {
        var stops = transcript("n1 stop", "n2 stop", "n1 start");

        assertThat(transcript("n2 stop", "n1 stop", "n1 start")).isEqualTo(stops);
        assertThat(transcript("n1 stop", "n1 start", "n2 stop")).isNotEqualTo(stops);
    }

    @Test
    void aTranscriptHasOnlyTheMonitorsAfterTheLastAction() {
        assertThat(transcript("n1 monitor", "n1 start", "n1 monitor", "n1 monitor", "n2 monitor"))
                .isEqualTo("always\nstart r n1 -> 0\nmonitor r n1 -> 0\n");
    }

    private static String transcript(String... nodesAndActions) {
        List<RecordedCall> calls = Stream.of(nodesAndActions)
                .map(call -> RecordedCall.parse(call.replace(" ", "\tr\t") + "\t0\town")).toList();
        return CallsText.of(calls);
    }
}
