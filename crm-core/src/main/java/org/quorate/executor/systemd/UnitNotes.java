package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.AgentOutput;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.GuardianNotes;
import org.quorate.executor.tracking.ResourceCgroups;

/**
 * Tells the guardian how to end a service that systemd runs (docs/design/executor.md). Thread-safe, if each
 * resource runs one operation at a time.
 *
 * @param run the run folder
 * @param hierarchy where systemd has its control groups
 */
record UnitNotes(Path run, Path hierarchy) {

    /** Beside cgroup v1, systemd has a hierarchy of its own. */
    static UnitNotes in(Path run) {
        var own = Path.of("/sys/fs/cgroup/systemd");
        boolean isUnified = Files.exists(own.resolveSibling("cgroup.controllers"));
        return new UnitNotes(run, !isUnified && Files.isDirectory(own) ? own : Path.of("/sys/fs/cgroup"));
    }

    /** The group that a unit will get. The dashes in a slice's name say which slices it is in. */
    static String groupIn(String slice, String unit) {
        var group = new StringBuilder();
        for (int dash = slice.indexOf('-'); dash > 0; dash = slice.indexOf('-', dash + 1)) {
            group.append('/').append(slice, 0, dash).append(".slice");
        }
        return (slice.equals("-.slice") ? "" : group + "/" + slice) + "/" + unit;
    }

    /** A note that is there already needs no room, so a full run folder fails no healthy service. */
    void noteGroups(String resource, List<String> groups) throws IOException {
        write(resource, groups.stream().map(group -> hierarchy + group).toList());
    }

    /** What {@link HeldUnits} has added stays. */
    private void addGroup(String resource, String group) throws IOException {
        write(resource,
                Stream.concat(groups(resource).stream(), Stream.of(hierarchy + group)).distinct().toList());
    }

    private void write(String resource, List<String> lines) throws IOException {
        if (!groups(resource).equals(lines)) {
            GuardianNotes.write(Files.createDirectories(run.resolve("units")).resolve(resource), lines);
        }
    }

    private List<String> groups(String resource) {
        var note = run.resolve("units").resolve(resource);
        try {
            return note.toFile().exists() ? Files.readAllLines(note) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }

    /** The processes in the noted groups. */
    Set<Long> members(String resource) {
        return groups(resource).stream().flatMap(group -> ResourceCgroups.members(Path.of(group)).stream())
                .filter(pid -> pid > 1).collect(Collectors.toSet());
    }

    /** The file without which systemd starts no process of the unit. */
    Path permit(String resource) {
        return run.resolve("permits").resolve(resource).toAbsolutePath();
    }

    boolean hasPermit(String resource) {
        return Files.exists(permit(resource));
    }

    void grantPermit(String resource) throws IOException {
        Files.createDirectories(run.resolve("permits"));
        Files.writeString(permit(resource), "");
    }

    /** The guardian closes a resource and then removes its permit, so one of the two sees the other. */
    boolean permitStart(String resource) throws IOException {
        grantPermit(resource);
        if (new Closings(run).has(resource)) {
            Files.deleteIfExists(permit(resource));
            return false;
        }
        return true;
    }

    /**
     * Call after a stop. What is left, as under KillMode=process, stays known to the guardian. The permit
     * stays, because systemd may not have read the unit's files again yet.
     */
    void forgetIfEmpty(String resource) {
        if (members(resource).isEmpty()) {
            AgentOutput.delete(run.resolve("units").resolve(resource));
        }
    }

    /** Runs an agent whose service, if it runs, is in that group. A start needs its note first. */
    AgentOutcome watch(AgentCall call, String group, Supplier<AgentOutcome> agent) {
        try {
            if (call.action() != AgentAction.STOP && call.action() != AgentAction.MONITOR) {
                addGroup(call.resource(), group);
            }
            var outcome = agent.get();
            if (call.action() == AgentAction.MONITOR && outcome.code() != ExitCode.NOT_RUNNING) {
                addGroup(call.resource(), group);
            }
            if (outcome.code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
                forgetIfEmpty(call.resource());
            }
            return outcome;
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun(
                    "the cluster would be unable to isolate it: " + e.getMessage());
        }
    }
}
