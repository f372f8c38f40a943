package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** Tests when a resource fails back to its preferred node, as described in docs/operate/checks.md. */
class FailbackTest {

    private static final String CONFIGURATION = """
            node n1
            node n2
            primitive vip ocf:quorate:Dummy \\
                meta 1: resource-stickiness=1000 meta 2: rule date spec hours=2-3 resource-stickiness=0
            location home vip 100: n1
            property fencing-enabled=false
            """;

    private final Transcript screen = new Transcript();

    private void simulate(String... words) {
        screen.out.clear();
        var line = new java.util.ArrayList<>(List.of("simulate"));
        line.addAll(List.of(words));
        assertThat(new Shell(new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of())))
                .run(Lexer.words(line))).as("%s", screen.err).isEqualTo(ExitStatus.DONE);
    }

    @ParameterizedTest
    @CsvSource({"2026-12-24 02:30:00Z, n1", "2026-12-24 12:30:00Z, n2"})
    void failsBackOnlyWithinTheTimeWindow(String date, String expected, @TempDir Path folder)
            throws IOException {
        var begun = Files.writeString(folder.resolve("begun.crm"), CONFIGURATION).toString();
        var moved = folder.resolve("moved.xml").toString();
        simulate("--input", begun, "--node-standby", "n1", "--save", moved);

        simulate("--input", moved, "--node-online", "n1", "--date", date);

        assertThat(screen.out).anyMatch(line -> line.strip().matches("vip +Started on " + expected));
    }
}
