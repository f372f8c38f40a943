package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GuardianSleepTest {

    private static final Path MODULES = ExecutorFixture.REPOSITORY.resolve("crm-core/src/main/guardian");

    @Test
    void everyWayOfChangingTheOrdersEndsItsSleep(@TempDir Path run) throws IOException {
        var perl = new ProcessBuilder("perl", "-I" + MODULES, "-MChanges", "-MFiles=put", "-e",
                """
                        sub look { print Changes::await(0) ? 'changed ' : 'same ' }
                        Changes::begin('.'); look();
                        put('deadline', 1); look(); look();
                        mkdir 'new'; put('new/holds', 1); rename 'new/holds', 'holds'; look();
                        unlink 'holds'; look();
                        open(my $empty, '>', 'request'); look()""").directory(run.toFile())
                .redirectErrorStream(true).start();

        assertThat(perl.inputReader().readLine()).isEqualTo("same changed same changed changed changed ");
    }
}
