package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A typo can be a subsequence of a command. The error must then say which command ran. */
class AbbreviationNoteTest extends ShellOnFakeDaemon {

    @ParameterizedTest
    @CsvSource({"configure foo, foo, fencing_topology", "configure shw none, shw, show",
            "cnfg show none, cnfg, configure"})
    void addsANoteToTheErrorOfTheFullCommand(String line, String typed, String name) {
        var status = oneShot(line.replace(typed, name));
        var error = screen.err.removeFirst();

        assertThat(oneShot(line)).isEqualTo(status);

        assertThat(screen.err).containsExactly(error,
                "note: '" + typed + "' was read as an abbreviation of '" + name + "'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"conf sho none", "configure rm none", "configure fencing-topology"})
    void prefixesAndAliasesGetNoNote(String line) {
        oneShot(line);

        assertThat(screen.err).singleElement().asString().startsWith("error: ");
    }

    @Test
    void aSuccessfulAbbreviationGetsNoNoteEvenIfTheNextLineFails() {
        shell().runAll("cnfg shw g\nconfigure show none");

        assertThat(screen.out).containsExactly("group g a");
        assertThat(screen.err).singleElement().asString().startsWith("error: ");
    }

    @Test
    void swappedLettersAbbreviateNoOtherCommand() {
        oneShot("cluster restrat");

        assertThat(screen.err).singleElement().asString().endsWith("did you mean 'restart'?");
    }
}
