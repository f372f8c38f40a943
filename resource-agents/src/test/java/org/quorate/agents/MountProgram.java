package org.quorate.agents;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.AgentResult;
import org.quorate.agent.Vault;
import org.quorate.executor.LocalExecutor;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.model.AgentName;

/** Mounts a device and binds that elsewhere, with Debian's agent. It writes each step's result to a file. */
final class MountProgram {

    private final BlockingQueue<AgentResult> results = new LinkedBlockingQueue<>();
    private final List<String> seen = new ArrayList<>();
    private final Path folder;
    private final LocalExecutor executor;

    private MountProgram(Path folder) throws IOException {
        this.folder = folder;
        executor = LocalExecutor.open(AgentLife.settings(folder, Folders.DEFAULT_OCF_ROOT), Vault.NONE,
                new LocalExecutor.Reports(results::add, results::add, (_, _) -> {}));
    }

    public static void main(String[] arguments) throws Exception {
        var program = new MountProgram(Path.of(arguments[0]));
        try {
            program.play(arguments[1]);
        } finally {
            program.executor.close();
        }
        Files.write(program.folder.resolve("seen"), program.seen);
    }

    private void play(String device) throws IOException, InterruptedException {
        var disk = Map.of("device", device, "fstype", "ext4");
        var bind = Map.of("device", folder.resolve("disk").toString(), "fstype", "none", "options", "bind");
        run("disk", AgentAction.START, disk);
        run("bind", AgentAction.START, bind);
        run("bind", AgentAction.STOP, bind);
        // The container sees the disk elsewhere, or the agent would end it as a user of the mount point.
        var container = new ProcessBuilder("unshare", "--mount", "--propagation", "private", "sh", "-c",
                "mount --bind disk bind && cd / && echo && read -r line").directory(folder.toFile()).start();
        try {
            var _ = container.getInputStream().read();
            run("disk", AgentAction.STOP, disk);
            run("disk", AgentAction.MONITOR, disk);
        } finally {
            container.destroyForcibly().waitFor();
        }
        run("disk", AgentAction.STOP, disk);
    }

    private void run(String resource, AgentAction action, Map<String, String> given)
            throws IOException, InterruptedException {
        var parameters = new TreeMap<>(given);
        parameters.put("directory", Files.createDirectories(folder.resolve(resource)).toString());
        var agent = AgentName.ocf("heartbeat", "Filesystem");
        executor.runner().run(seen.size(), new AgentCall(resource, agent, action,
                parameters, new TreeMap<>(), Duration.ofSeconds(action == AgentAction.STOP ? 10 : 60)));
        var outcome = results.take().outcome();
        boolean isBusy = outcome instanceof AgentOutcome.Exited(_, var why, _)
                && why.contains("is still in use") && why.contains("has it mounted on");
        seen.add(action.word() + " " + resource + ": " + (isBusy ? "busy" : outcome.code().number()));
    }
}
