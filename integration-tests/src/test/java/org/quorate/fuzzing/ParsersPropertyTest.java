package org.quorate.fuzzing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.api.HttpFuzzer;
import org.quorate.codec.XmlFuzzer;
import org.quorate.faults.ProgressPrinter;
import org.quorate.language.LanguageFuzzer;
import org.quorate.membership.grpc.Http2Fuzzer;
import org.quorate.membership.heartbeat.HeartbeatFuzzer;

/**
 * Lets Jazzer mutate examples for each of our parsers: a fixed number of times, or as long as
 * {@code ./verify --fuzz} says. A crash, a hang or a full heap fails the test.
 */
@Timeout(value = 3, unit = TimeUnit.HOURS)
@Tag("clusters")
class ParsersPropertyTest {

    private static final int MINUTES = Integer.parseInt(System.getenv().getOrDefault("QUORATE_FUZZ", "0"));
    /** The short run has idle priority, so it can stand still for a long time. */
    private static final int SPARE_MINUTES = 30;

    @Test
    void theApi(@TempDir Path corpus) throws IOException, InterruptedException {
        Files.writeString(corpus.resolve("calls"), """
                POST /v1/a%20b?x=1&y HTTP/1.1\r
                Authorization: Bearer token\r
                Expect: 100-continue\r
                Content-Length: 2\r
                \r
                {}HEAD / HTTP/1.0\r
                \r
                """);
        fuzz(HttpFuzzer.class, corpus);
    }

    @Test
    void theLogsTransport(@TempDir Path corpus) throws IOException, InterruptedException {
        Files.write(corpus.resolve("call"), Http2Fuzzer.example());
        fuzz(Http2Fuzzer.class, corpus);
    }

    @Test
    void heartbeats(@TempDir Path corpus) throws IOException, InterruptedException {
        Files.write(corpus.resolve("datagram"), HeartbeatFuzzer.example());
        fuzz(HeartbeatFuzzer.class, corpus);
    }

    @Test
    void xml(@TempDir Path corpus) throws IOException, InterruptedException {
        Files.writeString(corpus.resolve("cib"),
                "<?xml version=\"1.0\"?>\n<cib a='&lt;' b=\"2\"><status/><value> text </value></cib>");
        fuzz(XmlFuzzer.class, corpus);
    }

    @Test
    void theCrmLanguage(@TempDir Path corpus) throws IOException, InterruptedException {
        var statements = Files.readAllLines(Path.of("src/test/resources/fuzzing/statements.txt"), UTF_8);
        for (int number = 0; number < statements.size(); number++) {
            Files.writeString(corpus.resolve("statement" + number), statements.get(number));
        }
        fuzz(LanguageFuzzer.class, corpus);
    }

    private static void fuzz(Class<?> target, Path corpus) throws IOException, InterruptedException {
        var findings = Files.createDirectories(Path.of("target/fuzzing").toAbsolutePath());
        var log = findings.resolve(target.getSimpleName() + ".log");
        var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx256m",
                "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=" + (MINUTES == 0 ? 1 : 4),
                "-XX:+EnableDynamicAgentLoading", "-cp",
                System.getProperty("java.class.path"), "com.code_intelligence.jazzer.Jazzer",
                "--target_class=" + target.getName(), "--instrumentation_includes=org.quorate.**",
                "--custom_hook_includes=org.quorate.**", corpus.toString()));
        command.addAll(MINUTES == 0
                ? List.of("-seed=1", "-runs=5000")
                : List.of("-max_total_time=" + TimeUnit.MINUTES.toSeconds(MINUTES), "-timeout=25",
                        "-max_len=65536"));
        var jazzer = new ProcessBuilder(command).directory(findings.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        try {
            assertThat(jazzer.waitFor(MINUTES + SPARE_MINUTES, TimeUnit.MINUTES)).as("it ends").isTrue();
        } finally {
            jazzer.destroyForcibly();
        }
        var lines = Files.readAllLines(log, ISO_8859_1);
        var end = lines.subList(Math.max(0, lines.size() - 60), lines.size());
        assertThat(jazzer.exitValue()).as("%s ends with:%n%s", log, String.join("\n", end)).isZero();
        assertThat(lines).as("the parser was covered")
                .anyMatch(line -> line.matches(".*DONE +cov: \\d\\d+.*"));
        lines.stream().filter(line -> line.startsWith("Done "))
                .forEach(line -> ProgressPrinter.say(target.getSimpleName() + ": " + line));
    }
}
