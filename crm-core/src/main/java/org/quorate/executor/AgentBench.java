package org.quorate.executor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentCatalog;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.Vault;
import org.quorate.agent.trial.TriedAgent;
import org.quorate.executor.ExecutorSettings.Folders;
import org.quorate.executor.ExecutorSettings.Tracking;
import org.quorate.executor.systemd.SystemdUnits;
import org.quorate.model.Durations;

/**
 * Runs agents of this machine for a person who waits for them, as a daemon would and without one: in a folder
 * of its own, where they find no cluster to call back. One thread, but for {@link #close}.
 */
public final class AgentBench implements AutoCloseable {

    /** No process ends with it. */
    private static final int NO_STATUS = -1;
    /** How agents log an error (ocf_log of resource-agents). */
    private static final Pattern ERROR = Pattern.compile("(?m)^.*\\bERROR: (.+)$");
    private static final int MOST_ERRORS = 3;
    private static final Duration COLLECTION = Duration.ofSeconds(10);
    private static final Duration LOOK = Duration.ofMillis(10);
    /** Helpers of a service may end a moment after it. */
    private static final Duration LAST_STEPS = Duration.ofSeconds(2);

    private final Path folder;
    private final ResourceCgroups cgroups;
    private final AgentLauncher launcher;
    private final AgentCatalog catalog;
    private final ResourceTraces traces;
    private final ResourceProcesses processes;
    private final SystemdUnits units = SystemdUnits.ofThisMachine();
    private final AgentRun run = new AgentRun();

    /** @param described as agents are to describe themselves: their defaults may lie in its folders */
    private AgentBench(Path folder, ExecutorSettings settings, ExecutorSettings described)
            throws IOException {
        this.folder = folder;
        Files.createDirectories(settings.operations());
        Files.createDirectories(settings.output());
        Files.createDirectories(settings.work());
        Files.createDirectories(settings.folders().agentState());
        cgroups = ResourceCgroups.open(settings.nodeToken());
        var output = new LeftOutput(settings.output());
        launcher = new AgentLauncher(settings, cgroups, output, Vault.NONE);
        catalog = new InstalledAgents(new AgentLauncher(described, cgroups, output, Vault.NONE));
        traces = ResourceTraces.open(settings);
        processes = new ResourceProcesses(settings.nodeToken(), cgroups, traces);
    }

    /**
     * Makes the folder, which {@link #close} removes.
     *
     * @param usual where the agents are; the folders that agents write to are replaced
     */
    public static AgentBench open(Folders usual) throws IOException {
        var folder = Files.createTempDirectory("quorate-agents-");
        return new AgentBench(folder, settings(folder, usual, folder.resolve("state")),
                settings(folder, usual, usual.agentState()));
    }

    private static ExecutorSettings settings(Path folder, Folders usual, Path agentState) {
        var folders = new Folders(usual.ocfRoot(), usual.ourAgents(), usual.helpers(), usual.fenceAgents(),
                agentState, folder.resolve("run"), usual.etc());
        return new ExecutorSettings(folders, folder.getFileName().toString(), 1, Tracking.CGROUPS);
    }

    /** From now on agents find the daemon that listens there, and what they tell it counts. */
    public void reach(Path socket) throws IOException {
        var link = folder.resolve("run/quorate.sock");
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, socket.toAbsolutePath());
    }

    public AgentCatalog catalog() {
        return catalog;
    }

    /** Runs it; an init script's answer is the very number that it ends with. */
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

    /** Its reason, and the errors that it logged before, which often tell more. */
    private static String said(String reason, String output) {
        var said = new ArrayList<String>();
        ERROR.matcher(output).results().map(line -> line.group(1).strip()).distinct()
                .filter(error -> !reason.contains(error)).limit(MOST_ERRORS).forEach(said::add);
        said.add(reason.isEmpty() && said.isEmpty() ? AgentOutput.lastLine(output) : reason);
        said.removeIf(String::isEmpty);
        return String.join("; ", said);
    }

    /**
     * SIGKILL to the processes of a resource; returns how many there were. Waits until they have been
     * collected, up to 10 s: before, an agent that asks for them with {@code kill -0} finds them.
     */
    public int kill(String resource) {
        var pids = processes.find(resource);
        int killed = processes.kill(resource);
        long deadline = System.nanoTime() + COLLECTION.toNanos();
        while (pids.stream().anyMatch(pid -> ProcessTable.stat(pid).isPresent())
                && System.nanoTime() < deadline && run.pause(LOOK)) {
            // Whoever inherited them takes its time.
        }
        return killed;
    }

    /** The processes of a resource that do not end by themselves at once, each as {@code PID (NAME)}. */
    public List<String> running(String resource) {
        var found = processes.find(resource);
        long deadline = System.nanoTime() + LAST_STEPS.toNanos();
        while (!found.isEmpty() && System.nanoTime() < deadline && run.pause(LOOK)) {
            found = processes.find(resource);
        }
        return found.stream()
                .map(pid -> pid + " (" + ProcessTable.name(pid) + ")").toList();
    }

    /** Kills what still runs, from any thread, and leaves no file. */
    @Override
    public void close() {
        run.cancel();
        processes.killAll();
        units.close();
        cgroups.removeEmpty();
        try (var files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } catch (IOException e) {
            // What the last agent is still writing goes with the next start of the machine.
        }
    }
}
