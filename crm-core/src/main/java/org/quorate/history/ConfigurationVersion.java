package org.quorate.history;

import java.time.Instant;
import java.util.List;
import org.quorate.state.ConfigurationChange;

/**
 * One commit, without its content.
 *
 * @param objects what it changed, as {@link ChangedObjects} names it; empty if that is not known
 * @param hasContent whether this node has the configuration of this version
 */
public record ConfigurationVersion(long version, Instant at, ConfigurationChange.Origin origin,
        String message, List<String> objects, boolean hasContent) {

    public ConfigurationVersion {
        objects = List.copyOf(objects);
    }

    public static ConfigurationVersion withoutContent(ConfigurationChange change) {
        return new ConfigurationVersion(change.version(), change.at(), change.origin(), change.message(),
                List.of(), false);
    }

    public ConfigurationVersion withContent(List<String> changed) {
        return new ConfigurationVersion(version, at, origin, message, changed, true);
    }
}
