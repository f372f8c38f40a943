package org.quorate.agent;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** A watchdog that only records its calls. */
public final class FakeWatchdog implements Watchdog {

    /** The result that {@link #arm} reports immediately. */
    public Arming answer = new Arming.Armed();
    /** The last deadline set, or 0. */
    public long resetBy;
    public boolean isArmed;

    @Override
    public Optional<Duration> notice() {
        return Optional.of(Duration.ofMillis(2500));
    }

    @Override
    public void resetBy(long bootNanos) {
        resetBy = bootNanos;
    }

    @Override
    public void arm(Consumer<Arming> told) {
        isArmed = answer instanceof Arming.Armed;
        told.accept(answer);
    }

    @Override
    public void disarm() {
        isArmed = false;
    }
}
