package org.quorate.executor.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.agent.AgentAction;
import org.quorate.executor.ExecutorFixture;
import org.quorate.model.AgentName;

class PidFilesTest {

    private static final Path STATE = Path.of("/run/agents");

    private static java.util.List<Path> of(String type, Map<String, String> parameters) {
        return PidFiles.of(
                ExecutorFixture.call(AgentName.ocf("heartbeat", type), AgentAction.START, parameters),
                STATE);
    }

    @Test
    void findsTheDefaultPidFilesOfDebianAgents() {
        assertThat(of("anything", Map.of())).containsExactly(Path.of("/var/run/anything_web.pid"));
        assertThat(of("tomcat", Map.of())).containsExactly(
                Path.of("/run/agents/tomcat_tomcatstate/catalina.pid"));
        assertThat(of("tomcat", Map.of("tomcat_name", "shop"))).containsExactly(
                Path.of("/run/agents/shop_tomcatstate/catalina.pid"));
        assertThat(of("IPaddr2", Map.of("ip", "10.0.0.1"))).isEmpty();
    }

    @Test
    void findsPidFilesNamedByParameters() {
        assertThat(of("named", Map.of("named_pidfile", "/run/a.pid", "named_rootdir", "/srv")))
                .containsExactly(Path.of("/run/a.pid"));
        assertThat(of("mysql", Map.of("pid", "no path"))).isEmpty();
    }

    @Test
    void findsThePidFileInTheNginxConfiguration(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("nginx.conf"), "user www;\n  pid   /run/shop.pid ;\n");

        assertThat(of("nginx", Map.of("configfile", file.toString()))).contains(Path.of("/run/shop.pid"));
    }
}
