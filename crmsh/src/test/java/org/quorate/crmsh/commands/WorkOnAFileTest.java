package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** Tests {@code CIB_file=FILE crm ...}, which needs no daemon. */
class WorkOnAFileTest {

    private static final String CIB = """
            <cib epoch="7" num_updates="3" admin_epoch="0" validate-with="pacemaker-3.9">
              <configuration>
                <crm_config/>
                <nodes><node id="n1" uname="n1"/></nodes>
                <resources><primitive id="web" class="ocf" provider="heartbeat" type="nginx"/></resources>
                <constraints/>
              </configuration>
              <status><node_state id="n1" uname="n1"/></status>
            </cib>
            """;

    private final Transcript screen = new Transcript();

    @TempDir
    private Path folder;
    private Path file = Path.of("unset");

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("cib.xml"), CIB);
    }

    private ExitStatus crm(String line) {
        screen.out.clear();
        screen.err.clear();
        var place = DaemonPlace.find(Optional.empty(), Optional.empty(), Map.of("CIB_file", file.toString()));
        var shell = new Shell(new Session(screen, ShellOptions.NONE, place));
        return shell.run(Lexer.lex(line).lines().getFirst()).and(shell.leave());
    }

    @Test
    void showsAndChangesTheConfigurationAndKeepsTheRest() throws IOException {
        assertThat(crm("configure show web")).isEqualTo(ExitStatus.DONE);
        assertThat(screen.out).containsExactly("primitive web nginx");

        assertThat(crm("configure location l web 100: n1")).as("%s", screen.err).isEqualTo(ExitStatus.DONE);
        assertThat(crm("resource stop web")).as("%s", screen.err).isEqualTo(ExitStatus.DONE);

        assertThat(Files.readString(file)).contains("epoch=\"9\"", "num_updates=\"0\"",
                "<rsc_location id=\"l\"", "value=\"Stopped\"", "<node_state id=\"n1\"");
        assertThat(crm("configure verify")).isEqualTo(ExitStatus.DONE);
    }

    @Test
    void anInvalidCommandChangesNothing() throws IOException {
        assertThat(crm("configure colocation c inf: web none")).isNotEqualTo(ExitStatus.DONE);
        assertThat(Files.readString(file)).isEqualTo(CIB);

        assertThat(crm("resource restart web")).isNotEqualTo(ExitStatus.DONE);
        assertThat(screen.err).singleElement().asString().contains("needs a running cluster");

        Files.delete(file);
        assertThat(crm("configure show")).isNotEqualTo(ExitStatus.DONE);
        assertThat(screen.err).singleElement().asString().contains("there is no such file");
    }
}
