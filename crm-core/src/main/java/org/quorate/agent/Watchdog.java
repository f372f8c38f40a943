package org.quorate.agent;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * This machine's watchdog, which resets the machine unless it is fed in time. It covers resources that
 * killing does not stop, such as a promoted device. All methods are thread-safe and non-blocking.
 */
public interface Watchdog {

    /** The result of arming. */
    sealed interface Arming {

        /** The watchdog is armed. */
        record Armed() implements Arming {}

        /** The watchdog is not armed. Nothing that relies on it may start. */
        record Refused(String why) implements Arming {}
    }

    /**
     * How long in advance a deadline must be extended to avoid the reset: twice the driver's timeout, plus
     * the time that the reset takes. Empty if this machine has no usable watchdog.
     */
    Optional<Duration> notice();

    /**
     * Sets the deadline. While armed, the machine will have been reset by then, unless a later deadline is
     * set at least {@link #notice} in advance. Call it before {@link #arm} and on every lease extension.
     *
     * @param bootNanos the earliest reset time of the holds that rely on it, on CLOCK_BOOTTIME
     */
    void resetBy(long bootNanos);

    /**
     * Arms the watchdog, if it is not armed yet. Call it before starting anything that relies on it.
     *
     * @param told receives the result once, on any thread, within 5 s
     */
    void arm(Consumer<Arming> told);

    /** Disarms the watchdog. Every resource that relied on it must have confirmed its demotion or stop. */
    void disarm();
}
