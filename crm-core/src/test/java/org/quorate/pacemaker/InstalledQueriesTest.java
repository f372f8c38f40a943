package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the output and exit code of queries to those of Debian's pacemaker-cli-utils, on the same CIB. */
@Tag("clusters")
class InstalledQueriesTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"-r a -W", "-r a -W -Q", "-r off -W -Q", "-r g -W", "-r c -W",
            "-r ms -W -Q", "-r up:0 -W", "-r nope -W", "-W", "-r a -m -g migration-threshold", "-r a -g nope",
            "-r db -m -g promotable", "-r a -q", "-r g -q", "-r a -O", "-r a -o", "-r un -O", "-r a -O -N n2",
            "-r a -M -N n1", "-r a -M -N nope", "-r off -M", "-r c -M", "--bogus"})
    void crmResource(String options) throws IOException, InterruptedException {
        answersTheSame("crm_resource " + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-o constraints", "-o nodes", "-o rsc_defaults", "-A //nvpair[@name='site']",
            "-A //node[@id>3]", "-A //nope", "-A //group -n", "-A //group/primitive -e"})
    void cibadmin(String options) throws IOException, InterruptedException {
        answersTheSame("cibadmin -Q " + options);
    }

    @ParameterizedTest
    @ValueSource(strings = {"why", "constraints"})
    void whatOnlyTheShellAnswersNamesItsCommand(String query) throws IOException {
        var ours = MixedCib.in(folder).ours("crm_resource -r a --" + query);

        assertThat(ours.exit()).isEqualTo(CrmExit.NOT_IMPLEMENTED);
        assertThat(ours.error()).endsWith("crm resource " + query + " a\n");
    }

    private void answersTheSame(String line) throws IOException, InterruptedException {
        var cib = MixedCib.in(folder);

        var ours = cib.ours(line);
        var theirs = cib.installed("/usr/sbin/" + line);

        assertThat(ours.exit().code()).as(theirs.error()).isEqualTo(theirs.exit());
        assertThat(ours.out().lines()).containsExactlyInAnyOrderElementsOf(theirs.out().lines().toList());
    }
}
