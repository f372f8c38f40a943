package org.quorate.cib;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/** Finds constructs that are valid in the crm language but not in Pacemaker's CIB schema 3.9. */
public final class SchemaWarnings {

    private static final Set<String> CLASSES = Set.of("ocf", "lsb", "heartbeat", "stonith", "upstart",
            "service", "systemd", "nagios");

    private SchemaWarnings() {}

    public static List<Problem> of(Configuration configuration) {
        var root = ConfigurationCib.element(configuration);
        var missing = new TreeSet<>(ConfigurationReader.referredIds(root));
        var warnings = new ArrayList<Problem>();
        for (var element : root.tree().toList()) {
            missing.remove(element.id());
            element.attribute("class").filter(name -> !CLASSES.contains(name))
                    .ifPresent(name -> warnings
                            .add(warning(element.id(), "'" + name + "' is not an agent class")));
            if (element.is("acl_user")) {
                warnings.add(warning("user " + element.id(), "acl_target has replaced 'user'"));
            }
        }
        missing.forEach(id -> warnings.add(warning("reference " + id, "nothing has this id")));
        return warnings;
    }

    private static Problem warning(String path, String cause) {
        return new Problem(path, cause + "; Pacemaker will refuse this CIB");
    }
}
