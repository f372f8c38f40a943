package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.ConfigurationJson;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;

/** Tests a commit's output, its questions and its requests to the daemon. */
class CommitCommandsTest {

    private static final String PLAN = """
            {"v":1,"effects":[{"resource":"a","noticed":true,"interruption":"2s",
            "steps":[{"does":"stop","node":"n1"},{"does":"start","node":"n2"}]}]}""";
    private static final String STATUS = """
            {"v":1,"quorum":{"quorate":true},"nodes":[{"node":"n1","presence":"member"}],
            "resources":[{"primitive":"a","running":[{"node":"n1","role":"Started"}]}]}""";

    private final Transcript screen = new Transcript();
    private FakeDaemon daemon;

    @BeforeEach
    void start() throws IOException {
        var configuration = ConfigurationJson.json(CrmLanguage
                .parse("primitive a Dummy params fake=1\ngroup g a\nlocation l g 1: n1", AgentKnowledge.NONE)
                .configuration()).line();
        daemon = FakeDaemon.start(request -> FakeDaemon.Answer.ok(switch (request.line()) {
            case "GET /v1/cib" -> "{\"v\":1,\"version\":1,\"configuration\":" + configuration + "}";
            case "GET /v1/status" -> STATUS;
            case "POST /v1/plan" -> PLAN;
            default -> "{\"v\":1}";
        }));
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    private ExitStatus configure(String lines, ShellOptions.Flag... flags) {
        try (var session = new Session(screen,
                new ShellOptions(Set.of(flags), ShellOptions.LIMIT, "", null, null),
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/none")))) {
            return new Shell(session).runAll("configure\n" + lines);
        }
    }

    @Test
    void eraseKeepsFailureDetectionWhileResourcesRun() {
        configure("property failure-detection=4s\nerase\nshow", ShellOptions.Flag.FORCE);

        assertThat(String.join("\n", screen.out)).contains("failure-detection=4s")
                .doesNotContain("primitive");
        assertThat(screen.err).anyMatch(line -> line.contains("failure-detection: stays at 4s"));
    }

    @Test
    void asksAtThePromptWhenAClientWouldNotice() {
        screen.answering("n");

        assertThat(configure("delete l\ncommit -m why", ShellOptions.Flag.PROMPT))
                .isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).contains("plan: a: stop on n1, start on n2; interrupted for about 2s");
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void aScriptPrintsThePlanAndCommitsWithItsMessage() {
        screen.answering("n");

        configure("delete g\ncommit -m 'no group'");

        assertThat(screen.out).isEmpty();
        assertThat(screen.err).contains("plan: deleted with it: l");
        assertThat(daemon.posted("/v1/edit")).singleElement().asString().contains("\"message\":\"no group\"");
    }

    @Test
    void theStagedCommandsAreTheDefaultMessage() {
        configure("delete l\nset a.fake 2\ncommit");

        assertThat(daemon.posted("/v1/edit")).singleElement().asString()
                .contains("crm configure delete l; crm configure set a.fake 2");
    }

    @Test
    void simulatesStagedChangesWithTheLiveStatus() {
        configure("set a.fake 2\nptest");

        assertThat(daemon.posted("/v1/simulate")).singleElement().asString()
                .contains("\"fake\":\"2\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"erase", "rsctest a"})
    void protectsARunningResource(String line) {
        assertThat(configure(line)).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).singleElement().asString().containsPattern("stop (it|them) first");
    }
}
