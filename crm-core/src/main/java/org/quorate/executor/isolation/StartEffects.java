package org.quorate.executor.isolation;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.executor.launch.AgentEnvironment;
import org.quorate.executor.linux.MountTable;
import org.quorate.executor.linux.MountTable.Mount;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;

/**
 * Finds what a start has brought up out of the guardian's reach.
 *
 * @param before the mounts when the start began
 * @param beganTicks when it began, like the start time of a process
 */
record StartEffects(List<Mount> before, long beganTicks) {

    /** The limit of ancestors that are followed. */
    private static final int DEEPEST = 32;

    static StartEffects beginning() {
        return new StartEffects(MountTable.own(), ProcessTable.ticksNow());
    }

    /**
     * A new mount of writable storage. A bind mount of an old one is none. Nor is what the automounter
     * provides, which is the machine's as much as a line of fstab.
     */
    Optional<Mount> mountAmong(List<Mount> now, Predicate<String> isOfAnotherResource) {
        var old = before.stream().map(Mount::device).collect(Collectors.toSet());
        var automatic = now.stream().filter(mount -> mount.type().equals("autofs")).map(Mount::point)
                .toList();
        var others = now.stream().filter(mount -> isOfAnotherResource.test(mount.point())).map(Mount::device)
                .collect(Collectors.toSet());
        return now.stream().filter(mount -> mount.isStorage() && mount.isWritable())
                .filter(mount -> !old.contains(mount.device()) && !others.contains(mount.device()))
                .filter(mount -> automatic.stream()
                        .noneMatch(point -> (mount.point() + "/").startsWith(point + "/")))
                .findFirst();
    }

    /**
     * A process that began during the start, still runs, and is no resource's. After {@code docker start}
     * that is the container, and after the start of an NFS server one of its kernel threads.
     */
    Optional<Stat> stranger(long endedTicks, Set<Long> ofResources) {
        return ProcessTable.among(_ -> true).stream()
                .filter(process -> process.startTicks() >= beganTicks && process.startTicks() <= endedTicks)
                .filter(process -> !ofResources.contains(process.pid()) && !isOfTheCluster(process))
                .filter(process -> !ProcessTable.name(process.pid()).startsWith("kworker"))
                .filter(this::hasAnOlderAncestor).findFirst();
    }

    private static boolean isOfTheCluster(Stat process) {
        return process.parent() == ProcessHandle.current().pid() || ProcessTable.environment(process.pid())
                .stream().anyMatch(variable -> variable.startsWith(AgentEnvironment.NODE_MARK + "="));
    }

    /** One that has none was put into this container from outside, as an operator's command is. */
    private boolean hasAnOlderAncestor(Stat process) {
        var ancestor = Optional.of(process);
        for (int depth = 0; depth < DEEPEST && ancestor.isPresent(); depth++) {
            if (ancestor.get().startTicks() < beganTicks) {
                return true;
            }
            ancestor = ProcessTable.stat(ancestor.get().parent());
        }
        return ancestor.isPresent();
    }
}
