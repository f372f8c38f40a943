package org.quorate.crmsh.agents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.trial.TriedAgent;
import org.quorate.codec.EnvironmentFile;
import org.quorate.executor.AgentBench;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.language.AgentKnowledge;
import org.quorate.model.AgentName;

/** Runs this machine's agents directly. Anything a test starts ends with this process, even on a kill. */
public final class LocalAgents implements AgentKnowledge, AutoCloseable {

    private final AgentBench bench;
    private final Thread atExit;

    private LocalAgents(AgentBench bench) {
        this.bench = bench;
        this.atExit = Thread.ofPlatform().name("end-agents").unstarted(bench::close);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Uses the same agent folders as this distribution's daemon.
     *
     * @param run the daemon's run folder, which need not exist
     */
    public static LocalAgents ofThisMachine(Path run) {
        var home = System.getProperty("quorate.home", "");
        var usual = Folders.usual(Path.of(home.isEmpty() ? "/usr/lib/quorate" : home, "lib"), run);
        var root = System.getenv("OCF_ROOT");
        return in(new Folders(root == null || root.isEmpty() ? usual.ocfRoot() : Path.of(root),
                usual.ourAgents(), usual.helpers(), usual.fenceAgents(), run.resolve("agents"), run));
    }

    /** Uses the agents in the given folders, without writing there. */
    public static LocalAgents in(Folders folders) {
        try {
            return new LocalAgents(AgentBench.open(folders, EnvironmentFile.forAgents(folders.etc())));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the agents' folder: " + e.getMessage(),
                    e);
        }
    }

    @Override
    public SortedSet<AgentName> agents() {
        return bench.catalog().agents();
    }

    @Override
    public Optional<AgentMetadata> metadata(AgentName agent) {
        return lookup(agent) instanceof Lookup.Found(var metadata) ? Optional.of(metadata) : Optional.empty();
    }

    /** The agent's metadata, or the reason why it is unavailable. */
    public Lookup lookup(AgentName agent) {
        return bench.catalog().metadata(agent);
    }

    /** Lets agents call the daemon on that socket. */
    public void reach(Path socket) {
        try {
            bench.reach(socket);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect agents to " + socket + ": " + e.getMessage(), e);
        }
    }

    /** Prepares an agent for a test. */
    public TriedAgent subject(ConfiguredAgent candidate) {
        return new LocalSubject(bench, candidate);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The JVM is shutting down, so the hook is already running.
            return;
        }
        bench.close();
    }
}
