package org.quorate.agents;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Vault;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.model.AgentName;

/**
 * A program that pauses and resumes an address of Debian's agent: first at the daemon's request, then with
 * the pause at a deadline. It writes what it sees to the file {@code seen} in the folder that is its
 * argument.
 */
final class PauseProgram {

    private static final String ADDRESS = "10.9.0.30";
    private static final AgentCall START = new AgentCall("vip", AgentName.ocf("heartbeat", "IPaddr2"),
            AgentAction.START, new TreeMap<>(Map.of("ip", ADDRESS)), new TreeMap<>(), Duration.ofSeconds(60));

    private final List<String> seen = new ArrayList<>();
    private final LinkedBlockingQueue<Boolean> answers = new LinkedBlockingQueue<>();
    private final ExecutorSettings settings;
    private final LocalExecutor executor;

    private PauseProgram(Path folder) throws IOException {
        var usual = AgentLife.settings(folder, Path.of("/usr/lib/ocf"));
        settings = new ExecutorSettings(usual.folders(), usual.nodeToken(), 1,
                ExecutorSettings.Tracking.CGROUPS);
        executor = LocalExecutor.open(settings, Vault.NONE, new LocalExecutor.Reports(
                result -> answers.add(result.outcome().code().isHealthy()), _ -> {}, (_, _) -> {}));
    }

    public static void main(String[] arguments) throws Exception {
        var program = new PauseProgram(Path.of(arguments[0]));
        if (program.executor.pauses().obstacle().isEmpty()) {
            program.run();
        }
        program.executor.pauses().kill("vip").join();
        program.executor.close();
        Files.write(Path.of(arguments[0], "seen"), program.seen);
    }

    private void run() throws Exception {
        executor.runner().run(1, START);
        look("start");
        executor.pauses().pause("vip", answers::add);
        look("pause");
        // This agent adds nothing, so the address must come from the guardian.
        executor.pauses().resume(new AgentCall("vip", AgentName.ocf("quorate", "Dummy"), AgentAction.START,
                new TreeMap<>(), new TreeMap<>(), START.timeout()), answers::add);
        look("resume");
        answers.add(pauseByGuardian());
        look("guardian");
        // A resume needs a later deadline. This is none.
        Files.writeString(settings.folders().run().resolve("deadline"), "0 0 1\n0 0 1\n");
        executor.pauses().resume(START, answers::add);
        look("resume");
    }

    private boolean pauseByGuardian() throws Exception {
        // The agent's announcements end first. On a busy machine they might not freeze in time.
        Awaitility.await().atMost(Duration.ofSeconds(30))
                .until(() -> executor.processes().find("vip").isEmpty());
        var run = settings.folders().run();
        Files.writeString(run.resolve("deadline"), "1 0 1\n1 0 1\n");
        Files.writeString(run.resolve("holds"), "0 0 0\n1 0 1\nvip pause - 0\n");
        return new ProcessBuilder("sh", "-c",
                "perl \"$0\" \"$1\" \"$2\" \"$(findmnt -fnt cgroup2 -o TARGET)/quorate/$2\" now",
                Namespace.GUARDIAN.toString(), run.toString(),
                settings.nodeToken()).inheritIO().start().waitFor() == 0;
    }

    private void look(String step) throws Exception {
        boolean hasSucceeded = answers.take();
        boolean isThere = NetworkInterface.getByInetAddress(InetAddress.ofLiteral(ADDRESS)) != null;
        seen.add(step + (hasSucceeded ? "" : " failed") + (isThere ? ": there" : ": gone"));
    }
}
