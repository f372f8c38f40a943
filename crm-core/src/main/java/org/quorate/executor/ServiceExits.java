package org.quorate.executor;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.quorate.agent.AgentCall;
import org.quorate.executor.linux.ProcessExits;
import org.quorate.executor.linux.ProcessTable;

/**
 * Runs a resource's monitor at once when one of its processes exits. Only the top-level processes of a
 * service are watched. Thread-safe.
 */
final class ServiceExits implements AutoCloseable {

    /** The minimum time between extra monitors, because a service may replace processes constantly. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** How long to wait for a zombie to be reaped. Agents may mistake it for a live process. */
    private static final Duration REAP_LIMIT = Duration.ofMillis(100);
    private static final int MOST_OF_ONE = 8;
    private static final int MOST = 4096;

    private final Function<AgentCall, List<Long>> processes;
    private final Consumer<String> ended;
    private final Optional<ProcessExits> exits = ProcessExits.open(this::processEnded);
    /** The watched pids of each resource; empty if it has no processes. */
    private final Map<String, Set<Long>> resources = new ConcurrentHashMap<>();
    private final Map<Long, String> owners = new ConcurrentHashMap<>();
    /** When each resource's last extra monitor was or will be triggered, by {@link System#nanoTime}. */
    private final Map<String, Long> asked = new ConcurrentHashMap<>();

    /** @param ended receives the resource id; must return quickly */
    ServiceExits(Function<AgentCall, List<Long>> processes, Consumer<String> ended) {
        this.processes = processes;
        this.ended = ended;
    }

    /** Starts watching a resource that its monitor found running. None of its agents may be running. */
    void runs(AgentCall monitor) {
        var resource = monitor.resource();
        if (exits.isEmpty() || resources.containsKey(resource) || owners.size() >= MOST) {
            return;
        }
        var pids = new HashSet<Long>();
        for (var pid : processes.apply(monitor).stream().limit(MOST_OF_ONE).toList()) {
            owners.put(pid, resource);
            if (exits.get().watch(pid)) {
                pids.add(pid);
            } else {
                owners.remove(pid);
            }
        }
        resources.put(resource, Set.copyOf(pids));
    }

    /** Stops watching a resource that is being stopped. */
    void stops(String resource) {
        forget(resource);
        asked.remove(resource);
    }

    private void forget(String resource) {
        resources.getOrDefault(resource, Set.of()).forEach(pid -> {
            owners.remove(pid);
            exits.ifPresent(all -> all.forget(pid));
        });
        resources.remove(resource);
    }

    private void processEnded(long pid) {
        var resource = owners.remove(pid);
        if (resource == null) {
            return;
        }
        forget(resource);
        long now = System.nanoTime();
        var before = asked.get(resource);
        if (before != null && before - now > 0) {
            return;
        }
        // An end soon after the last one is looked at late, because it may be that of a restart by hand.
        long due = before == null || now - before >= PAUSE.toNanos() ? now : before + PAUSE.toNanos();
        asked.put(resource, due);
        Thread.ofVirtual().name("exit-" + resource).start(() -> {
            awaitReaped(pid, due);
            ended.accept(resource);
        });
    }

    private static void awaitReaped(long pid, long due) {
        long until = System.nanoTime() + REAP_LIMIT.toNanos();
        try {
            Thread.sleep(Duration.ofNanos(due - System.nanoTime()));
            while (ProcessTable.stat(pid).isPresent() && System.nanoTime() - until < 0) {
                Thread.sleep(Duration.ofMillis(1));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        exits.ifPresent(ProcessExits::close);
    }
}
