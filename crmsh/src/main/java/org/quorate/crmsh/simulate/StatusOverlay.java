package org.quorate.crmsh.simulate;

import java.util.List;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.model.Configuration;

/** Combines the status of one CIB with another configuration, to see what that configuration would do. */
public final class StatusOverlay {

    private StatusOverlay() {}

    /** If the CIB has no status, all nodes are online and nothing runs. */
    public static Cib of(Cib status, Configuration configuration) {
        if (status.nodeStates().isEmpty()) {
            return AssumedStatus.allMembers(ConfigurationCib.element(configuration));
        }
        return withConfiguration(status, ConfigurationCib.element(
                LiveInput.isLive(status)
                        ? LiveInput.inForce(configuration, status.nodeStates())
                        : configuration));
    }

    public static Cib withConfiguration(Cib status, Element configuration) {
        return new Cib(status.root().withChildren(
                List.of(configuration, Element.of("status").withChildren(status.status().children()))));
    }
}
