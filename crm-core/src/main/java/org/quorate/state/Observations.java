package org.quorate.state;

import java.util.List;

/**
 * What the cluster has seen of its machines and of the devices that fence them.
 *
 * @param fencings the last ended fence actions, oldest first, bounded
 */
public record Observations(List<Fencing> fencings, Evidence evidence) {

    public static final Observations NONE = new Observations(List.of(), Evidence.NONE);

    public Observations {
        fencings = List.copyOf(fencings);
    }
}
