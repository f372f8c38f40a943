package org.quorate.crmsh.agents;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.SortedSet;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.agent.trial.TriedAgent;
import org.quorate.crmsh.language.AgentKnowledge;
import org.quorate.executor.AgentBench;
import org.quorate.executor.ExecutorSettings.Folders;
import org.quorate.model.AgentName;

/**
 * The agents that this machine has, asked directly. What was started for a trial does not outlive this
 * process, however it ends.
 */
public final class LocalAgents implements AgentKnowledge, AutoCloseable {

    private final AgentBench bench;
    private final Thread atExit;

    private LocalAgents(AgentBench bench) {
        this.bench = bench;
        this.atExit = Thread.ofPlatform().name("end-agents").unstarted(bench::close);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Those in the folders where this distribution's daemon looks for them.
     *
     * @param run that daemon's run folder, whether or not it is there
     */
    public static LocalAgents ofThisMachine(Path run) {
        var home = System.getProperty("quorate.home", "");
        var usual = Folders.usual(Path.of(home.isEmpty() ? "/usr/lib/quorate" : home, "lib"), run);
        var root = System.getenv("OCF_ROOT");
        return in(new Folders(root == null || root.isEmpty() ? usual.ocfRoot() : Path.of(root),
                usual.ourAgents(), usual.helpers(), usual.fenceAgents(), run.resolve("agents"), run));
    }

    /** Those of other folders; nothing is written to these. */
    public static LocalAgents in(Folders folders) {
        try {
            return new LocalAgents(AgentBench.open(folders));
        } catch (IOException e) {
            throw new UncheckedIOException("there is no room for files of agents: " + e.getMessage(), e);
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

    /** The same, or why there is nothing to tell. */
    public Lookup lookup(AgentName agent) {
        return bench.catalog().metadata(agent);
    }

    /** Lets agents call back the daemon that listens there. */
    public void reach(Path socket) {
        try {
            bench.reach(socket);
        } catch (IOException e) {
            throw new UncheckedIOException("agents cannot be led to " + socket + ": " + e.getMessage(), e);
        }
    }

    /** An agent to run. */
    public TriedAgent subject(ConfiguredAgent candidate) {
        return new LocalSubject(bench, candidate);
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // The program is being ended, and the hook runs.
            return;
        }
        bench.close();
    }
}
