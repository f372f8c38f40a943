package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which sleep in the kernel turns a pause into a kill. */
class UnconfirmedFreezeTest {

    @ParameterizedTest
    @CsvSource({"fork, frozen", "write, in doubt"})
    void onlyACallThatOthersCanNoticeCounts(String call, String verdict, @TempDir Path folder)
            throws IOException {
        var script = Namespace.MODULE.resolve("src/test/resources/org/quorate/agents/sleeper.pl");

        var perl = new ProcessBuilder("perl", "-I" + Namespace.GUARDIAN.getParent(), script.toString(),
                folder.toString(), call).redirectErrorStream(true).start();

        assertThat(perl.getInputStream()).hasContent(verdict);
    }
}
