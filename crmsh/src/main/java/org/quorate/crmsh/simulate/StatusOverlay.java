package org.quorate.crmsh.simulate;

import java.util.List;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.model.Configuration;
import org.quorate.pacemaker.SavedStatus;

/** Combines the status of one CIB with another configuration, to see what that configuration would do. */
public final class StatusOverlay {

    private StatusOverlay() {}

    /** If the CIB has no status, all nodes are online and nothing runs. */
    public static Cib of(Cib status, Configuration configuration) {
        if (status.nodeStates().isEmpty()) {
            return AssumedStatus.allMembers(ConfigurationCib.element(configuration));
        }
        return withConfiguration(status, ConfigurationCib.element(configuration));
    }

    public static Cib withConfiguration(Cib status, Element configuration) {
        return new Cib(status.root().withChildren(
                List.of(SavedStatus.withMembers(configuration, status),
                        Element.of("status").withChildren(status.status().children()))));
    }
}
