package org.quorate.executor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One control group per resource ({@code quorate/TOKEN/RESOURCE} in cgroup v2). A process cannot leave it by
 * detaching. Without cgroup v2 or write permission there are no groups, and only environment marks are used.
 */
final class ResourceCgroups {

    private static final Logger LOG = LoggerFactory.getLogger(ResourceCgroups.class);
    private static final Path MOUNTS = Path.of("/proc/self/mounts");

    /** The limit of kill rounds. Several are needed, because a process may fork meanwhile. */
    private static final int ROUNDS = 20;
    private static final String FREEZE = "cgroup.freeze";
    private static final Duration POLL = Duration.ofMillis(1);

    private final @Nullable Path folder;

    /** Why there is no folder. */
    private final String whyNone;

    private ResourceCgroups(@Nullable Path folder, String whyNone) {
        this.folder = folder;
        this.whyNone = whyNone;
    }

    static ResourceCgroups none() {
        return new ResourceCgroups(null, "its settings say tracking = marks");
    }

    /** Uses an existing cgroup v2 folder. */
    static ResourceCgroups in(Path folder) {
        return new ResourceCgroups(folder, "");
    }

    /** Creates this node's cgroup folder if the kernel allows it. */
    static ResourceCgroups open(String nodeToken) {
        var root = mount();
        if (root.isEmpty()) {
            return new ResourceCgroups(null, "cgroup v2 is not mounted");
        }
        var folder = root.get().resolve("quorate").resolve(nodeToken.replace('/', '_'));
        try {
            Files.createDirectories(folder);
            if (Files.isWritable(folder.resolve("cgroup.procs"))) {
                return in(folder);
            }
        } catch (IOException e) {
            LOG.info("no control groups for resources: {}", e.getMessage());
        }
        return new ResourceCgroups(null, "the daemon may not write to " + folder);
    }

    /** The resource's control group, created on demand. */
    Optional<Path> of(String resource) {
        if (folder == null) {
            return Optional.empty();
        }
        try {
            // The last way is the slowest, but says what is wrong.
            var group = folder.resolve(resource);
            return Optional.of(group.toFile().isDirectory() || group.toFile().mkdir()
                    ? group
                    : Files.createDirectories(group));
        } catch (IOException e) {
            LOG.warn("no control group resource={}: {}", resource, e.getMessage());
            return Optional.empty();
        }
    }

    /** The parent folder of the groups, for the guardian. */
    Optional<Path> folder() {
        return Optional.ofNullable(folder);
    }

    Set<Long> processes(String resource) {
        return folder == null ? Set.of() : members(folder.resolve(resource));
    }

    /** Why resources cannot be frozen; empty if they can. */
    Optional<String> obstacleToFreezing() {
        if (folder == null) {
            return Optional.of(whyNone);
        }
        return Files.exists(folder.resolve(FREEZE))
                ? Optional.empty()
                : Optional.of("the cgroup freezer needs Linux 5.2");
    }

    /** Freezes the resource's processes. Returns whether the kernel confirmed that within the limit. */
    boolean freeze(String resource, Duration limit) throws IOException {
        var group = of(resource).orElseThrow(() -> new IOException("it has no control group"));
        Files.writeString(group.resolve(FREEZE), "1", StandardOpenOption.WRITE);
        long end = System.nanoTime() + limit.toNanos();
        boolean isOver = false;
        while (!Files.readAllLines(group.resolve("cgroup.events")).contains("frozen 1")) {
            if (isOver) {
                return false;
            }
            LockSupport.parkNanos(POLL.toNanos());
            isOver = System.nanoTime() - end >= 0;
        }
        return true;
    }

    /** Whether a process that entered the resource's group would freeze. */
    boolean isFreezing(String resource) {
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

    /** Returns false if the processes stay frozen. */
    boolean thaw(String resource) {
        try {
            if (folder != null && isFreezing(resource)) {
                Files.writeString(folder.resolve(resource).resolve(FREEZE), "0");
            }
            return true;
        } catch (IOException e) {
            LOG.error("cannot thaw resource={}: {}", resource, e.getMessage());
            return false;
        }
    }

    int kill(String resource) {
        return folder == null ? 0 : killGroup(folder.resolve(resource));
    }

    int killAll() {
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
    void removeIfEmpty(String resource) {
        if (folder != null) {
            remove(folder.resolve(resource));
        }
    }

    /** Removes this node's groups that are empty. */
    void removeEmpty() {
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
    private static Set<Long> members(Path group) {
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

    private static Optional<Path> mount() {
        List<String> mounts;
        try {
            mounts = Files.readAllLines(MOUNTS, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return Optional.empty();
        }
        return mounts.stream().map(line -> line.split(" ", -1))
                .filter(fields -> fields.length > 2 && fields[2].equals("cgroup2"))
                .map(fields -> Path.of(fields[1]))
                .findFirst();
    }
}
