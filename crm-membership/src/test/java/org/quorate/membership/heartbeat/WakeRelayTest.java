package org.quorate.membership.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WakeRelayTest {

    @Test
    void aCallerNeverWaitsForAWakeUpAndARequestDuringOneIsNotLost() throws InterruptedException {
        var wakers = new LinkedBlockingQueue<Thread>();
        var mayEnd = new Semaphore(0);
        Thread waker;
        try (var relay = new WakeRelay(() -> {
            wakers.add(Thread.currentThread());
            mayEnd.acquireUninterruptibly();
        })) {
            relay.ask();
            waker = wakers.take();
            relay.ask();
            relay.ask();
            mayEnd.release(2);

            assertThat(wakers.take()).isSameAs(waker).isNotSameAs(Thread.currentThread());
        }
        assertThat(waker.join(Duration.ofSeconds(20))).isTrue();
        assertThat(wakers).isEmpty();
    }
}
