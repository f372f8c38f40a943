package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.quorate.agent.Urgency;
import org.quorate.executor.JobQueue.Kind;

class JobQueueTest {

    private final JobQueue queue = new JobQueue(2);
    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger ended = new AtomicInteger();

    private void submit(int jobs, Urgency urgency) {
        for (int job = 0; job < jobs; job++) {
            queue.submit(Kind.OPERATION, "r" + job, urgency, () -> {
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
        submit(8, Urgency.USUAL);
        await().until(() -> begun.get() == 2);

        queue.allow(5);

        await().until(() -> begun.get() == 5);
        end.countDown();
        await().until(() -> ended.get() == 8);
    }

    /** Queues a job that notes its name in {@code order}. The name's first letter is its resource. */
    private void note(List<String> order, String name, Urgency urgency) {
        queue.submit(Kind.OPERATION, name.substring(0, 1), urgency, () -> order.add(name));
    }

    @Test
    void theMostUrgentJobStartsFirst() {
        var order = new CopyOnWriteArrayList<String>();
        queue.allow(1);
        submit(1, Urgency.USUAL);
        note(order, "a-probe", Urgency.BACKGROUND);
        note(order, "b-start", Urgency.USUAL);
        note(order, "c-start", Urgency.USUAL);
        note(order, "d-stop", Urgency.RECOVERY);

        end.countDown();

        await().until(() -> order.size() == 4);
        assertThat(order).containsExactly("d-stop", "b-start", "c-start", "a-probe");
    }

    @Test
    void anUrgentJobTakesTheEarlierJobsOfItsResourceAlong() {
        var order = new CopyOnWriteArrayList<String>();
        queue.allow(1);
        submit(1, Urgency.USUAL);
        note(order, "a-start", Urgency.USUAL);
        note(order, "b-probe", Urgency.BACKGROUND);
        note(order, "b-stop", Urgency.RECOVERY);

        end.countDown();

        await().until(() -> order.size() == 3);
        assertThat(order).containsExactly("b-probe", "b-stop", "a-start");
    }

    @Test
    void hangingBackgroundJobsDelayNoOtherJob() {
        var order = new CopyOnWriteArrayList<String>();
        submit(8, Urgency.BACKGROUND);

        note(order, "a-start", Urgency.USUAL);

        await().until(() -> order.size() == 1);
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

    @Test
    void aJobThatThrowsLeavesItsPlaceToTheNext() {
        var order = new CopyOnWriteArrayList<String>();
        queue.allow(1);
        submit(1, Urgency.USUAL);
        queue.submit(Kind.OPERATION, "a", () -> {
            Thread.currentThread().setUncaughtExceptionHandler((_, thrown) -> order.add(thrown.toString()));
            throw new IllegalStateException();
        });
        note(order, "a-stop", Urgency.USUAL);

        end.countDown();

        await().until(() -> order.size() == 2);
        assertThat(order).contains("a-stop");
    }

    @Test
    void jobsThatFollowEachOtherShareAPlatformThread() {
        var threads = new CopyOnWriteArrayList<Thread>();
        queue.allow(1);
        submit(1, Urgency.USUAL);
        for (var resource : List.of("a", "b", "c")) {
            queue.submit(Kind.OPERATION, resource, () -> threads.add(Thread.currentThread()));
        }

        end.countDown();

        await().until(() -> threads.size() == 3);
        assertThat(threads).containsOnly(threads.getFirst()).noneMatch(Thread::isVirtual);
    }
}
