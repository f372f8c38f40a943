package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOnFile;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** Tests shadow CIBs, with a CIB file in place of the cluster. */
class CibLevelTest {

    private final Transcript screen = new Transcript();

    @TempDir
    private Path folder;
    private Path live = Path.of("unset");
    private Session session = session(Path.of("unset"));

    private Session session(Path cib) {
        return new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.empty(), Map.of("CIB_file", cib.toString())),
                () -> ShellOnFile.agents(folder), Map.of("CIB_shadow_dir", String.valueOf(folder)));
    }

    @BeforeEach
    void write() throws IOException {
        live = Files.writeString(folder.resolve("live.xml"), """
                <cib epoch="1"><configuration><crm_config/><nodes/><resources>
                  <primitive id="web" class="ocf" provider="heartbeat" type="nginx"/>
                </resources><constraints/></configuration><status/></cib>""");
        session = session(live);
    }

    private void cib(String line) {
        var words = Lexer.lex(line).lines().getFirst();
        new Shell(session).level("cib").commands().stream()
                .filter(command -> command.name().equals(words.getFirst().text())).findFirst().orElseThrow()
                .action().run(new Arguments(words.getFirst(), words.subList(1, words.size())));
    }

    private void crm(String line) {
        var shell = new Shell(session);
        assertThat(shell.run(Lexer.lex(line).lines().getFirst()).and(shell.leave())).as("%s", screen.err)
                .isEqualTo(ExitStatus.DONE);
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void shadowChangesReachTheClusterOnCommit() throws IOException {
        var before = Files.readString(live);
        cib("new next");
        crm("resource stop web");
        assertThat(Files.readString(live)).isEqualTo(before);
        assertThat(new Shell(session).prompt(Optional.empty())).isEqualTo("crm(next)# ");

        screen.out.clear();
        cib("diff");
        assertThat(String.join("\n", screen.out)).contains("target-role=Stopped");

        cib("commit");
        assertThat(Files.readString(live)).contains("Stopped");
        cib("use live");
        cib("delete next");
        screen.out.clear();
        cib("list");
        assertThat(screen.out).isEmpty();
    }

    @Test
    void aShadowUsesTheClustersAgents() throws IOException {
        try (var daemon = FakeDaemon.start(request -> FakeDaemon.Answer.ok(request.line()
                .equals("GET /v1/agents") ? "{\"v\":1,\"agents\":[\"ocf:quorate:Dummy\"]}" : "{\"v\":1}"))) {
            session = new Session(screen, ShellOptions.NONE,
                    new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/none")),
                    () -> ShellOnFile.agents(folder), Map.of("CIB_shadow_dir", folder.toString()));
            cib("new next empty");

            var status = new Shell(session)
                    .run(Lexer.lex("configure primitive x ocf:quorate:Dumy").lines().getFirst());

            assertThat(status).isEqualTo(ExitStatus.REFUSED);
            assertThat(String.join("\n", screen.err)).contains("did you mean 'ocf:quorate:Dummy'?");
        }
    }

    @Test
    void reportsMissingAndConflictingShadows() {
        cib("new next");

        assertThatThrownBy(() -> cib("use nxt")).hasMessageContaining("did you mean 'next'?");
        assertThatThrownBy(() -> cib("new next"))
                .hasMessageContaining("there is a shadow CIB 'next' already");
        assertThatThrownBy(() -> cib("delete next")).hasMessageContaining("in use");
        assertThatThrownBy(() -> cib("new ../x")).hasMessageContaining("cannot be the name");
    }
}
