package org.quorate.executor.tracking;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.executor.linux.CgroupMount;
import org.quorate.executor.linux.Posix;
import org.quorate.executor.linux.ProcessTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One control group per resource ({@code quorate/TOKEN/RESOURCE} in cgroup v2). A process cannot leave it by
 * detaching. Without cgroup v2 or write permission there are no groups, and only environment marks are used.
 */
public final class ResourceCgroups {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceCgroups.class);

    /** The limit of kill rounds. Several are needed, because a process may fork meanwhile. */
    private static final int ROUNDS = 20;
    private static final String FREEZE = "cgroup.freeze";

    private final @Nullable Path folder;

    /** Why there is no folder. */
    private final String whyNone;

    private ResourceCgroups(@Nullable Path folder, String whyNone) {
        this.folder = folder;
        this.whyNone = whyNone;
    }

    public static ResourceCgroups none() {
        return new ResourceCgroups(null, "its settings say tracking = marks");
    }

    /** Uses an existing cgroup v2 folder. */
    static ResourceCgroups in(Path folder) {
        return new ResourceCgroups(folder, "");
    }

    /** Creates this node's cgroup folder if the kernel allows it. */
    public static ResourceCgroups open(String nodeToken) {
        var root = CgroupMount.find();
        if (root.isEmpty()) {
            return new ResourceCgroups(null, "cgroup v2 is not mounted");
        }
        var folder = root.get().resolve("quorate").resolve(nodeToken.replace('/', '_'));
        try {
            Files.createDirectories(folder);
            if (Files.isWritable(folder.resolve("cgroup.procs")) && mayLeaveOwnGroup(root.get())) {
                return in(folder);
            }
        } catch (IOException e) {
            LOG.info("no control groups for resources: {}", e.getMessage());
        }
        return new ResourceCgroups(null, "the daemon may not write to " + folder);
    }

    /** A move needs the right to write to the nearest group above both its ends. */
    private static boolean mayLeaveOwnGroup(Path root) throws IOException {
        return Files.isWritable(root.resolve("cgroup.procs"))
                || Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
                        .anyMatch(line -> (line + "/").startsWith("0::/quorate/"));
    }

    /** The resource's control group, created on demand. If that fails, so does entering it. */
    public Optional<Path> of(String resource) {
        if (folder == null) {
            return Optional.empty();
        }
        var group = folder.resolve(resource);
        try {
            // The last way is the slowest, but says what is wrong.
            if (!group.toFile().isDirectory() && !group.toFile().mkdir()) {
                Files.createDirectories(group);
            }
        } catch (IOException e) {
            LOG.warn("no control group resource={}: {}", resource, e.getMessage());
        }
        return Optional.of(group);
    }

    /** The parent folder of the groups, for the guardian. */
    public Optional<Path> folder() {
        return Optional.ofNullable(folder);
    }

    public Set<Long> processes(String resource) {
        return folder == null ? Set.of() : members(folder.resolve(resource));
    }

    /** Why resources cannot be frozen; empty if they can. */
    public Optional<String> obstacleToFreezing() {
        if (folder == null) {
            return Optional.of(whyNone);
        }
        return Files.exists(folder.resolve(FREEZE))
                ? Optional.empty()
                : Optional.of("the cgroup freezer needs Linux 5.2");
    }

    /** Moves a process into the resource's group. Returns false if the kernel refuses. */
    public boolean takeIn(String resource, long pid) {
        try {
            var group = of(resource).orElseThrow(() -> new IOException("there is none"));
            Files.writeString(group.resolve("cgroup.procs"), Long.toString(pid), StandardOpenOption.WRITE);
            return true;
        } catch (IOException e) {
            LOG.debug("not moved into its control group resource={} pid={}: {}", resource, pid,
                    e.getMessage());
            return false;
        }
    }

    /** Whether a process that entered the resource's group would freeze. */
    public boolean isFreezing(String resource) {
        if (folder == null) {
            return false;
        }
        var file = folder.resolve(resource + "/" + FREEZE);
        try {
            return file.toFile().exists() && Posix.read(file).startsWith("1");
        } catch (IOException e) {
            return false;
        }
    }

    public int kill(String resource) {
        return folder == null ? 0 : killGroup(folder.resolve(resource));
    }

    public int killAll() {
        if (folder == null) {
            return 0;
        }
        int killed = 0;
        try (var groups = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (var group : groups) {
                killed += killGroup(group);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return killed;
    }

    /** Removes the resource's group if it is empty. No agent of the resource may be about to enter it. */
    public void removeIfEmpty(String resource) {
        if (folder != null) {
            remove(folder.resolve(resource));
        }
    }

    /** Removes this node's groups that are empty. */
    public void removeEmpty() {
        if (folder == null) {
            return;
        }
        try (var groups = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (var group : groups) {
                remove(group);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        remove(folder);
    }

    /** Removes a group unless it still has processes. */
    private static void remove(Path group) {
        var _ = group.toFile().delete();
    }

    private static int killGroup(Path group) {
        var killed = new HashSet<Long>();
        for (int round = 0; round < ROUNDS; round++) {
            var members = members(group);
            if (killed.containsAll(members)) {
                break;
            }
            killAtOnce(group);
            members.forEach(Posix::kill);
            killed.addAll(members);
            OrphanAgents.awaitEnd(members.stream().flatMap(pid -> ProcessTable.stat(pid).stream()).toList());
        }
        return killed.size();
    }

    /** Kills the whole group, including processes being forked. Needs Linux 5.14 or later. */
    private static void killAtOnce(Path group) {
        var kill = group.resolve("cgroup.kill");
        if (Files.exists(kill)) {
            try {
                Files.writeString(kill, "1");
            } catch (IOException e) {
                LOG.warn("cannot kill control group={}: {}", group, e.getMessage());
            }
        }
    }

    /** The pids in the group and in any subgroups that services created. */
    public static Set<Long> members(Path group) {
        var pids = new HashSet<Long>();
        // A folder has two links, and one more for each folder in it.
        try (var within = Files.getAttribute(group, "unix:nlink").equals(2)
                ? Stream.of(group)
                : Files.walk(group).filter(Files::isDirectory)) {
            for (var folder : within.toList()) {
                Posix.read(folder.resolve("cgroup.procs")).lines().map(Long::valueOf).forEach(pids::add);
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("control group={} goes away: {}", group, e.getMessage());
        }
        return pids;
    }
}
