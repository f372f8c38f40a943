package org.quorate.crmsh.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.commands.session.ShellOptions.Flag;

class CommandLineTest {

    @Test
    void takesOptionsThenWords() {
        var result = CommandLine.parse(List.of("-w", "-F", "-t", "2min", "--message=why not",
                "--socket", "/s", "resource",
                "move", "-x"));

        assertThat(result).isInstanceOfSatisfying(CommandLine.Result.Run.class, run -> {
            assertThat(run.line().words()).containsExactly("resource", "move", "-x");
            assertThat(run.line().options().flags()).containsExactlyInAnyOrder(Flag.WAIT, Flag.FORCE);
            assertThat(run.line().options().limit()).isEqualTo(Duration.ofMinutes(2));
            assertThat(run.line().options().message()).isEqualTo("why not");
            assertThat(run.line().options().socketFile()).hasToString("Optional[/s]");
        });
    }

    @Test
    void optionsOverrideSavedPreferences(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("quorate")).resolve("crm.conf"),
                "wait = yes\nforce = yes\noutput = plain\n");

        var result = CommandLine.parse(List.of("-o", "core.force=off"),
                Map.of("XDG_CONFIG_HOME", home.toString(), "CIB_shadow", "next"));

        assertThat(result).isInstanceOfSatisfying(CommandLine.Result.Run.class, run -> {
            assertThat(run.line().atPrompt().has(Flag.WAIT)).isTrue();
            assertThat(run.line().options().has(Flag.FORCE)).isFalse();
            assertThat(run.line().colours()).isEqualTo(CommandLine.Colours.NEVER);
            assertThat(run.line().shadow()).isEqualTo("next");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"--forse|unknown option '--forse'; did you mean '--force'?",
            "-f|the value of -f is missing", "-x|unknown option '-x'; see --help",
            "--wait=1|--wait takes no value",
            "--timeout=1h|'1h' is not a time of at most 10min (60s, 2min, ...)",
            "--display=pink|output: 'pink' is not one of color, plain, color-always, uppercase",
            "--opt=wiat=yes|there is no option 'wiat'; did you mean 'wait'?",
            "--opt=wait|expected OPTION=VALUE, got 'wait'"})
    void namesAWrongOption(String argument, String message) {
        assertThat(CommandLine.parse(List.of(argument))).isEqualTo(new CommandLine.Result.Wrong(message));
    }
}
