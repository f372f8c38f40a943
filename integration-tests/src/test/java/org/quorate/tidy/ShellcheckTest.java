package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Lints the scripts that build the packages, and those that the packages run. */
class ShellcheckTest {

    private static final String SCRIPTS = "verify bin/test-all bin/package bin/release bin/site "
            + "bin/build-earlier packaging/*.sh "
            + "packaging/src/package/package-hook packaging/src/dist/bin/link-pacemaker-commands "
            + "packaging/src/dist/lib/*.sh packaging/src/dist/lib/pcs "
            + "integration-tests/src/test/resources/org/quorate/clients/*.sh"
            + " integration-tests/src/test/resources/org/quorate/cluster/own-folders.sh"
            + " integration-tests/src/test/resources/org/quorate/cluster/talkative.sh"
            + " integration-tests/src/test/resources/org/quorate/faults/boot.sh"
            + " integration-tests/src/test/resources/org/quorate/servers/*.sh"
            + " integration-tests/src/test/resources/org/quorate/machines/sshd.sh"
            + " resource-agents/ocf/quorate/.replica* resource-agents/alerts/*";

    @Test
    void shellcheckFindsNothing() throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-c", "cd .. && shellcheck "
                + "-x " + SCRIPTS).redirectErrorStream(true)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
        assertThat(process.waitFor()).isZero();
    }
}
