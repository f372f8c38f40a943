package org.quorate.decision.fencing;

import java.util.List;
import org.quorate.model.ResourceId;

/**
 * What is tried at once against a node: a fence device, or all those of one level of the fencing topology.
 *
 * @param name of the device; {@code fencing-level-2} for several, of which none does it alone
 */
record Means(ResourceId name, List<ResourceId> devices) {

    private static final String LEVEL = "fencing-level-";

    Means {
        devices = List.copyOf(devices);
    }

    static Means of(ResourceId device) {
        return new Means(device, List.of(device));
    }

    static Means ofLevel(int index, List<ResourceId> devices) {
        return devices.size() == 1
                ? of(devices.getFirst())
                : new Means(new ResourceId(LEVEL + index), devices);
    }
}
