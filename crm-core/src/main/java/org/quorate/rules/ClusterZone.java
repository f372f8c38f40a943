package org.quorate.rules;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Optional;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;

/** The time zone in which rules read the calendar. It is the same on every node. */
public final class ClusterZone {

    private ClusterZone() {}

    public static ZonedDateTime at(Configuration configuration, Instant now) {
        return at(configuration.property(OptionKind.Zone.OPTION), now);
    }

    /** By the option's value as it is written. Without a valid one the zone is UTC. */
    public static ZonedDateTime at(Optional<String> written, Instant now) {
        return now.atZone(written.flatMap(OptionKind.Zone::parse).orElse(ZoneOffset.UTC));
    }

    /** Whether a clock in that zone differs from UTC, now or later. */
    public static boolean differsFromUtc(ZoneId zone, Instant now) {
        var rules = zone.getRules();
        return !rules.getOffset(now).equals(ZoneOffset.UTC) || rules.nextTransition(now) != null;
    }
}
