package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/** Finds services without a monitor. The cluster would not notice when they fail. */
final class MonitorRules {

    private MonitorRules() {}

    static List<Problem> findings(Configuration configuration) {
        var findings = new ArrayList<Problem>();
        for (var primitive : configuration.primitives()) {
            boolean isMonitored = primitive.operations().stream()
                    .anyMatch(operation -> operation.name().equals("monitor")
                            && operation.interval().isPositive() && operation.isEnabled())
                    // Its operations are defined elsewhere.
                    || primitive.extras().element("operations").isPresent();
            if (!isMonitored && !primitive.isFenceDevice()) {
                findings.add(new Problem("primitive " + primitive.id(),
                        "has no monitor, so its failure is never noticed; add: op monitor interval=10s"));
            }
        }
        return findings;
    }
}
