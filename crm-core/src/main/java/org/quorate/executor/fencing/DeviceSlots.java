package org.quorate.executor.fencing;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.quorate.agent.FenceDevice;
import org.quorate.executor.launch.AgentRun;

/**
 * Limits the concurrent actions of a fence device, because many allow only one session.
 * {@code pcmk_action_limit} sets the limit; a negative value means none. Requests are served in order.
 */
final class DeviceSlots {

    private static final int UNLIMITED = 10_000;
    private static final long POLL_MS = 100;

    private record Key(String device, int limit) {}

    private final Map<Key, Semaphore> slots = new ConcurrentHashMap<>();

    /** Waits until the device is free; null when the run was cancelled before. */
    @org.jspecify.annotations.Nullable
    Semaphore take(FenceDevice device, AgentRun run) throws InterruptedException {
        var slot = slots.computeIfAbsent(new Key(device.id(), limit(device)),
                key -> new Semaphore(key.limit(), true));
        while (!run.isCancelled()) {
            if (slot.tryAcquire(POLL_MS, TimeUnit.MILLISECONDS)) {
                return slot;
            }
        }
        return null;
    }

    private static int limit(FenceDevice device) {
        int limit = device.parameter("pcmk_action_limit").map(String::strip)
                .filter(text -> text.matches("-?\\d{1,6}")).map(Integer::parseInt).orElse(1);
        return limit < 0 ? UNLIMITED : Math.max(1, limit);
    }
}
