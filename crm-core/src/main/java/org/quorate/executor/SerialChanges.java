package org.quorate.executor;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Applies short changes one at a time and in order. A caller that finds another at work leaves its change to
 * that one. With a lock, the real-time loop would wait for threads that it has preempted. Thread-safe.
 */
final class SerialChanges {

    private final Queue<Runnable> changes = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean isAtWork = new AtomicBoolean();

    /** The callers must limit how many changes can wait. */
    void apply(Runnable change) {
        changes.add(change);
        while (!changes.isEmpty() && isAtWork.compareAndSet(false, true)) {
            try {
                for (var next = changes.poll(); next != null; next = changes.poll()) {
                    next.run();
                }
            } finally {
                isAtWork.set(false);
            }
        }
    }
}
