package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.executor.JobQueue.Kind;

class JobQueueTest {

    private final JobQueue queue = new JobQueue(2);
    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    private void submit(int jobs) {
        for (int job = 0; job < jobs; job++) {
            queue.submit(Kind.OPERATION, "r" + job, () -> {
                begun.incrementAndGet();
                try {
                    end.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
                ended.incrementAndGet();
            });
        }
    }

    @Test
    void raisingTheLimitStartsWaitingJobs() {
        submit(8);
        await().until(() -> begun.get() == 2);

        queue.allow(5);

        await().until(() -> begun.get() == 5);
        end.countDown();
        await().until(() -> ended.get() == 8);
    }

    @Test
    void aLowerLimitAppliesAsJobsEnd() {
        var most = new AtomicInteger();
        var now = new AtomicInteger();
        queue.allow(1);

        for (int job = 0; job < 20; job++) {
            queue.submit(Kind.OPERATION, "r" + job, () -> {
                most.accumulateAndGet(now.incrementAndGet(), Math::max);
                now.decrementAndGet();
                ended.incrementAndGet();
            });
        }

        await().until(() -> ended.get() == 20);
        assertThat(most).hasValue(1);
    }
}
