package org.quorate.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.lab.Output;

/** Runs programs of this machine, for a minute at most. */
final class Programs {

    private Programs() {}

    static Output run(List<String> words) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of("timeout", "60"), words.stream()).toList());
        builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        var process = builder.redirectErrorStream(true).start();
        var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Output(process.onExit().join().exitValue(), text);
    }

    static String require(List<String> words) throws IOException {
        var output = run(words);
        assertThat(output.exit()).as("%s: %s", words, output.text()).isZero();
        return output.text();
    }
}
