package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.state.Guard;

class GuardianSleepTest {

    private static final Path MODULES = ExecutorFixture.REPOSITORY.resolve("resource-agents/guardian");

    @Test
    void everyWayOfChangingTheOrdersEndsItsSleep(@TempDir Path run) throws IOException {
        var perl = new ProcessBuilder("perl", "-I" + MODULES, "-MChanges", "-MFiles=put", "-e",
                """
                        sub look { print Changes::await(0) ? 'changed ' : 'same ' }
                        Changes::begin('.'); look();
                        put('deadline', 1); look(); look();
                        mkdir 'new'; put('new/holds', 1); rename 'new/holds', 'holds'; look();
                        unlink 'holds'; look()""").directory(run.toFile()).redirectErrorStream(true).start();

        assertThat(perl.inputReader().readLine()).isEqualTo("same changed same changed changed ");
    }

    @ParameterizedTest
    @CsvSource({"60, 90, same", "90, 60, changed", "-1, 60, changed"})
    void onlyPostponingADeadlineThatIsStillAheadLetsItSleep(int first, int second, String seen,
            @TempDir Path run) throws IOException {
        var holds = Map.of("web", SampleHolds.of(Guard.STOP, Duration.ZERO));
        try (var files = OrderFiles.inherit(run, 1, 1)) {
            files.write(SampleHolds.orders(Duration.ofSeconds(first), holds));
            var changed = SampleHolds.orders(Duration.ofSeconds(second), holds);
            var perl = new ProcessBuilder("perl", "-I" + MODULES, "-MChanges", "-le",
                    "$| = 1; Changes::begin('.'); print 'ready'; <STDIN>;"
                            + " print Changes::await(0) ? 'changed' : 'same'")
                    .directory(run.toFile()).redirectErrorStream(true).start();
            assertThat(perl.inputReader().readLine()).isEqualTo("ready");

            files.write(changed);
            perl.getOutputStream().close();

            assertThat(perl.inputReader().readLine()).isEqualTo(seen);
            assertThat(TwinRecord.read(run.resolve("deadline")))
                    .startsWith(Duration.ofNanos(changed.base()).toMillis());
        }
    }
}
