package org.quorate.agent;

import java.time.Instant;
import java.util.List;

/**
 * The fence devices that may have to unfence a node before it starts a resource. Such devices cut a node off
 * from storage or network instead of powering it off. Their agents' metadata says which ones do.
 *
 * @param devices the devices that can fence the node
 * @param cutOffAt when the node was last fenced, according to the log; {@link Instant#EPOCH} for never
 */
public record Admission(List<FenceDevice> devices, Instant cutOffAt) {

    /** For calls that need no unfencing. */
    public static final Admission FREE = new Admission(List.of(), Instant.EPOCH);

    public Admission {
        devices = List.copyOf(devices);
    }
}
