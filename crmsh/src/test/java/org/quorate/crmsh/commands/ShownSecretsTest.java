package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.ConfigurationJson;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;

/** A terminal hides secrets. Saved or piped output includes them, because it may serve as a backup. */
class ShownSecretsTest {

    private static final String CONFIGURATION = "primitive db ocf:quorate:Dummy params passwd=geheim "
            + "user=ann\n";

    @TempDir
    Path folder;

    private FakeDaemon daemon;
    private final Transcript screen = new Transcript();

    @BeforeEach
    void start() throws IOException {
        var parsed = CrmLanguage.parse(CONFIGURATION, AgentKnowledge.NONE).configuration();
        var json = new String(ConfigurationJson.json(parsed).bytes(), StandardCharsets.UTF_8);
        daemon = FakeDaemon.start(request -> request.line().startsWith("GET /v1/cib")
                ? FakeDaemon.Answer.ok("{\"v\":1,\"version\":1,\"configuration\":" + json + "}")
                : FakeDaemon.Answer.ok("{\"v\":1,\"agents\":[\"ocf:quorate:Dummy\"]}"));
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    private String shown(String line) {
        var options = new ShellOptions(Set.of(), ShellOptions.LIMIT, "", null, null);
        new Shell(new Session(screen, options,
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/var/log/q.log")))).runAll(line);
        return String.join("\n", screen.out);
    }

    @ParameterizedTest
    @ValueSource(strings = {"configure show", "configure show db", "configure show xml"})
    void aTerminalShowsNoSecrets(String line) {
        screen.answering();

        assertThat(shown(line)).contains("passwd", "******", "ann").doesNotContain("geheim");
    }

    @ParameterizedTest
    @ValueSource(strings = {"configure show", "configure show xml", "configure save -"})
    void pipedOutputIncludesSecrets(String line) {
        assertThat(shown(line)).contains("geheim");
    }

    @Test
    void onlyTheOwnerCanReadAFileWithSecrets() throws IOException {
        var file = folder.resolve("backup.crm");
        screen.answering();

        shown("configure save " + file);

        assertThat(file).content().contains("passwd=geheim");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
    }
}
