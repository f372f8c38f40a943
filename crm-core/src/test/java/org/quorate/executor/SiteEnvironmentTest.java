package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.Vault;
import org.quorate.codec.EnvironmentFile;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.tracking.ResourceCgroups;

/** Agents get the variables of /etc/default/quorate. */
class SiteEnvironmentTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    private Path write(byte[] content) throws IOException {
        return Files.write(Files.createDirectories(folder.resolve("etc/default")).resolve("quorate"),
                content);
    }

    private Path write(String text) throws IOException {
        return write(text.getBytes(StandardCharsets.UTF_8));
    }

    private List<String> environmentOfAnAgent() throws IOException {
        try (var shop = ExecutorFixture.in(folder)) {
            shop.run(shop.agent("cloud", "env >\"$HA_RSCTMP/seen\""), AgentAction.START);
            return Files.readAllLines(shop.file("seen"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
            X=http://proxy:3128         | http://proxy:3128
            export X="a b" # why        | a b
            X='a "b" $c'                | a "b" $c
            X="a \\"b\\" \\$c"          | a "b" $c
            X=localhost, .example # why | localhost, .example
            X=a#b                       | a#b
            """)
    void aValueMeansWhatItDoesToSystemdOrAShell(String line, String value) throws IOException {
        assertThat(EnvironmentFile.read(write("\ufeff#X=no\r\nX=first\r\n" + line + "\r\nif true\r\n")))
                .isEqualTo(Map.of("X", value));
    }

    @Test
    void aResourceAgentGetsAllButWhatIsTheDaemonsOwn() throws IOException {
        write("""
                https_proxy=http://proxy:3128
                PATH=/snap/bin:/usr/bin
                LC_ALL=de_DE
                OCF_RESKEY_ip=192.0.2.1
                QUORATE_JAVA_OPTS=-Dquorate.log=debug
                QUORATE_CGROUP=/elsewhere
                """);

        assertThat(environmentOfAnAgent()).contains("https_proxy=http://proxy:3128", "LC_ALL=C")
                .anyMatch(line -> line.matches("PATH=[^:]*/helpers:/snap/bin:/usr/bin:.*:/sbin:/bin"))
                .noneMatch(line -> line.matches("(QUORATE_JAVA_OPTS|QUORATE_CGROUP|OCF_RESKEY_ip)=.*"));
    }

    @Test
    void anAlertGetsThemTooAndDoesNotTellTheProxysPassword() throws IOException {
        write("https_proxy=http://ann:geheim@proxy\n");
        try (var shop = ExecutorFixture.in(folder)) {
            var launcher = new AgentLauncher(shop.settings, ResourceCgroups.none(),
                    new OutputFolder(shop.settings.output()), Vault.NONE);

            var ended = launcher.command(List.of("/bin/sh", "-c", "echo $https_proxy; exit 1"), Map.of(),
                    LIMIT, new AgentRun());

            assertThat(ended.failure(LIMIT)).contains("it exited with 1: http://ann:******@proxy");
        }
    }

    @Test
    void aFileThatIsNotUtf8KeepsNoAgentFromRunning() throws IOException {
        write("X=grün\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(environmentOfAnAgent()).isNotEmpty().noneMatch(line -> line.startsWith("X="));
    }
}
