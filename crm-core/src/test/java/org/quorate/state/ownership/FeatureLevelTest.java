package org.quorate.state.ownership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.state.Story;

class FeatureLevelTest {

    @Test
    void theManualSaysWithWhichCommitEachLevelBegan() throws IOException {
        var rows = Files.readString(Path.of("../docs/design/log.md")).lines()
                .filter(line -> line.matches("\\| \\d+ \\|.*\\| [0-9a-f]{7,8} \\|"))
                .map(line -> Integer.parseInt(line.split(" ", -1)[1])).toList();

        assertThat(rows)
                .containsExactlyElementsOf(IntStream.rangeClosed(1, FeatureLevel.NEWEST).boxed().toList());
    }

    @Test
    void aPluginKeepsOutTheVersionsThatFailOnItsName() {
        var story = Story.ofPair().crm("primitive ipmi stonith:external/ipmi");

        assertThat(FeatureLevel.neededFor(story.state().configuration()))
                .isEqualTo(FeatureLevel.GLUE_PLUGINS);
        assertThat(FeatureLevel.inUse(story.state())).isEqualTo(FeatureLevel.GLUE_PLUGINS);
    }
}
