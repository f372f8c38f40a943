package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.systemd.UnitWait.Late;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and monitors systemd units. While the cluster manages a unit, systemd does not restart it,
 * and leaves its stop at shutdown to the cluster. Thread-safe.
 */
public final class SystemdUnits implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SystemdUnits.class);
    private static final List<String> KINDS = List.of(".service", ".socket", ".mount", ".timer", ".path",
            ".target", ".swap", ".automount");
    /** How long a new unit is watched if systemd cannot tell when it is ready. */
    private static final Duration PROBATION = Duration.ofSeconds(1);
    private static final String RUNNING = "active|reloading|refreshing";
    /** Our own unit. */
    private static final String DAEMON = "quorated.service";
    private static final String OURS = "50-quorate.conf";

    private final String address;
    private final Path units;
    private final UnitNotes notes;
    private @Nullable Bus bus;

    /**
     * Connects on first use.
     *
     * @param address the D-Bus address
     * @param units systemd's folder of runtime units, which lasts until the next boot
     */
    SystemdUnits(String address, Path units, UnitNotes notes) {
        this.address = address;
        this.units = units;
        this.notes = notes;
    }

    /** The units of this machine, for the guardian of that run folder. */
    public static SystemdUnits ofThisMachine(Path run) {
        var address = System.getenv("DBUS_SYSTEM_BUS_ADDRESS");
        return new SystemdUnits(address == null ? "unix:path=/run/dbus/system_bus_socket" : address,
                Path.of("/run/systemd/system"), UnitNotes.in(run));
    }

    /** Appends ".service" to a name without a unit type. */
    static String unit(String type) {
        return KINDS.stream().anyMatch(type::endsWith) ? type : type + KINDS.getFirst();
    }

    /**
     * Performs the action like an agent.
     *
     * @param cancelled whether the caller has cancelled
     */
    public AgentOutcome run(AgentCall call, BooleanSupplier cancelled) {
        var unit = unit(call.agent().type());
        var wait = new UnitWait(System.nanoTime() + call.timeout().toNanos(), cancelled);
        Bus open;
        try {
            open = open();
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun(String.valueOf(e.getMessage()));
        }
        try {
            return switch (call.action()) {
                case MONITOR -> call.isRecurring() ? monitor(open, unit, wait) : probe(open, call, wait);
                case START -> start(open, call, wait);
                case STOP -> stop(open, call, wait);
                case RELOAD, RELOAD_AGENT ->
                    ended(open, unit, wait.ask(() -> open.manager().reloadUnit(unit, "replace").getPath()),
                            wait);
                case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA, VALIDATE_ALL ->
                    new AgentOutcome.Exited(ExitCode.UNIMPLEMENTED, "a unit has no " + call.action().word(),
                            "");
            };
        } catch (Late e) {
            return cancelled.getAsBoolean()
                    ? new AgentOutcome.CouldNotRun("cancelled")
                    : new AgentOutcome.TimedOut(call.timeout(), "");
        } catch (DBusException | DBusExecutionException | IOException e) {
            return new AgentOutcome.Exited(ExitCode.ERROR, "systemd: " + e.getMessage(), "");
        }
    }

    /** The main process of a service. Empty for other units, or if systemd reports none. */
    public List<Long> mainProcess(AgentCall call) {
        var unit = unit(call.agent().type());
        try {
            long pid = isService(unit)
                    ? Long.parseLong(open().serviceProperty(unit, "MainPID"))
                    : 0;
            return pid == 0 ? List.of() : List.of(pid);
        } catch (DBusException | DBusExecutionException | IOException | NumberFormatException e) {
            LOG.debug("systemd names no process of {}: {}", unit, e.getMessage());
            return List.of();
        }
    }

    /** Runs an init script. Under systemd most of them only start the unit of their name. */
    public AgentOutcome watchScript(AgentCall call, Supplier<AgentOutcome> script) {
        return call.isRecurring() || !Files.isDirectory(units)
                ? script.get()
                : notes.watch(call, UnitNotes.groupIn("system.slice", unit(call.agent().type())), script);
    }

    private synchronized Bus open() throws IOException {
        if (bus == null || !bus.isOpen()) {
            bus = Bus.open(address);
        }
        return bus;
    }

    private static AgentOutcome monitor(Bus bus, String unit, UnitWait wait) throws DBusException, Late {
        return wait.until(() -> bus.property(unit, "ActiveState"),
                state -> !state.equals("activating") && !state.equals("deactivating"))
                .matches(RUNNING)
                        ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                        : new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "", "");
    }

    /** A unit that was killed while no daemon ran gets its stop here, or nobody could start it by hand. */
    private AgentOutcome probe(Bus bus, AgentCall call, UnitWait wait)
            throws DBusException, IOException, Late {
        var unit = unit(call.agent().type());
        var found = monitor(bus, unit, wait);
        if (found.code() == ExitCode.OK) {
            noteGroup(bus, call, wait);
        } else if (isService(unit) && Files.exists(dropIns(unit).resolve(OURS))
                && !Files.exists(notes.permit(call.resource()))) {
            var _ = stop(bus, call, wait);
        }
        return found;
    }

    private void noteGroup(Bus bus, AgentCall call, UnitWait wait) throws DBusException, IOException, Late {
        var unit = unit(call.agent().type());
        if (isService(unit)) {
            var group = wait.ask(() -> bus.serviceProperty(unit, "ControlGroup"));
            notes.noteGroup(call.resource(), group.isEmpty()
                    ? UnitNotes.groupIn(wait.ask(() -> bus.serviceProperty(unit, "Slice")),
                            wait.ask(() -> bus.property(unit, "Id")))
                    : group);
        }
    }

    private AgentOutcome start(Bus bus, AgentCall call, UnitWait wait)
            throws DBusException, IOException, Late {
        var unit = unit(call.agent().type());
        if (wait.ask(() -> bus.property(unit, "LoadState")).equals("not-found")) {
            return new AgentOutcome.NotInstalled("systemd has no unit " + unit + " on this node");
        }
        noteGroup(bus, call, wait);
        if (!notes.permitStart(call.resource())) {
            return new AgentOutcome.CouldNotRun("the guardian has closed the resource");
        }
        var ofService = "[Service]\nRestart=no\nEnvironmentFile="
                + notes.permit(call.resource()).toString().replace("%", "%%") + "\n";
        Files.createDirectories(dropIns(unit));
        Files.writeString(dropIns(unit).resolve(OURS), """
                [Unit]
                Description=%s, by the cluster
                Before=%s
                """.formatted(unit, DAEMON) + (isService(unit) ? ofService : ""));
        bus.reload();
        var job = wait.ask(() -> bus.manager().startUnit(unit, "replace").getPath());
        var outcome = ended(bus, unit, job, wait);
        noteGroup(bus, call, wait);
        return outcome.code() == ExitCode.OK ? stillRuns(bus, unit, wait) : outcome;
    }

    /** A job is also done if a condition of the unit does not hold, or its process exits at once. */
    private static AgentOutcome stillRuns(Bus bus, String unit, UnitWait wait) throws DBusException, Late {
        boolean isReady = !isService(unit)
                || !wait.ask(() -> bus.serviceProperty(unit, "Type")).matches("simple|exec|idle");
        long now = System.nanoTime();
        long end = isReady ? now : now + Math.min(PROBATION.toNanos(), (wait.until() - now) / 2);
        var state = wait.until(() -> bus.property(unit, "ActiveState"),
                seen -> !seen.matches(RUNNING) || System.nanoTime() - end >= 0);
        return state.matches(RUNNING)
                ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                : new AgentOutcome.Exited(ExitCode.ERROR,
                        "it is " + state + " right after its start; see: systemctl status " + unit, "");
    }

    private static boolean isService(String unit) {
        return unit.endsWith(KINDS.getFirst());
    }

    /** A unit whose file is gone or broken may still run. Systemd refuses to stop it only if it does not. */
    private AgentOutcome stop(Bus bus, AgentCall call, UnitWait wait)
            throws DBusException, IOException, Late {
        var unit = unit(call.agent().type());
        // A unit that has outlived the kill of its processes needs its ExecStop.
        if (wait.ask(() -> bus.property(unit, "ActiveState")).matches(RUNNING)) {
            notes.grantPermit(call.resource());
        }
        if (!wait.ask(() -> bus.property(unit, "LoadState")).equals("loaded")
                && wait.ask(() -> bus.property(unit, "ActiveState")).equals("inactive")) {
            Files.deleteIfExists(dropIns(unit).resolve(OURS));
            return new AgentOutcome.Exited(ExitCode.OK, "", "");
        }
        var job = wait.ask(() -> bus.manager().stopUnit(unit, "replace").getPath());
        if (wait.ask(() -> bus.property(DAEMON, "ActiveState")).equals("deactivating")) {
            // Avoid a deadlock: by its ordering the job waits for the daemon, which waits for the unit.
            job = wait.ask(() -> bus.manager().stopUnit(unit, "ignore-dependencies").getPath());
        }
        var outcome = ended(bus, unit, job, wait);
        notes.forgetIfStopped(call, outcome);
        if (outcome.code() == ExitCode.OK && Files.deleteIfExists(dropIns(unit).resolve(OURS))
                && !bus.isMachineStopping()) {
            // The unit has stopped, so do not wait for the reload.
            Thread.startVirtualThread(() -> readAgain(bus));
        }
        return outcome;
    }

    private static void readAgain(Bus bus) {
        try {
            bus.reload();
        } catch (DBusExecutionException e) {
            LOG.warn("cannot make systemd reload its unit files: {}", e.getMessage());
        }
    }

    private Path dropIns(String unit) {
        return units.resolve(unit + ".d");
    }

    /** Waits for a job's end. */
    private static AgentOutcome ended(Bus bus, String unit, String job, UnitWait wait)
            throws DBusException, Late {
        var result = wait.until(() -> {
            var ended = bus.result(job);
            return ended == null ? "" : ended;
        }, ended -> !ended.isEmpty());
        return result.equals("done")
                ? new AgentOutcome.Exited(ExitCode.OK, "", "")
                : new AgentOutcome.Exited(ExitCode.ERROR,
                        "systemd's job ended with '" + result + "'; see: journalctl -u " + unit, "");
    }

    @Override
    public synchronized void close() {
        try {
            if (bus != null) {
                bus.close();
            }
        } catch (IOException e) {
            LOG.debug("the connection to systemd was not closed: {}", e.getMessage());
        }
    }
}
