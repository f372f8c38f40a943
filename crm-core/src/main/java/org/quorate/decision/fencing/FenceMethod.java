package org.quorate.decision.fencing;

import java.util.List;
import org.quorate.model.ResourceId;

/**
 * The devices of one fencing attempt: a single device, or all devices of one topology level.
 *
 * @param name the name of the device, or a name like {@code fencing-level-2} for several
 */
record FenceMethod(ResourceId name, List<ResourceId> devices) {

    private static final String LEVEL = "fencing-level-";

    FenceMethod {
        devices = List.copyOf(devices);
    }

    static FenceMethod of(ResourceId device) {
        return new FenceMethod(device, List.of(device));
    }

    static FenceMethod ofLevel(int index, List<ResourceId> devices) {
        return devices.size() == 1
                ? of(devices.getFirst())
                : new FenceMethod(new ResourceId(LEVEL + index), devices);
    }
}
