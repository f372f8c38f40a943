package org.quorate.membership.heartbeat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Wakes the heartbeat thread from a thread of the same priority. Thread-safe.
 *
 * <p>A selector is woken under a lock that the woken thread needs at once. An ordinary caller would lose its
 * processor to that thread while it holds the lock, and the heartbeats would stop until it runs again.
 */
final class WakeRelay implements AutoCloseable {

    private final AtomicBoolean isAsked = new AtomicBoolean();
    private final Thread thread;

    WakeRelay(Runnable wake) {
        thread = Thread.ofPlatform().name("heartbeat-wake").daemon().start(() -> relay(wake));
    }

    /** Takes no lock. Several requests may be served by one wake-up, which begins after the last. */
    void ask() {
        isAsked.set(true);
        LockSupport.unpark(thread);
    }

    private void relay(Runnable wake) {
        var _ = RealTime.askForThisThread(RealTime.Level.HEARTBEATS);
        while (!Thread.currentThread().isInterrupted()) {
            if (isAsked.getAndSet(false)) {
                wake.run();
            } else {
                LockSupport.park();
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
