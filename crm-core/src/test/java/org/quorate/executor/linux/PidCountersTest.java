package org.quorate.executor.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PidCountersTest {

    private static final long CIRCLE = 32_768;

    @Test
    void onlyLaterPidsPassAlsoWhereTheKernelBeginsAnew() {
        var newer = new PidCounters(32_700, 1000).until(new PidCounters(400, 1200), CIRCLE);

        assertThat(LongStream.of(32_700, 32_701, 32_767, 300, 400, 5000).filter(newer))
                .containsExactly(32_701L, 32_767L, 300L, 400L);
    }

    @Test
    void afterSoManyForksThatItMayHaveGoneRoundAllPass() {
        var newer = new PidCounters(9000, 1000).until(new PidCounters(9010, 30_000), CIRCLE);

        assertThat(newer.test(5000)).isTrue();
    }

    @Test
    void aNewProcessPassesOnThisKernel() throws IOException {
        var before = PidCounters.now().orElseThrow();

        long child = new ProcessBuilder("true").start().pid();

        assertThat(before.newerPids().test(child)).isTrue();
    }
}
