package org.quorate.crmsh.commands.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

class ResourceSecretsTest {

    private static final String PATH = "/v1/resource/secret";

    private final Transcript screen = new Transcript();
    private String answer = "{\"v\":1,\"have\":[\"n1\",\"n2\"],\"lack\":[\"n3\"]}";
    private FakeDaemon daemon;

    @BeforeEach
    void start() throws IOException {
        daemon = FakeDaemon.start(_ -> FakeDaemon.Answer.ok(answer));
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    private ExitStatus crm(String line) {
        var shell = new Shell(new Session(screen, ShellOptions.NONE,
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/var/log/q.log"))));
        return shell.run(Lexer.lex(line).lines().getFirst());
    }

    private JsonAt asked() {
        return JsonAt.root(Json.read(daemon.posted(PATH).getFirst().getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void listsTheNodesThatHaveAndLackTheSecret() {
        assertThat(crm("resource secret f1 set password geheim")).isEqualTo(ExitStatus.DONE);

        assertThat(asked().text("value")).isEqualTo("geheim");
        assertThat(screen.out).containsExactly("password of f1 is sealed; n1, n2 can read it");
        assertThat(screen.err).singleElement().asString().startsWith("warning: n3 does not have it yet");
    }

    @Test
    void warnsWhenOthersCouldReadTheSecret() {
        answer = "{\"v\":1,\"have\":[\"n1\"],\"unsafe\":[\"security=insecure: whoever\"]}";

        crm("resource secret f1 check password");

        assertThat(screen.err).containsExactly("warning: others may read it too: security=insecure: whoever");
    }

    @Test
    void promptsForAMissingValue() {
        screen.answering("ge heim");

        crm("resource secret f1 set password");

        assertThat(asked().text("value")).isEqualTo("ge heim");
    }

    @Test
    void showPrintsTheValueAlone() {
        answer = "{\"v\":1,\"value\":\"geheim\",\"clear\":true}";

        crm("resource secret f1 show password");

        assertThat(screen.out).containsExactly("geheim");
        assertThat(screen.err).singleElement().asString().contains("as plain text");
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource secret f1 stash password x", "resource secret f1 shwo password",
            "resource secret f1 set password", "resource secret f1 stash"})
    void sendsNothingForInvalidArguments(String line) {
        assertThat(crm(line)).isEqualTo(ExitStatus.USAGE);

        assertThat(daemon.posted(PATH)).isEmpty();
    }
}
