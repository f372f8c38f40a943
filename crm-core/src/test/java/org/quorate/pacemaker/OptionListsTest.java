package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls of pcs 0.12. */
class OptionListsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"crm_attribute, cluster, stonith-enabled", "crm_resource, primitive, target-role"})
    void theHelpOffersTheListAndItHasTheOptions(String command, String type, String option)
            throws IOException {
        var cib = MixedCib.in(folder);

        assertThat(cib.ours(command + " --help-all").out()).contains("--list-options");
        assertThat(cib.ours(command + " --list-options " + type + " --output-as xml").out())
                .containsSubsequence("<pacemaker-result", "<resource-agent", "name=\"" + option + "\"",
                        "<status code=\"0\"");
    }

    @ParameterizedTest
    @CsvSource({"crm_attribute --list-options primitive, there is cluster",
            "crm_attribute --list-options cluster --output-as html, must be text or xml",
            "crm_resource -r a -W --output-as xml, only with --list-options"})
    void anotherListOrFormIsRefused(String line, String why) throws IOException {
        var answer = MixedCib.in(folder).ours(line);

        assertThat(answer.exit()).isEqualTo(CrmExit.USAGE);
        assertThat(answer.error()).contains(why);
    }
}
