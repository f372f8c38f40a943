package org.quorate.executor.isolation;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.quorate.executor.folders.ExecutorSettings;
import org.quorate.executor.launch.Keeper;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.linux.ProcessTable.Stat;
import org.quorate.executor.systemd.HeldUnits;
import org.quorate.executor.tracking.OrphanAgents;

/**
 * The processes of a service that the node holds, so that a kill reaches them without a search: those in the
 * resource's control group or its units', those in its pid files, and their descendants.
 */
public record HeldProcesses(ResourceProcesses processes, HeldUnits units, ExecutorSettings settings) {

    /** The top-level ones. A running monitor is a process of the resource too, but proves nothing. */
    public List<Stat> leaders(String resource) {
        return Stream
                .concat(processes.leaders(resource).stream(),
                        ResourceProcesses.topLevel(units.members(resource)).stream())
                .distinct().flatMap(pid -> ProcessTable.stat(pid).stream()).filter(this::isOfAService)
                .toList();
    }

    /** Any process of the service outside its units. It may take a search of all processes to find one. */
    Optional<Stat> search(String resource) {
        return processes.any(resource, this::isOfAService);
    }

    private boolean isOfAService(Stat process) {
        return !Keeper.is(process.pid()) && !OrphanAgents.isOfAnAgent(process, settings.operations());
    }

    /** All of them, and their keeper. */
    List<Stat> all(String resource) {
        Set<Long> pids = new HashSet<>(processes.members(resource));
        pids.addAll(units.members(resource));
        return ProcessTable.families(List.copyOf(pids)).orElse(pids).stream().sorted()
                .flatMap(pid -> ProcessTable.stat(pid).stream()).filter(stat -> !stat.isZombie()).toList();
    }
}
