package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.folders.Closings;
import org.quorate.executor.folders.GuardianNotes;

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
        return new UnitNotes(run, Files.isDirectory(own) ? own : Path.of("/sys/fs/cgroup"));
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
    void noteGroup(String resource, String group) throws IOException {
        var note = Files.createDirectories(run.resolve("units")).resolve(resource);
        var lines = List.of(hierarchy + group);
        if (!Files.exists(note) || !Files.readAllLines(note).equals(lines)) {
            GuardianNotes.write(note, lines);
        }
    }

    /** The file without which systemd starts no process of the unit. */
    Path permit(String resource) {
        return run.resolve("permits").resolve(resource).toAbsolutePath();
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

    /** The permit stays, because systemd may not have read the unit's files again yet. */
    void forgetIfStopped(AgentCall call, AgentOutcome outcome) throws IOException {
        if (outcome.code() == (call.action() == AgentAction.STOP ? ExitCode.OK : ExitCode.NOT_RUNNING)) {
            Files.deleteIfExists(run.resolve("units").resolve(call.resource()));
        }
    }

    /** Runs an agent whose service, if it runs, is in that group. A start needs its note first. */
    AgentOutcome watch(AgentCall call, String group, Supplier<AgentOutcome> agent) {
        try {
            if (call.action() != AgentAction.STOP && call.action() != AgentAction.MONITOR) {
                noteGroup(call.resource(), group);
            }
            var outcome = agent.get();
            if (call.action() == AgentAction.MONITOR && outcome.code() != ExitCode.NOT_RUNNING) {
                noteGroup(call.resource(), group);
            }
            forgetIfStopped(call, outcome);
            return outcome;
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun(
                    "the cluster would be unable to isolate it: " + e.getMessage());
        }
    }
}
