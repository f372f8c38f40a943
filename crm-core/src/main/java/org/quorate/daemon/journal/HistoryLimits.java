package org.quorate.daemon.journal;

import java.time.Duration;

/**
 * How much history a node keeps.
 *
 * @param age of events and earlier states
 * @param journalBytes for each of the three journals
 * @param reserveBytes nothing is written when the disk has less free space, because the log needs it more
 * @param queueBytes an estimate of the memory that entries may take while they wait to be written
 */
public record HistoryLimits(int versions, Duration age, long journalBytes, long reserveBytes,
        long queueBytes) {

    /** Three journals and one segment that is being rewritten stay below 64 MiB. */
    public static final HistoryLimits USUAL = new HistoryLimits(1000, Duration.ofDays(30), 19L << 20,
            16L << 20, 64L << 20);
}
