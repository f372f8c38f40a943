package org.quorate.agent;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A request to fence one node, usually with one device. With several devices, all must succeed.
 *
 * @param devices in the order in which they act; at least one
 * @param timeout per device, unless its parameters override it
 * @param delay before the first device acts, in addition to each device's own delay
 * @param unproved the ids of the devices that must call the target on before they turn it off
 * @param shooter the node that runs the devices, if they may have to unfence it first
 */
public record FenceOrder(List<FenceDevice> devices, FenceAction action, String target, Duration timeout,
        Duration delay, Set<String> unproved, Optional<Shooter> shooter) {

    /** A node, and those of the order's devices that can fence it too. */
    public record Shooter(String node, Admission admission) {}

    /** An order whose devices need not prove anything first. */
    public FenceOrder(List<FenceDevice> devices, FenceAction action, String target, Duration timeout,
            Duration delay) {
        this(devices, action, target, timeout, delay, Set.of(), Optional.empty());
    }

    public FenceOrder {
        devices = List.copyOf(devices);
        unproved = Set.copyOf(unproved);
        if (devices.isEmpty()) {
            throw new IllegalArgumentException("no device was given to fence " + target);
        }
    }

    /** The call to one of the devices. */
    public FenceCall call(FenceDevice device, FenceAction part) {
        return new FenceCall(device, part, target, timeout);
    }
}
