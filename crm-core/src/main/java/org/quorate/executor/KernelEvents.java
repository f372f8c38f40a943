package org.quorate.executor;

import java.io.IOException;
import java.net.NetworkInterface;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentCall;
import org.quorate.agent.check.CheckSettings;
import org.quorate.agent.diagnosis.DrbdFacts;
import org.quorate.executor.linux.DrbdEvents;
import org.quorate.executor.linux.NetworkEvents;
import org.quorate.executor.operations.ExplainedOperations;
import org.quorate.executor.tracking.PresentAddresses;
import org.quorate.executor.tracking.ResourceAddresses;

/**
 * Runs monitors early when the kernel reports a change of an address, a link or a DRBD disk. Listening starts
 * with the first such monitor. Thread-safe.
 */
final class KernelEvents implements AutoCloseable {

    private final Consumer<Predicate<AgentCall>> hurry;
    private @Nullable NetworkEvents network;
    /** Runs while {@link #disks} is not empty. */
    private @Nullable DrbdEvents drbd;
    private final Set<String> disks = new HashSet<>();
    /** Whether each link was up at the last event. Only the listening thread uses it. */
    private final Map<String, Boolean> links = new HashMap<>();

    /** @param hurry runs the matching monitors; must return quickly */
    KernelEvents(Consumer<Predicate<AgentCall>> hurry) {
        this.hurry = hurry;
    }

    /** Starts listening for a resource that its monitor found running. */
    synchronized void runs(AgentCall monitor) {
        if (network == null && (watchesLink(monitor) || ResourceAddresses.address(monitor).isPresent())) {
            network = new NetworkEvents(this::networkChanged);
        }
        if (monitor.agent().equals(ExplainedOperations.DRBD) && disks.add(monitor.resource())
                && drbd == null) {
            drbd = new DrbdEvents(DrbdEvents.COMMAND,
                    name -> hurry.accept(call -> DrbdFacts.name(call).equals(name)));
        }
    }

    /** Stops listening for a resource whose monitors have ended. */
    synchronized void stops(String resource) {
        if (disks.remove(resource) && disks.isEmpty() && drbd != null) {
            drbd.close();
            drbd = null;
        }
    }

    private static boolean watchesLink(AgentCall call) {
        return call.agent().equals(CheckSettings.AGENT) && "interface".equals(call.parameters().get("kind"));
    }

    private void networkChanged() {
        var addresses = PresentAddresses.now();
        hurry.accept(call -> watchesLink(call)
                ? hasLinkChanged(call)
                : ResourceAddresses.address(call).isPresent() && !addresses.has(call));
    }

    /** Checks count consecutive results, so an event of another interface must not trigger one. */
    private boolean hasLinkChanged(AgentCall check) {
        boolean isUp;
        try {
            var link = NetworkInterface.getByName(check.parameters().getOrDefault("target", ""));
            isUp = link != null && link.isUp();
        } catch (IOException e) {
            isUp = false;
        }
        return Objects.requireNonNullElse(links.put(check.resource(), isUp), true) != isUp;
    }

    @Override
    public synchronized void close() {
        List.copyOf(disks).forEach(this::stops);
        if (network != null) {
            network.close();
        }
    }
}
