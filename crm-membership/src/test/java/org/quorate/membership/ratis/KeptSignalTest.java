package org.quorate.membership.ratis;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.apache.ratis.util.AwaitForSignal;
import org.junit.jupiter.api.Test;

class KeptSignalTest {

    /** When a later Ratis fails this, KeptSignal can go. */
    @Test
    void ratisLosesASignalThatComesBeforeTheWait() throws InterruptedException {
        var signal = new AwaitForSignal("appender");

        signal.signal();

        assertThat(signal.await(1, MILLISECONDS)).isFalse();
    }

    @Test
    void signalsThatComeBeforeTheWaitEndOneWait() throws InterruptedException {
        var signal = new KeptSignal("appender");

        signal.signal();
        signal.signal();

        assertThat(signal.await(1, MILLISECONDS)).isTrue();
        assertThat(signal.await(1, MILLISECONDS)).isFalse();
    }
}
