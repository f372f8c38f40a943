package org.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ReleaseTest {

    @Test
    void theVersionIsThatOfTheBuild() throws IOException {
        assertThat(
                Files.readAllLines(Path.of("../pom.xml")).stream().filter(line -> line.contains("<version>")))
                .first().asString().contains(">" + Release.VERSION + "<").doesNotContain("SNAPSHOT");
    }
}
