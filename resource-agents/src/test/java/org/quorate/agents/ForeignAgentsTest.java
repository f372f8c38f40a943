package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's agents, run by our executor in a JVM inside a network namespace. */
@Tag("clusters")
class ForeignAgentsTest {

    private static List<String> lifeOf(Path folder, String... agentAndParameters) throws Exception {
        Assumptions.assumeTrue(Files.isDirectory(Path.of("/usr/lib/ocf/resource.d/heartbeat")),
                "Debian's resource-agents are not installed (apt-get install resource-agents)");
        var arguments = new ArrayList<>(List.of(folder.toString()));
        arguments.addAll(List.of(agentAndParameters));
        Namespace.runProgram(folder, AgentLife.class, arguments.toArray(String[]::new));
        return Files.readAllLines(folder.resolve("outcomes"));
    }

    private static final List<String> WHOLE_LIFE = List.of("monitor 7", "start 0", "start 0", "monitor 0",
            "stop 0",
            "stop 0", "monitor 7");

    @Test
    void runsDebiansDummy(@TempDir Path folder) throws Exception {
        assertThat(lifeOf(folder, "ocf:heartbeat:Dummy")).isEqualTo(WHOLE_LIFE);
    }

    @Test
    void runsDebiansIPaddr2(@TempDir Path folder) throws Exception {
        assertThat(lifeOf(folder, "ocf:heartbeat:IPaddr2", "ip=10.9.0.7")).isEqualTo(WHOLE_LIFE);
    }

    @Test
    void runsOurIPaddr(@TempDir Path folder) throws Exception {
        assertThat(lifeOf(folder, "ocf:quorate:IPaddr", "ip=10.9.0.7")).isEqualTo(WHOLE_LIFE);
    }
}
