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

/**
 * Notices that the processes of a resource end, so that its agent is asked at once and not when its monitor
 * is due. Of a service with many processes those count that none of the others has started. Safe on any
 * thread.
 */
final class ServiceExits implements AutoCloseable {

    /** A service may end and begin processes all the time: no more often than this is its agent asked. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    /** A dead process is there until its parent has taken note; agents may take it for alive. */
    private static final Duration BURIAL = Duration.ofMillis(100);
    private static final int MOST_OF_ONE = 8;
    private static final int MOST = 4096;

    private final Function<AgentCall, List<Long>> processes;
    private final Consumer<String> ended;
    private final Optional<ProcessExits> exits = ProcessExits.open(this::processEnded);
    /** What is watched of each; nothing of one that has no processes. */
    private final Map<String, Set<Long>> resources = new ConcurrentHashMap<>();
    private final Map<Long, String> owners = new ConcurrentHashMap<>();
    /** When an agent was asked out of turn, by {@link System#nanoTime}. */
    private final Map<String, Long> asked = new ConcurrentHashMap<>();

    /** @param ended is told the resource; must be brief */
    ServiceExits(Function<AgentCall, List<Long>> processes, Consumer<String> ended) {
        this.processes = processes;
        this.ended = ended;
    }

    /** Its agent says that it runs. Called while no agent of it does. */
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

    /** It is being stopped: that its processes end is no news. */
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
        if (before == null || now - before >= PAUSE.toNanos()) {
            asked.put(resource, now);
            Thread.ofVirtual().name("exit-" + resource).start(() -> {
                awaitBurial(pid);
                ended.accept(resource);
            });
        }
    }

    private static void awaitBurial(long pid) {
        long until = System.nanoTime() + BURIAL.toNanos();
        try {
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
