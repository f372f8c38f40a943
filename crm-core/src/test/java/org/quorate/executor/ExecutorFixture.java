package org.quorate.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.FenceOutcome;
import org.quorate.codec.EnvironmentFile;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.isolation.Guardian;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.model.AgentName;

/** An executor in its own folder, with agents written by tests. Closing it kills all that it started. */
public final class ExecutorFixture implements AutoCloseable {

    public static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

    public ExecutorSettings settings;
    public final List<AgentResult> results = new CopyOnWriteArrayList<>();
    public final List<AgentResult> monitored = new CopyOnWriteArrayList<>();
    public final Map<Long, FenceOutcome> fenced = new ConcurrentHashMap<>();
    public LocalExecutor executor;
    private long ticket;

    private ExecutorFixture(ExecutorSettings settings) throws IOException {
        this.settings = settings;
        this.executor = open();
    }

    public static ExecutorFixture in(Path folder) throws IOException {
        return in(folder, Tracking.MARKS);
    }

    public static ExecutorFixture in(Path folder, Tracking tracking) throws IOException {
        return in(folder, Folders.DEFAULT_FENCE_AGENTS, tracking);
    }

    public static ExecutorFixture withFenceAgents(Path folder, Path fenceAgents) throws IOException {
        return in(folder, fenceAgents, Tracking.MARKS);
    }

    static ExecutorFixture withOpenFiles(Path folder, String limit) throws IOException {
        return in(folder, Folders.DEFAULT_FENCE_AGENTS, Tracking.MARKS, limit);
    }

    private static ExecutorFixture in(Path folder, Path fenceAgents, Tracking tracking) throws IOException {
        return in(folder, fenceAgents, tracking, "");
    }

    private static ExecutorFixture in(Path folder, Path fenceAgents, Tracking tracking, String openFiles)
            throws IOException {
        var folders = new Folders(Folders.DEFAULT_OCF_ROOT, folder.resolve("ocf"),
                REPOSITORY.resolve("resource-agents/helpers"), fenceAgents, folder.resolve("state"),
                folder.resolve("run"), folder.resolve("etc"),
                REPOSITORY.resolve("crm-core/src/main/guardian/quorate-guardian"));
        var settings = new ExecutorSettings(folders, "test-" + UUID.randomUUID(), 4, tracking, openFiles,
                EnvironmentFile.forAgents(folders.etc()));
        Files.createDirectories(folder.resolve("ocf/quorate"));
        return new ExecutorFixture(settings);
    }

    private LocalExecutor open() throws IOException {
        return LocalExecutor.open(settings, new PlainVault(),
                new LocalExecutor.Reports(results::add, monitored::add, fenced::put));
    }

    /**
     * Simulates a daemon restart after a kill. Running processes are not notified. The new life uses a copy
     * of the run folder, so later writes of the old one have no effect.
     */
    public void startNextLife() throws IOException {
        var folders = settings.folders();
        var run = folders.run().resolveSibling(folders.run().getFileName() + "-next");
        // The old life deletes an ended agent's output in the background, and cp fails if it meets that.
        var copying = new ProcessBuilder("cp", "-aT", folders.run().toString(), run.toString()).inheritIO();
        await().atMost(Duration.ofSeconds(10)).pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(copying.start().onExit().join().exitValue()).isZero());
        settings = new ExecutorSettings(
                new Folders(folders.ocfRoot(), folders.ourAgents(), folders.helpers(), folders.fenceAgents(),
                        folders.agentState(), run, folders.etc(), folders.guardian()),
                settings.nodeToken(), settings.parallel(), settings.tracking(), settings.openFiles(),
                settings.site());
        executor = open();
    }

    /**
     * Writes an agent {@code ocf:quorate:NAME} that runs this script for every action and has no metadata.
     */
    public AgentName agent(String name, String script) throws IOException {
        return describedAgent(name, "[ \"$1\" = meta-data ] && exit 3\n" + script);
    }

    /** Writes an agent that also answers {@code meta-data}. */
    public AgentName describedAgent(String name, String script) throws IOException {
        var file = settings.folders().ourAgents().resolve("quorate").resolve(name);
        Files.writeString(file, "#!/bin/sh\n" + script + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return AgentName.ocf("quorate", name);
    }

    public static AgentCall call(AgentName agent, AgentAction action, Map<String, String> parameters) {
        return new AgentCall("web", agent, action, new TreeMap<>(parameters), new TreeMap<>(),
                Duration.ofSeconds(20));
    }

    /**
     * Starts a service as su does through PAM: orphaned, in its own environment and session. Its pid file is
     * {@code service.pid}. The agent then runs {@code then}.
     */
    public AgentCall detached(String resource, String then) throws IOException {
        var agent = agent("detached", """
                env -i setsid sh -c 'sleep 1000 >/dev/null 2>&1 & echo $!' >"$OCF_RESKEY_pidfile"
                """ + then);
        return new AgentCall(resource, agent, AgentAction.START,
                new TreeMap<>(Map.of("pidfile", file("service.pid").toString())), new TreeMap<>(),
                Duration.ofSeconds(20));
    }

    /** Starts a resource whose service is one process, and returns its pid. */
    public long service(String resource) throws IOException {
        var agent = agent("process",
                "setsid sleep 1000 & echo $! >\"$HA_RSCTMP/$OCF_RESOURCE_INSTANCE.pid\"");
        run(new AgentCall(resource, agent, AgentAction.START, new TreeMap<>(), new TreeMap<>(),
                Duration.ofSeconds(20)));
        return pidIn(resource + ".pid");
    }

    public Path groups() {
        return ResourceCgroups.open(settings.nodeToken()).folder().orElseThrow();
    }

    public boolean isFrozen(String resource) throws IOException {
        return Files.readString(groups().resolve(resource).resolve("cgroup.events")).contains("frozen 1");
    }

    /** Moves a process out of its resource's control group, as PAM does. */
    public void leaveGroup(long pid) throws IOException {
        Files.writeString(Files.createDirectories(groups().resolve("elsewhere")).resolve("cgroup.procs"),
                Long.toString(pid));
    }

    public long submit(AgentCall call) {
        executor.runner().run(++ticket, call);
        return ticket;
    }

    public AgentOutcome run(AgentCall call) {
        return outcome(submit(call));
    }

    public AgentOutcome run(AgentName agent, AgentAction action) {
        return run(call(agent, action, Map.of()));
    }

    public AgentOutcome outcome(long of) {
        return result(of).outcome();
    }

    AgentResult result(long of) {
        await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(1)).pollDelay(Duration.ZERO)
                .until(() -> results.stream().anyMatch(result -> result.ticket() == of));
        return results.stream().filter(result -> result.ticket() == of).findFirst().orElseThrow();
    }

    public Path file(String name) {
        return settings.folders().agentState().resolve(name);
    }

    public void awaitFile(String name) {
        await().atMost(Duration.ofSeconds(10)).pollInterval(Duration.ofMillis(2))
                .until(() -> Files.exists(file(name)) && Files.size(file(name)) > 0);
    }

    public long pidIn(String name) throws IOException {
        awaitFile(name);
        return Long.parseLong(Files.readString(file(name)).strip());
    }

    /** Starts the repository's guardian on this executor's folders. The caller closes it. */
    public Guardian startGuardian() throws IOException {
        return Guardian.startForTraining(settings,
                settings.folders().guardian());
    }

    public static boolean isAlive(long pid) {
        return ProcessTable.stat(pid).filter(stat -> !stat.isZombie()).isPresent();
    }

    public static void awaitDeath(long pid) {
        await().atMost(Duration.ofSeconds(10)).pollInterval(Duration.ofMillis(2)).until(() -> !isAlive(pid));
    }

    @Override
    public void close() {
        executor.processes().killAll();
        executor.close();
    }
}
