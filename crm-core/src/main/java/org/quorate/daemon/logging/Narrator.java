package org.quorate.daemon.logging;

import java.time.Duration;
import java.time.Instant;
import org.quorate.history.AppliedEntry;
import org.quorate.history.EntryEvents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the {@link EntryEvents} to the daemon's log file. It skips the entries that the log replays at the
 * start, up to the first command that is newer than the daemon.
 */
public final class Narrator {

    private static final Logger LOG = LoggerFactory.getLogger("Cluster");
    /** The clocks of two nodes may differ by this much without a line being skipped. */
    private static final Duration CLOCK_SKEW = Duration.ofSeconds(2);
    /** How many actions of one transition are logged. */
    private static final int MOST_ACTIONS = 30;

    private final Instant since;
    private boolean isNews;

    public Narrator(Instant started) {
        since = started.minus(CLOCK_SKEW);
    }

    /**
     * Logs what an entry has changed.
     *
     * @param isOwnJoin from this daemon's join on all is news, whatever the clocks say
     */
    public void applied(AppliedEntry entry, boolean isOwnJoin) {
        isNews = isNews || isOwnJoin || entry.command().at().isAfter(since);
        if (!isNews) {
            return;
        }
        for (var event : EntryEvents.of(entry, MOST_ACTIONS)) {
            switch (event.kind()) {
                case FAILURE, DEGRADED, NODE_LOST, QUORUM_LOST, GAP -> LOG.warn("{}", event.text());
                case CONFIGURATION, REQUEST, NODE, TRANSITION, PLANNED, RESULT ->
                    LOG.info("{}", event.text());
                case ROUTINE, DOWN, UP, DELETED, QUORUM_HELD -> LOG.debug("{}", event.text());
            }
        }
    }
}
