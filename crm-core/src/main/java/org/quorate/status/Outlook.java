package org.quorate.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What one more loss would do, and what the last one did.
 *
 * @param oneMoreLoss a sentence; empty while the cluster is busy
 * @param exposed one phrase for each node whose loss would leave a service down that may run elsewhere
 */
public record Outlook(String oneMoreLoss, List<String> exposed, Optional<LastFailover> lastFailover) {

    /** For the past, and for a CIB file. */
    public static final Outlook NONE = new Outlook("", List.of(), Optional.empty());

    /** For a daemon that did not answer in time. */
    public static final Outlook LATE = new Outlook(
            "What one more loss would do is not known; see: crm survive",
            List.of(), Optional.empty());

    /**
     * The newest incident that interrupted a service.
     *
     * @param isPartial whether the outage lacks a resource whose return is not known
     */
    public record LastFailover(long incident, Instant at, String cause, Duration outage, boolean isPartial) {}
}
