package org.quorate.api.hazards;

import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.Problem;
import org.quorate.rules.ClusterZone;
import org.quorate.rules.DateRules;

/** Warns of rules whose hours are UTC here, and would be the machine's under Pacemaker. */
public final class LocalHours {

    private LocalHours() {}

    /** An operator who has set the option has chosen, also if it is UTC. */
    public static List<Problem> warnings(Configuration configuration, ZoneId machine, Instant now) {
        return configuration.property(OptionKind.Zone.OPTION).isEmpty()
                && ClusterZone.differsFromUtc(machine, now)
                        ? DateRules.ownersOfCalendars(configuration).stream()
                                .map(owner -> new Problem(owner,
                                        "its date spec is read in UTC; for this machine's time: "
                                                + "crm configure property " + OptionKind.Zone.OPTION + "="
                                                + machine.getId()))
                                .toList()
                        : List.of();
    }
}
