package org.quorate.witness;

import java.util.List;
import java.util.Optional;

/**
 * What the {@link WitnessController} remembers. Times are nanoseconds on CLOCK_BOOTTIME.
 *
 * @param refusal why the watchdog could not be armed the last time
 * @param owed the index of a poison pill that this node has given up. Any later entry voids it
 */
public record WitnessState(Optional<Duty> duty, Arming arming, String refusal, Polling polling,
        List<PillDelivery> attempts, long owed, Proposal proposal) {

    public WitnessState {
        attempts = List.copyOf(attempts);
    }

    /** A daemon inherits the duty that an earlier one has kept since this boot. */
    public static WitnessState initial(Optional<Duty> inherited, long now) {
        return new WitnessState(inherited, Arming.UNKNOWN, "", Polling.idle(now), List.of(), -1,
                new Proposal(0, Duty.LONG_AGO));
    }

    enum Arming {
        UNKNOWN, AWAITED, ARMED, REFUSED
    }

    /** The number and the time of the last report. */
    record Proposal(long number, long at) {}

    /**
     * The reads. One request is open at a time.
     *
     * @param began when the last read began
     * @param wellAt when a read last had no fault
     */
    record Polling(boolean isBusy, long began, Optional<WitnessReading> last, long wellAt) {

        static Polling idle(long now) {
            return new Polling(false, Duty.LONG_AGO, Optional.empty(), now);
        }

        Polling busy(boolean isOpen) {
            return new Polling(isOpen, began, last, wellAt);
        }
    }
}
