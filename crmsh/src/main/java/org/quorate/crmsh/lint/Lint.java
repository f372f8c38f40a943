package org.quorate.crmsh.lint;

import java.util.HashSet;
import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/**
 * Finds mistakes in a valid configuration: mistyped addresses, scripts that are missing or cannot fail,
 * preferences without effect, and services without a monitor.
 */
public final class Lint {

    private Lint() {}

    /** All findings, each with its object and a fix. */
    public static List<Problem> findings(Configuration configuration, MachineFacts machine) {
        var findings = new ArrayList<Problem>();
        findings.addAll(AddressRules.findings(configuration, machine));
        findings.addAll(DuplicateRules.findings(configuration));
        findings.addAll(ScriptRules.findings(configuration, machine));
        findings.addAll(PlacementRules.findings(configuration));
        findings.addAll(MonitorRules.findings(configuration));
        findings.addAll(SpellingRules.findings(configuration));
        return List.copyOf(findings);
    }

    /** The findings that a change introduces. */
    public static List<Problem> added(Configuration before, Configuration after, MachineFacts machine) {
        var added = new ArrayList<>(findings(after, machine));
        if (!added.isEmpty()) {
            added.removeAll(new HashSet<>(findings(before, machine)));
        }
        return List.copyOf(added);
    }
}
