package org.quorate.state;

import java.time.Duration;
import java.util.List;
import org.quorate.membership.Timings;

/**
 * What a node promises when it submits to the witness: its machine is reset once both its last lease and its
 * last clean read are too old (docs/design/witness.md).
 *
 * @param boot the id of the boot that promises
 * @param epoch the epoch of the log in which it began to
 * @param mailboxes where it looks for a poison pill, one on each disk
 * @param needed how many of those make a clean read
 * @param timeout how long it feeds its watchdog after the beginning of a clean read
 * @param patience how long it does after it has asked for a lease that it got
 */
public record WitnessTerms(String boot, long epoch, List<String> mailboxes, int needed, Duration timeout,
        Duration patience, Duration resetTakes) {

    public WitnessTerms {
        mailboxes = List.copyOf(mailboxes);
    }

    /** In how many mailboxes a poison pill must be, so that no read is clean. */
    public int blocking() {
        return mailboxes.size() - needed + 1;
    }

    /** How long another node waits after it has seen its poison pill in place. */
    public Duration afterPill() {
        return Timings.withDrift(timeout.plus(resetTakes));
    }

    /** How long another node waits after the last "member" answer to this one. */
    public Duration afterLease(Duration window) {
        return Timings.withDrift(patience.plus(window).plus(resetTakes));
    }
}
