package org.quorate.executor.fencing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.Admission;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.FenceAction;
import org.quorate.agent.FenceCall;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.FenceOutcome;
import org.quorate.executor.launch.AgentRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Unfences this node with the devices that require it. That happens before the first resource that needs them
 * starts or the node uses them, and again when a device's definition changes. A file in the run folder
 * records it until the next boot.
 *
 * <p>A node that was fenced since then is not unfenced until it reboots. It may still hold unwritten data, or
 * write late. The file names the node's last fencing at that time, so no two machines' clocks are compared.
 */
public final class Unfencing {

    private static final Logger LOG = LoggerFactory.getLogger(Unfencing.class);

    private static final Duration FRESH = Duration.ofMinutes(1);

    private record Known(boolean isUnfencing, long atNanos) {}

    private final Map<String, Known> agents = new ConcurrentHashMap<>();
    private final Path folder;
    private final FenceAttempts attempts;

    public Unfencing(Path folder, FenceAttempts attempts) {
        this.folder = folder;
        this.attempts = attempts;
    }

    /** Unfences this node if needed. Returns the reason if the call must not run here. */
    public Optional<String> refusal(AgentCall call, AgentRun run) {
        return refusal(call.meta().getOrDefault("on_node", ""), call.admission(), call.timeout(), run);
    }

    Optional<String> refusal(String node, Admission admission, Duration timeout, AgentRun run) {
        for (var device : admission.devices()) {
            if (isNeeded(device)) {
                var refusal = unfence(new FenceCall(device, FenceAction.ON, node, timeout),
                        admission.cutOffAt(), run);
                if (refusal.isPresent()) {
                    return refusal;
                }
            }
        }
        return Optional.empty();
    }

    /** Caches the answer for a while, so an agent with unreadable metadata is not run for every start. */
    private boolean isNeeded(FenceDevice device) {
        if (device.parameter("provides").isPresent()) {
            return true;
        }
        var known = agents.get(device.agent());
        if (known == null || System.nanoTime() - known.atNanos() > FRESH.toNanos()) {
            known = new Known(attempts.metadata(device) instanceof Lookup.Found(var metadata)
                    && metadata.isUnfencing(), System.nanoTime());
            agents.put(device.agent(), known);
        }
        return known.isUnfencing();
    }

    /** Synchronized, so that one start unfences and the others find it done. */
    private synchronized Optional<String> unfence(FenceCall on, Instant cutOffAt, AgentRun run) {
        var device = on.device();
        var mark = folder.resolve(device.id() + ".on");
        try {
            if (Files.exists(mark)) {
                var lines = Files.readAllLines(mark);
                if (isCutOffSince(mark, lines, cutOffAt)) {
                    return Optional.of(
                            "this node was cut off by fencing and has not been restarted since; reboot it");
                }
                if (lines.contains(definition(device))) {
                    return Optional.empty();
                }
            }
            var outcome = attempts.run(on, run);
            if (!(outcome instanceof FenceOutcome.Done)) {
                return Optional.of("fence device " + device.id() + " did not unfence this node: " + outcome);
            }
            LOG.info("unfenced device={} node={}", device.id(), on.target());
            Files.createDirectories(folder);
            Files.writeString(mark, definition(device) + "\n" + cutOffAt);
            return Optional.empty();
        } catch (IOException e) {
            return Optional
                    .of("cannot record that " + device.id() + " has unfenced this node: " + e.getMessage());
        }
    }

    /** The file of 0.3.0 has only the definition, and its age must do. */
    private static boolean isCutOffSince(Path mark, List<String> lines, Instant cutOffAt) throws IOException {
        return lines.size() < 2
                ? Files.getLastModifiedTime(mark).toInstant().isBefore(cutOffAt)
                : !cutOffAt.equals(Instant.EPOCH) && !lines.get(1).equals(cutOffAt.toString());
    }

    private static String definition(FenceDevice device) {
        return Integer.toHexString((device.agent() + device.parameters()).hashCode());
    }
}
