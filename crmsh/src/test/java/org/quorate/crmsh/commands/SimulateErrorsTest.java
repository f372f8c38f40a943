package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.commands.session.ExitStatus;

/** Tests the errors and warnings that {@code crm simulate} gives for bad input. */
class SimulateErrorsTest extends SimulateFixture {

    @Test
    void warnsOfANodeThatIsNotThere() throws IOException {
        Files.writeString(file("cluster.crm"), CONFIGURATION + "location m web 10: n2.example.org\n"
                + "location o web rule 5: #uname eq n1\n");

        simulate("--input", file("cluster.crm").toString());

        assertThat(screen.err).containsExactly(
                "warning: location m: there is no node 'n2.example.org'; did you mean 'n2'?");
    }

    @Test
    void warnsOfAFailureThatCannotHappen() {
        simulate("--input", started(), "--operation-fails", "web_start_0@n2=1");

        assertThat(screen.err)
                .containsExactly("warning: start of web on n2 does not take place, so it does not fail");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "|2|specify what to simulate: --input FILE, --live, or --inputs DIR --out DIR",
            "x.xml|2|'x.xml' belongs to no option; a file is given as --input x.xml",
            "--imput x|2|unknown option '--imput'; did you mean '--input'?",
            "--input|2|the value of --input is missing",
            "--live --input x|2|give only one of --input, --live and --inputs",
            "--inputs x|2|--inputs DIR needs --out DIR, where the answers go",
            "--inputs x --out y --node-up n|2|with --inputs every file is simulated as it is; "
                    + "dates come from its dates.tsv",
            "--live --date soon|2|'soon' is not a date such as 2026-01-31T12:00:00Z",
            "--live --format yaml|2|--format yaml: expected text or json",
            "--live --graph x.png|2|--graph x.png: expected FILE.svg or FILE.dot",
            "--live --quorum gone|2|--quorum gone: expected lost or held",
            "--live --operation-fails web|2|--operation-fails web: "
                    + "expected RESOURCE_OPERATION_INTERVAL@NODE=CODE"})
    void reportsUsageErrors(String words, int code, String message) {
        var status = simulate(words == null ? new String[0] : words.split(" "));

        assertThat(status.code()).isEqualTo(code);
        assertThat(screen.err).singleElement().asString().contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"cib.xml|<cib><configuration/>|line 1, column 21",
            "cib.xml|<nodes/>|the outermost element of a CIB is <cib>, not <nodes>",
            "cib.json|{\"configuration\": 5}|configuration",
            "c.crm|primitve x Dummy|did you mean 'primitive'?",
            "c.crm|property a=b|nodes: there is none: name each with a line 'node NAME'"})
    void reportsErrorsInTheInputFile(String name, String content, String message) throws IOException {
        Files.writeString(file(name), content);

        assertThat(simulate("--input", file(name).toString())).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).singleElement().asString().contains(message);
    }

    @Test
    void saysThatAFileOrANodeIsNotThere() {
        assertThat(simulate("--input", file("none.xml").toString())).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).singleElement().asString().endsWith("none.xml: cannot be read (no such file)");
        screen.err.clear();

        assertThat(simulate("--input", file("cluster.crm").toString(), "--node-lost", "n7"))
                .isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).singleElement().asString()
                .contains("there is no node 'n7'; did you mean 'n1'?");
    }

    @Test
    void reportsASemanticErrorWithItsLocation() throws IOException {
        Files.writeString(file("database.crm"), DATABASE.replace("clone data drbd", "clone data drdb"));

        assertThat(simulate("--input", file("database.crm").toString())).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).contains("error: line 8, column 12: clone data: there is no resource 'drdb'; "
                + "did you mean 'drbd'?");
    }

    @Test
    void warnsOfUnknownClusterOptions() throws IOException {
        var cib = Files.readString(Path.of(started())).replace("name=\"fencing-enabled\"",
                "name=\"stonith-enabld\"");
        Files.writeString(file("odd.xml"), cib);

        assertThat(simulate("--input", file("odd.xml").toString())).isEqualTo(ExitStatus.DONE);

        assertThat(screen.err).containsExactly("warning: property stonith-enabld: there is no cluster option "
                + "'stonith-enabld'; did you mean 'stonith-enabled'?");
    }

    @Test
    void refusesATicketThatNoConstraintUses() {
        assertThat(simulate("--input", started(), "--ticket-granted", "T")).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).contains("error: simulate: no constraint needs a ticket 'T'");
    }
}
