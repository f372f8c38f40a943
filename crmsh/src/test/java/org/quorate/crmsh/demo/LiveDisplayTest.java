package org.quorate.crmsh.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LiveDisplayTest {

    @Test
    void theStoryEndsWhenTheDisplayIsClosed() {
        var written = new ByteArrayOutputStream();
        var display = new LiveDisplay(new PrintStream(written, true, StandardCharsets.UTF_8));
        display.event("n2", "is the DC");
        display.close();
        display.event("n2", "is a member");

        assertThat(written.toString(StandardCharsets.UTF_8)).contains("is the DC").endsWith("\033[?25h");
    }
}
