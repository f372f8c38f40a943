package org.quorate.api.hazards;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.WitnessAgents;

/** Refuses a witness that the nodes would not read, or could not fence with. */
public final class WitnessChecks {

    private WitnessChecks() {}

    public static List<Problem> problems(Configuration configuration) {
        var all = WitnessAgents.in(configuration);
        var problems = new ArrayList<Problem>();
        for (var own : all.stream().filter(one -> one.agent().equals(WitnessAgents.OWN)).toList()) {
            if (all.size() > 1) {
                problems.add(new Problem("primitive " + own.id(),
                        "a cluster has one witness, and SBD's device counts as one; delete the other"));
            }
            if (configuration.fencing().stream().anyMatch(
                    level -> level.devices().size() > 1 && level.devices().contains(own.id().value()))) {
                problems.add(
                        new Problem("primitive " + own.id(), "a witness needs a fencing level of its own"));
            }
        }
        return problems;
    }
}
