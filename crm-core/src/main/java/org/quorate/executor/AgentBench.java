package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.Vault;
import org.quorate.agent.trial.TriedAgent;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.executor.folders.OutputFolder;
import org.quorate.executor.isolation.ResourceProcesses;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.launch.InstalledAgents;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.systemd.SystemdUnits;
import org.quorate.executor.tracking.ResourceCgroups;
import org.quorate.executor.tracking.ResourceTraces;
import org.quorate.model.text.Durations;

/**
 * Runs local agents interactively, as the daemon would but without one. They run in a temporary folder, where
 * they find no cluster to call back. Single-threaded, except for {@link #close}.
 */
public final class AgentBench implements AutoCloseable {

    /** Not a valid exit status. */
    private static final int NO_STATUS = -1;
    /** How agents log an error (ocf_log of resource-agents). */
    private static final Pattern ERROR = Pattern.compile("(?m)^.*\\bERROR: (.+)$");
    private static final int MOST_ERRORS = 3;
    private static final Duration REAP_LIMIT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);
    /** Helpers of a service may end a moment after it. */
    private static final Duration EXIT_GRACE = Duration.ofSeconds(2);

    private final Path folder;
    private final ResourceCgroups cgroups;
    private final AgentLauncher launcher;
    private final AgentCatalog catalog;
    private final ResourceTraces traces;
    private final ResourceProcesses processes;
    private final SystemdUnits units;
    private final AgentRun run = new AgentRun();

    /** @param described the settings for meta-data calls, because defaults may refer to the real folders */
    private AgentBench(Path folder, ExecutorSettings settings, ExecutorSettings described)
            throws IOException {
        this.folder = folder;
        units = SystemdUnits.ofThisMachine(settings.folders().run());
        Files.createDirectories(settings.operations());
        Files.createDirectories(settings.output());
        Files.createDirectories(settings.work());
        Files.createDirectories(settings.folders().agentState());
        cgroups = ResourceCgroups.open(settings.nodeToken());
        var output = new OutputFolder(settings.output());
        launcher = new AgentLauncher(settings, cgroups, output, Vault.NONE);
        catalog = new InstalledAgents(new AgentLauncher(described, cgroups, output, Vault.NONE));
        traces = ResourceTraces.open(settings);
        processes = new ResourceProcesses(settings.nodeToken(), cgroups, traces);
    }

    /**
     * Makes the folder, which {@link #close} removes.
     *
     * @param usual where the agents are; the folders that agents write to are replaced
     * @param site the variables that the operator has set for agents
     */
    public static AgentBench open(Folders usual, Map<String, String> site) throws IOException {
        var folder = Files.createTempDirectory("quorate-agents-");
        return new AgentBench(folder, settings(folder, usual, folder.resolve("state"), site),
                settings(folder, usual, usual.agentState(), site));
    }

    private static ExecutorSettings settings(Path folder, Folders usual, Path agentState,
            Map<String, String> site) {
        var folders = new Folders(usual.ocfRoot(), usual.ourAgents(), usual.helpers(), usual.fenceAgents(),
                agentState, folder.resolve("run"), usual.etc());
        return new ExecutorSettings(folders, folder.getFileName().toString(), 1, Tracking.CGROUPS, "", site);
    }

    /** Connects agents to the daemon at this socket. Their calls then affect the cluster. */
    public void reach(Path socket) throws IOException {
        var link = folder.resolve("run/quorate.sock");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, socket.toAbsolutePath());
    }

    public AgentCatalog catalog() {
        return catalog;
    }

    /** Runs the call. For an init script, the answer has the raw exit status. */
    public TriedAgent.Answer ask(AgentCall call) {
        var status = new int[]{NO_STATUS};
        boolean isScript = Set.of("lsb", "service").contains(call.agent().standard());
        var outcome = traces.watch(call, () -> launcher.files().isUnit(call.agent())
                ? units.run(call, run::isCancelled)
                : launcher.run(call, run, ended -> status[0] = isScript ? ended : NO_STATUS));
        return switch (outcome) {
            case AgentOutcome.Exited(var code, var why, var output) -> new TriedAgent.Answer.Ended(
                    status[0] == NO_STATUS ? code.number() : status[0],
                    said(why, output));
            case AgentOutcome.TimedOut(var after, _, _) ->
                new TriedAgent.Answer.None("it did not end within " + Durations.text(after));
            case AgentOutcome.NotInstalled(var why) -> new TriedAgent.Answer.None(why);
            case AgentOutcome.CouldNotRun(var why) -> new TriedAgent.Answer.None(why);
        };
    }

    /** The exit reason, preceded by the logged errors, which often say more. */
    private static String said(String reason, String output) {
        var said = new ArrayList<String>();
        ERROR.matcher(output).results().map(line -> line.group(1).strip()).distinct()
                .filter(error -> !reason.contains(error)).limit(MOST_ERRORS).forEach(said::add);
        said.add(reason.isEmpty() && said.isEmpty() ? AgentOutput.lastLine(output) : reason);
        said.removeIf(String::isEmpty);
        return String.join("; ", said);
    }

    /**
     * Sends SIGKILL to a resource's processes and returns their number. Waits up to 10 s until they are
     * reaped, because an agent's {@code kill -0} still finds zombies.
     */
    public int kill(String resource) {
        var pids = processes.find(resource);
        processes.kill(resource);
        long deadline = System.nanoTime() + REAP_LIMIT.toNanos();
        while (pids.stream().anyMatch(pid -> ProcessTable.stat(pid).isPresent())
                && System.nanoTime() < deadline && run.pause(POLL)) {
            // Wait for their new parent to reap them.
        }
        return pids.size();
    }

    /** The resource's processes that still run after a short wait, each as {@code PID (NAME)}. */
    public List<String> running(String resource) {
        var found = processes.find(resource);
        long deadline = System.nanoTime() + EXIT_GRACE.toNanos();
        while (!found.isEmpty() && System.nanoTime() < deadline && run.pause(POLL)) {
            found = processes.find(resource);
        }
        return found.stream()
                .map(pid -> pid + " (" + ProcessTable.name(pid) + ")").toList();
    }

    /** Kills the remaining processes and deletes the folder. Thread-safe. */
    @Override
    public void close() {
        run.cancel();
        processes.killAll();
        units.close();
        cgroups.removeEmpty();
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            // Files that an agent is still writing disappear at the next boot.
        }
    }
}
