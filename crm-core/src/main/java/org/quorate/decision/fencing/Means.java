package org.quorate.decision.fencing;

import java.util.List;
import org.quorate.model.ResourceId;

/**
 * The devices of one fencing attempt: a single device, or all devices of one topology level.
 *
 * @param name the name of the device, or a name like {@code fencing-level-2} for several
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
