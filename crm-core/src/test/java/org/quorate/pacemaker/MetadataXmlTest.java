package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.executor.ExecutorFixture;
import org.quorate.executor.FakeFenceAgent;
import org.quorate.model.AgentName;

/** What {@code crm_resource --show-metadata} tells pcs. */
class MetadataXmlTest {

    @Test
    void aFenceAgentHasTheStartAndStopThatTheClusterRunsForIt(@TempDir Path folder) throws IOException {
        new FakeFenceAgent(folder.resolve("fence"));
        try (var shop = ExecutorFixture.withFenceAgents(folder, folder.resolve("fence"))) {
            var answer = MetadataXml.ofAgent(new AgentName("stonith", "", "fence_test"),
                    shop.executor.catalog());

            assertThat(answer).asString().contains("<action name=\"start\"", "<action name=\"stop\"",
                    "<action name=\"reboot\"");
        }
    }
}
