package org.quorate.daemon.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.membership.BootClock;
import org.quorate.membership.ThreadPriority;

/** The thread is started last, so the test takes its place until then. */
class EventThreadTest {

    private final List<String> handled = new CopyOnWriteArrayList<>();
    private final EventThread<String> thread = new EventThread<>("test", System::nanoTime,
            new EventThread.Work<>(() -> ThreadPriority.NONE, handled::addAll, "timer"));

    @AfterEach
    void close() {
        thread.close();
    }

    private void expect(String... events) {
        thread.start();
        await().untilAsserted(() -> assertThat(handled).containsExactly(events));
    }

    @Test
    void aWaitingRenewalComesBeforeAnOverdueTimer() {
        thread.wakeAt(System.nanoTime());
        thread.offer("renewal");
        expect("renewal", "timer");
    }

    @Test
    void aCallerThatHasLostItsProcessorHoldsUpNoRenewal() {
        var stalled = new Semaphore(0);
        BootClock clock = () -> {
            if (Thread.currentThread().isVirtual()) {
                stalled.acquireUninterruptibly();
            }
            return System.nanoTime();
        };
        try (var loop = new EventThread<String>("loop", clock,
                new EventThread.Work<>(() -> ThreadPriority.NONE, handled::addAll, "timer"))) {
            loop.start();
            Thread.startVirtualThread(() -> loop.offer("result"));
            await().until(stalled::hasQueuedThreads);

            loop.offer("renewal");

            stalled.release();
            await().untilAsserted(() -> assertThat(handled).containsExactly("renewal", "result"));
        }
    }
}
