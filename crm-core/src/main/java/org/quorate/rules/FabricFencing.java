package org.quorate.rules;

import java.util.Set;
import org.quorate.model.Configuration;
import org.quorate.model.Resource.Primitive;

/** Finds fence devices that cut a node off and leave it running, with its addresses. */
public final class FabricFencing {

    private static final Set<String> AGENTS = Set.of("fence_scsi", "fence_mpath", "fence_brocade",
            "fence_cisco_mds", "fence_ifmib", "fence_sanbox2");

    private FabricFencing() {}

    public static boolean isUsed(Configuration configuration, EffectiveAttributes attributes) {
        return configuration.primitives().stream().filter(Primitive::isFenceDevice)
                .anyMatch(device -> isDoneBy(device, attributes));
    }

    public static boolean isDoneBy(Primitive device, EffectiveAttributes attributes) {
        return isAgent(device.agent().type()) || "unfencing".equals(attributes.meta(device).get("provides"));
    }

    public static boolean isAgent(String type) {
        return AGENTS.contains(type);
    }
}
