package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/**
 * Finds what a cluster would take and nobody can mean: addresses with typing errors, scripts that are missing
 * or cannot fail, preferences without effect, services that nobody looks after.
 */
public final class Lint {

    private Lint() {}

    /** Everything found, each with its object and what would be right. */
    public static List<Problem> findings(Configuration configuration, Machine machine) {
        var findings = new ArrayList<Problem>();
        findings.addAll(AddressRules.findings(configuration, machine));
        findings.addAll(DoubleRules.findings(configuration));
        findings.addAll(ScriptRules.findings(configuration, machine));
        findings.addAll(PlacementRules.findings(configuration));
        findings.addAll(MonitorRules.findings(configuration));
        findings.addAll(SpellingRules.findings(configuration));
        return List.copyOf(findings);
    }

    /** What a change brings with it; what was there before has been told. */
    public static List<Problem> added(Configuration before, Configuration after, Machine machine) {
        var added = new ArrayList<>(findings(after, machine));
        if (!added.isEmpty()) {
            added.removeAll(findings(before, machine));
        }
        return List.copyOf(added);
    }
}
