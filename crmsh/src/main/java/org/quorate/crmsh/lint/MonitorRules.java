package org.quorate.crmsh.lint;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.Role;
import org.quorate.rules.DefaultMonitors;
import org.quorate.rules.EffectiveAttributes;

/** Finds services without a monitor. They get a default one, unless theirs is turned off. */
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
                var effect = DefaultMonitors.areTurnedOff(configuration, primitive, Role.STARTED,
                        new EffectiveAttributes(configuration, Instant.EPOCH))
                                ? "its failure is never noticed"
                                : "the cluster chooses one";
                findings.add(new Problem("primitive " + primitive.id(),
                        "has no monitor, so " + effect + "; add: op monitor interval=10s"));
            }
        }
        return findings;
    }
}
