package org.quorate.agents;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentResult;
import org.quorate.agent.Vault;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.executor.folders.ExecutorSettings.Tracking;
import org.quorate.model.AgentName;

/** A program that runs one agent through its life cycle, and writes each action and exit code to a file. */
final class AgentLife {

    private static final List<AgentAction> LIFE = List.of(AgentAction.MONITOR, AgentAction.START,
            AgentAction.START,
            AgentAction.MONITOR, AgentAction.STOP, AgentAction.STOP, AgentAction.MONITOR);

    private AgentLife() {}

    public static void main(String[] arguments) throws Exception {
        var folder = Path.of(arguments[0]);
        var agent = AgentName.parse(arguments[1]).orElseThrow();
        var parameters = new TreeMap<String, String>();
        for (var parameter : List.of(arguments).subList(2, arguments.length)) {
            var sides = parameter.split("=", 2);
            parameters.put(sides[0], sides[1]);
        }
        var results = new LinkedBlockingQueue<AgentResult>();
        var outcomes = new ArrayList<String>();
        try (var executor = LocalExecutor.open(settings(folder, Folders.DEFAULT_OCF_ROOT), Vault.NONE,
                new LocalExecutor.Reports(results::add, results::add, (_, _) -> {}))) {
            for (int i = 0; i < LIFE.size(); i++) {
                executor.runner().run(i, new AgentCall("r1", agent, LIFE.get(i), parameters, new TreeMap<>(),
                        Duration.ofSeconds(30)));
                var result = results.poll(60, TimeUnit.SECONDS);
                outcomes.add(LIFE.get(i).word() + " "
                        + (result == null ? "late" : result.outcome().code().number()));
            }
        }
        Files.write(folder.resolve("outcomes"), outcomes);
    }

    /** The settings of an executor with our agents and those below {@code ocfRoot}. */
    static ExecutorSettings settings(Path folder, Path ocfRoot) {
        var folders = new Folders(ocfRoot, folder.resolve("agents"),
                Namespace.MODULE.resolve("helpers"), Folders.DEFAULT_FENCE_AGENTS, folder.resolve("state"),
                folder.resolve("run")).withGuardian(Namespace.GUARDIAN);
        try {
            Files.createDirectories(folders.ourAgents());
            Files.createSymbolicLink(folders.ourAgents().resolve("quorate"),
                    Namespace.MODULE.resolve("ocf/quorate"));
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return new ExecutorSettings(folders, "test-" + ProcessHandle.current().pid(), 4, Tracking.MARKS);
    }
}
