package org.quorate.state;

import java.util.List;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;

/**
 * The configuration with its version and recent changes.
 *
 * @param version grows by one with each accepted change
 * @param history the last changes, oldest first, at most {@link #HISTORY}
 * @param removed primitives that left the configuration while they may still run somewhere
 */
public record VersionedConfiguration(long version, Configuration current, List<ConfigurationChange> history,
        List<Resource.Primitive> removed, Access access) {

    /** How many changes are kept. */
    public static final int HISTORY = 100;

    public static final VersionedConfiguration EMPTY = new VersionedConfiguration(0, Configuration.EMPTY,
            List.of(), List.of(), Access.NONE);

    public VersionedConfiguration {
        history = List.copyOf(history.subList(Math.max(0, history.size() - HISTORY), history.size()));
        removed = List.copyOf(removed);
    }

    /** This version with other content, for a state that is never written. */
    public VersionedConfiguration supposing(Configuration other) {
        return new VersionedConfiguration(version, other, history, removed, access);
    }
}
