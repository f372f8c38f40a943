package org.quorate.daemon.logging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import org.apache.logging.log4j.core.LoggerContext;
import org.junit.jupiter.api.Test;

class LogConfigurationTest {

    @Test
    void anEventIsOneWriteWithItsTextUnchangedAndRatisTellsOnlyErrors() {
        var writes = new ArrayList<String>();
        try (var context = new LoggerContext("test")) {
            context.start(
                    new LogConfiguration(bytes -> writes.add(new String(bytes, StandardCharsets.UTF_8))));
            context.getLogger("org.quorate.Loop").debug("hidden");
            context.getLogger("org.quorate.Loop").info("said {}", "${env:HOME} %n {}");
            context.getLogger("org.apache.ratis.Server").warn("hidden");
            context.getLogger("org.apache.ratis.Server").error("failed", new IOException("why"));
        }
        assertThat(writes).hasSize(2);
        assertThat(writes.getFirst())
                .containsPattern("^\\d{4}-\\d\\d-\\d\\dT[\\d:]{8}\\.\\d{3}(Z|[+-]\\d\\d:\\d\\d) INFO")
                .endsWith(" INFO  Loop: said ${env:HOME} %n {}\n");
        assertThat(writes.getLast()).contains(" ERROR Server: failed\njava.io.IOException: why\n\tat ");
    }
}
