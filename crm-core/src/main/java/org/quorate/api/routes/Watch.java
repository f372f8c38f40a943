package org.quorate.api.routes;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;

/** Waits for changes of the status. */
public final class Watch {

    private static final Duration SLACK = Duration.ofSeconds(2);

    /** A condition is checked at least this often, because time alone may fulfil it. */
    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(1);

    private final ClusterControl control;

    public Watch(ClusterControl control) {
        this.control = control;
    }

    /** Waits until the revision changes or the limit expires. */
    private void change(long revision, Duration limit) throws InterruptedException {
        try {
            control.changed(revision, limit).toCompletableFuture().get(limit.plus(SLACK).toMillis(),
                    TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            // The caller rechecks the deadline and the state.
            return;
        }
    }

    /** Waits for the condition for as long as a caller has asked; see {@link Call#await}. */
    boolean until(Call call, BooleanSupplier condition, Duration limit) throws InterruptedException {
        return call.await(part -> until(condition, part), limit);
    }

    /**
     * Waits for the condition and rechecks it after each change. Returns false if the limit expires first.
     */
    public boolean until(BooleanSupplier condition, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        while (true) {
            long revision = control.view().revision();
            if (condition.getAsBoolean()) {
                return true;
            }
            var left = Duration.ofNanos(deadline - System.nanoTime());
            if (!left.isPositive()) {
                return false;
            }
            change(revision, left.compareTo(RECHECK_INTERVAL) < 0 ? left : RECHECK_INTERVAL);
        }
    }
}
