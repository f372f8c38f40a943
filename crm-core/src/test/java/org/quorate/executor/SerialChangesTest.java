package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SerialChangesTest {

    private final SerialChanges changes = new SerialChanges();

    @Test
    void aCallerLeavesItsChangesToAStalledThread() throws InterruptedException {
        var applied = new ArrayList<String>();
        var hasBegun = new Semaphore(0);
        var mayEnd = new Semaphore(0);
        var stalled = Thread.ofVirtual().start(() -> changes.apply(() -> {
            hasBegun.release();
            mayEnd.acquireUninterruptibly();
        }));
        hasBegun.acquire();

        changes.apply(() -> applied.add("stop"));
        changes.apply(() -> applied.add("start"));
        assertThat(applied).isEmpty();

        mayEnd.release();
        stalled.join();
        assertThat(applied).containsExactly("stop", "start");
    }

    @Test
    void noChangeOfManyThreadsIsLost() {
        var applied = new ArrayList<Integer>();
        try (var threads = Executors.newFixedThreadPool(4)) {
            IntStream.range(0, 50_000)
                    .forEach(number -> threads.execute(() -> changes.apply(() -> applied.add(number))));
        }
        assertThat(applied.stream().distinct().count()).isEqualTo(50_000);
    }
}
