package org.quorate.executor.operations;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.launch.AgentLauncher;
import org.quorate.executor.launch.AgentProcess;
import org.quorate.executor.launch.AgentRun;
import org.quorate.executor.linux.MountTable;
import org.quorate.executor.linux.MountTable.Mount;
import org.quorate.executor.linux.ProcessTable;

/**
 * Lets the stop of a device's last mount succeed only when the kernel has let go of the device. An unmount
 * succeeds although a container, or a lazy unmount, keeps the file system alive and writing. Thread-safe.
 */
public final class MountedDevices {

    /** Exits with errno. It opens read-only, because DRBD 9 promotes a device that is opened for writing. */
    private static final String OPEN = "use Fcntl; "
            + "exit(sysopen(my $device, $ARGV[0], O_RDONLY | O_EXCL) ? 0 : $!)";
    private static final int EBUSY = 16;
    /** A child opens the device, because that can hang on a disk that is gone. */
    private static final Duration OPEN_LIMIT = Duration.ofSeconds(2);
    private static final Duration PAUSE = Duration.ofMillis(200);
    /** Several nodes may have these mounted. */
    private static final Set<String> SHARED = Set.of("gfs2", "ocfs2");
    private static final String UNIT = ".mount";

    private final AgentLauncher launcher;
    /** The mount point of each resource that was started here, or found running. */
    private final Map<String, String> points = new ConcurrentHashMap<>();
    /** The mount of each running resource whose device only the cluster has mounted. */
    private final Map<String, Mount> mounts = new ConcurrentHashMap<>();
    /** The mount of each resource whose stop has left its device busy. */
    private final Map<String, Mount> busy = new ConcurrentHashMap<>();

    public MountedDevices(AgentLauncher launcher) {
        this.launcher = launcher;
    }

    /** Whether another resource has the job to mount there. */
    public boolean isOfAnother(String resource, String point) {
        return points.containsValue(point) && !point.equals(points.get(resource));
    }

    public AgentOutcome run(AgentCall call, AgentRun run, Operations agents) {
        var directory = directory(call);
        if (directory.isEmpty()) {
            return agents.run(call, run);
        }
        var resource = call.resource();
        long end = System.nanoTime() + call.timeout().toNanos();
        if (call.action() == AgentAction.START) {
            points.put(resource, resolved(directory.get()));
        } else if (call.action() == AgentAction.STOP) {
            note(call);
        }
        var outcome = agents.run(call, run);
        if (call.action() == AgentAction.STOP) {
            return outcome.code() == ExitCode.OK ? released(resource, outcome, run, end) : outcome;
        }
        if (outcome.code().isHealthy() && !mounts.containsKey(resource)) {
            points.computeIfAbsent(resource, _ -> resolved(directory.get()));
            note(call);
        }
        // A cleanup probes, and "not running" would let another node mount the device.
        return outcome.code() == ExitCode.NOT_RUNNING && !call.isRecurring()
                ? released(resource, outcome, run, System.nanoTime())
                : outcome;
    }

    private static Optional<String> directory(AgentCall call) {
        var type = call.agent().type();
        if (type.endsWith(UNIT) && !call.agent().isOcf()) {
            var name = type.substring(0, type.length() - UNIT.length());
            return Optional.of("/" + URLDecoder.decode(name.replace('-', '/').replace("\\x", "%"),
                    StandardCharsets.UTF_8));
        }
        return Optional.ofNullable(call.parameters().get("directory")).filter(_ -> type.equals("Filesystem"));
    }

    /** A mount point is not touched, because its server may be gone. */
    private static String resolved(String directory) {
        var path = Path.of(directory).normalize();
        try {
            return MountTable.own().stream().anyMatch(mount -> mount.point().equals(path.toString()))
                    ? path.toString()
                    : path.toRealPath().toString();
        } catch (IOException e) {
            return path.toString();
        }
    }

    /**
     * A device stays busy by right if the machine had it mounted before, as for a bind mount of a folder.
     * The loop device of an image goes to the next user at once.
     */
    private void note(AgentCall call) {
        var table = MountTable.own();
        var point = points.get(call.resource());
        table.reversed().stream().filter(mount -> mount.point().equals(point)).findFirst()
                .filter(mount -> mount.isOfABlockDevice() && !SHARED.contains(mount.type()))
                .filter(mount -> !Files.isRegularFile(Path.of(call.parameters().getOrDefault("device", ""))))
                .filter(mount -> isTheClusters(mount, table))
                .ifPresent(mount -> mounts.put(call.resource(), mount));
    }

    private boolean isTheClusters(Mount mount, List<Mount> table) {
        var first = table.stream().filter(other -> other.device().equals(mount.device())).findFirst();
        return first.filter(oldest -> points.containsValue(oldest.point())).isPresent();
    }

    private AgentOutcome released(String resource, AgentOutcome outcome, AgentRun run, long end) {
        Optional.ofNullable(mounts.remove(resource)).filter(this::isTheLast)
                .ifPresent(mount -> busy.put(resource, mount));
        var mount = busy.get(resource);
        while (mount != null && isTheLast(mount) && isBusy(mount, run)) {
            if (end - System.nanoTime() < PAUSE.toNanos() || !run.pause(PAUSE)) {
                return new AgentOutcome.Exited(ExitCode.ERROR, why(mount), "");
            }
        }
        if (run.isCancelled()) {
            return new AgentOutcome.CouldNotRun("cancelled");
        }
        busy.remove(resource);
        return outcome;
    }

    private boolean isTheLast(Mount mount) {
        return mounts.values().stream().noneMatch(other -> other.device().equals(mount.device()));
    }

    private boolean isBusy(Mount mount, AgentRun run) {
        return launcher.command(List.of("perl", "-e", OPEN, mount.source()), OPEN_LIMIT,
                run) instanceof AgentLauncher.Ended.Ran(AgentProcess.End.Exited(int status), _, _)
                && status == EBUSY;
    }

    private static String why(Mount mount) {
        var holder = ProcessTable.among(_ -> true).stream()
                .flatMap(process -> MountTable.of(process.pid()).stream()
                        .filter(other -> other.device().equals(mount.device()))
                        .map(other -> ProcessTable.describe(process.pid()) + " has it mounted on "
                                + other.point()))
                .findFirst().orElse("a lazy unmount may have left files open");
        return mount.source() + " is still in use after the unmount of " + mount.point() + ": " + holder;
    }
}
