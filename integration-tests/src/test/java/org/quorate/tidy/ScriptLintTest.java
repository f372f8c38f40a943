package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lints the page's scripts, the Perl, the Python and the Ansible, and checks the page's types. */
class ScriptLintTest {

    private static final String FROM_NPM = "bin/script-linters && target/linters/node_modules/.bin/";
    private static final String ESLINT = FROM_NPM + "eslint -c target/linters/eslint.config.js ";

    @ParameterizedTest
    @ValueSource(strings = {ESLINT + "\"$0\"/*.js",
            ESLINT + "integration-tests/src/test/resources/*/*/*/*.mjs config/linters/*.js",
            "perlcritic --quiet packaging/src/dist/lib/*.pl crm-core/src/main/guardian/*",
            "perlcritic --quiet integration-tests/src/test/resources/org/quorate/faults/database.pl",
            "perlcritic --quiet crmsh/src/main/resources/org/quorate/crmsh/lab/shared-disk.pl",
            "perlcritic --quiet integration-tests/src/test/resources/org/quorate/servers/*.pl",
            "cd packaging/ansible && said=$(ansible-lint --offline roles 2>&1) || echo \"$said\"",
            "flake8 --max-line-length 110 integration-tests/src/test/resources/org/quorate/clouds",
            FROM_NPM + "tsc --noEmit --strict --allowJs --checkJs --target es2020 \"$0\"/main.js"})
    void findsNothing(String command) throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-c", command,
                "crm-core/src/main/resources/org/quorate/api/page")
                .directory(new File("..")).redirectErrorStream(true).start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEmpty();
        assertThat(process.waitFor()).isZero();
    }
}
