package org.quorate.crmsh.lint;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;

/** Finds two resources that manage the same thing and would compete for it. */
final class DuplicateRules {

    /** The parameters that identify the managed thing, for any agent. */
    private static final List<String> IDENTITIES = List.of("ip", "drbd_resource", "device", "directory",
            "volgrpname", "vgname", "pidfile", "havip_id", "allocation_id");

    private DuplicateRules() {}

    static List<Problem> findings(Configuration configuration) {
        var findings = new ArrayList<Problem>();
        var seen = new TreeMap<String, ResourceId>();
        for (var primitive : configuration.primitives()) {
            if (PlainParameters.isConditional(primitive.params())) {
                continue;
            }
            var parameters = PlainParameters.of(primitive);
            for (var name : IDENTITIES) {
                var value = parameters.getOrDefault(name, "");
                // Services may share an IP address, because it has many ports. Routes may share a device,
                // because it is an interface and not a disk.
                boolean isIdentity = !value.isEmpty() && (!name.equals("device") || value.contains("/"))
                        && (!name.equals("ip") || primitive.agent().type().startsWith("IPaddr"));
                var before = isIdentity
                        ? seen.putIfAbsent(name + " " + value, primitive.id())
                        : null;
                if (before != null) {
                    findings.add(
                            PlainParameters.problem(primitive, name, "'" + value + "' is also used by "
                                    + before
                                    + "; one resource is enough, or one of the two is mistyped"));
                }
            }
        }
        return findings;
    }
}
