package org.quorate.agent;

import java.time.Duration;
import java.util.List;

/**
 * A request to fence one node, usually with one device. With several devices, all must succeed.
 *
 * @param devices in the order in which they act; at least one
 * @param timeout per device, unless its parameters override it
 * @param delay before the first device acts, in addition to each device's own delay
 */
public record FenceOrder(List<FenceDevice> devices, FenceAction action, String target, Duration timeout,
        Duration delay) {

    public FenceOrder {
        devices = List.copyOf(devices);
        if (devices.isEmpty()) {
            throw new IllegalArgumentException("no device was given to fence " + target);
        }
    }

    /** The call to one of the devices. */
    public FenceCall call(FenceDevice device, FenceAction part) {
        return new FenceCall(device, part, target, timeout);
    }
}
