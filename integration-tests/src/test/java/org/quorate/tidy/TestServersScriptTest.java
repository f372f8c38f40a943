package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/test-servers}, with installers that fail while the file {@code broken} exists. */
class TestServersScriptTest {

    private static final Path SCRIPT = Path.of("../bin/test-servers").toAbsolutePath().normalize();
    private static final String NEXT_AZURITE = "sed 's/azurite@[0-9.]*/azurite@99.0.0/' bin/now >bin/next; ";

    @TempDir
    private Path folder;

    @BeforeEach
    void installAll() throws IOException {
        assertThat(type("""
                mkdir bin && cp "$0" bin/now
                printf '#!/bin/sh\\n[ ! -e ../../broken ]\\n' >bin/npm
                chmod +x bin/npm && cp bin/npm bin/micromamba
                sh bin/now""")).contains("installing azurite", "installing minio", "installing mysql-9");
    }

    private String type(String lines) throws IOException {
        var shell = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH; " + lines, SCRIPT.toString())
                .directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Test
    void installsOnlyTheServerWhoseVersionHasChanged() throws IOException {
        assertThat(type(NEXT_AZURITE + "sh bin/next; sh bin/next"))
                .isEqualTo("verify: installing azurite with npm\n");
    }

    @Test
    void theEarlierVersionIsInstalledAgainAfterAFailedInstall() throws IOException {
        assertThat(type(NEXT_AZURITE + "touch broken; sh bin/next")).contains("could not install azurite");

        assertThat(type("rm broken; sh bin/now")).contains("installing azurite");
    }
}
