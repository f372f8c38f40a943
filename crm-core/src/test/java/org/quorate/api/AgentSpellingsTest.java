package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.model.Role;
import org.quorate.state.Activity;

/** Runs every form of call that packaged agents use. Each call sees the state left by the previous ones. */
class AgentSpellingsTest {

    private static final Path CALLS = Path.of("src/test/resources/agents/calls.txt");

    @Test
    void understandsWhatPackagedAgentsCall(@TempDir Path folder) throws IOException {
        var control = new FakeControl();
        try (var shell = new AgentShell(folder, control)) {
            shell.out("cibadmin -C -o resources -X"
                    + " '<primitive id=\"db\" class=\"ocf\" provider=\"quorate\" type=\"Dummy\"/>'");
            control.runs("db", FakeControl.N1, new Activity.Active(Role.STARTED));

            var wrong = new ArrayList<String>();
            for (var line : Files.readAllLines(CALLS)) {
                if (line.startsWith("#")) {
                    continue;
                }
                int expected = Character.isDigit(line.charAt(0))
                        ? Integer.parseInt(line.split(" ", 2)[0])
                        : 0;
                var ended = shell.sh(line.replaceFirst("^\\d+ ", ""));
                if (ended.exit() != expected) {
                    wrong.add(line + ": " + ended);
                }
            }

            assertThat(wrong).isEmpty();
        }
    }
}
