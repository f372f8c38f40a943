package org.quorate.notice;

import java.time.Duration;
import java.time.Instant;

/**
 * An event that the cloud has announced for this machine.
 *
 * @param length how long the cloud expects it to take; zero if it does not say
 * @param notBefore when the cloud may begin it unasked
 * @param mayBeApproved whether this node may let it begin early. That would also begin it on any other
 *     machine that it names
 */
public record Notice(String id, Kind kind, Duration length, Instant notBefore, boolean hasBegun,
        boolean mayBeApproved) {

    /** What it does to the machine. */
    public enum Kind {
        /** The machine stands still, and then goes on. */
        FREEZE,
        /** All its processes end. It can turn out to be a freeze. */
        REBOOT,
        /** The machine leaves its host, for another one or for good. */
        REMOVAL
    }
}
