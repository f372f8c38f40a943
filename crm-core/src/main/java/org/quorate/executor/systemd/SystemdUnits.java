package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.jspecify.annotations.Nullable;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.systemd.UnitWait.Late;
import org.quorate.rules.KillableAgents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts, stops and monitors systemd units. While the cluster manages a unit, systemd does not restart it,
 * and leaves its stop at shutdown to the cluster. Thread-safe.
 */
public final class SystemdUnits implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SystemdUnits.class);
    /** How long a new unit is watched if systemd cannot tell when it is ready. */
    private static final Duration PROBATION = Duration.ofSeconds(1);
    /** The SubState between a crash and systemd's next start. */
    private static final String RESTARTING = "auto-restart";
    private static final AgentOutcome CLOSED = new AgentOutcome.CouldNotRun(
            "the guardian has closed the resource");

    private final String address;
    private final DropIns dropIns;
    private final UnitNotes notes;
    private final HeldUnits held;
    /** How often systemd had restarted each resource's service at its last monitor. */
    private final Map<String, Long> restarts = new ConcurrentHashMap<>();
    private @Nullable Bus bus;

    /**
     * Connects on first use.
     *
     * @param address the D-Bus address
     * @param units systemd's folder of runtime units, which lasts until the next boot
     */
    SystemdUnits(String address, Path units, UnitNotes notes) {
        this.address = address;
        this.notes = notes;
        dropIns = new DropIns(units, notes);
        held = new HeldUnits(this, dropIns);
    }

    /** The units of this machine, for the guardian of that run folder. */
    public static SystemdUnits ofThisMachine(Path run) {
        var address = System.getenv("DBUS_SYSTEM_BUS_ADDRESS");
        return new SystemdUnits(address == null ? "unix:path=/run/dbus/system_bus_socket" : address,
                Path.of("/run/systemd/system"), UnitNotes.in(run));
    }

    public HeldUnits held() {
        return held;
    }

    /** A part of an operation that needs systemd. */
    @FunctionalInterface
    private interface Step {

        AgentOutcome take(UnitSession session) throws DBusException, IOException, Late;
    }

    /**
     * Performs the action like an agent.
     *
     * @param cancelled whether the caller has cancelled
     */
    public AgentOutcome run(AgentCall call, BooleanSupplier cancelled) {
        return ask(call, cancelled, session -> switch (call.action()) {
            case MONITOR -> call.isRecurring() ? monitor(session) : probe(session, call);
            case START -> start(session, call);
            case STOP -> stop(session);
            case RELOAD, RELOAD_AGENT -> session.ended(session.unit(), session.patience()
                    .ask(() -> session.bus().manager().reloadUnit(session.unit(), "replace").getPath()));
            case PROMOTE, DEMOTE, NOTIFY, MIGRATE_TO, MIGRATE_FROM, META_DATA, VALIDATE_ALL ->
                new AgentOutcome.Exited(ExitCode.UNIMPLEMENTED, "a unit has no " + call.action().word(), "");
        });
    }

    private AgentOutcome ask(AgentCall call, BooleanSupplier cancelled, Step step) {
        UnitSession session;
        try {
            session = session(call, new UnitWait(System.nanoTime() + call.timeout().toNanos(), cancelled));
        } catch (IOException e) {
            return new AgentOutcome.CouldNotRun(String.valueOf(e.getMessage()));
        }
        try {
            return step.take(session);
        } catch (Late e) {
            return cancelled.getAsBoolean()
                    ? new AgentOutcome.CouldNotRun("cancelled")
                    : new AgentOutcome.TimedOut(call.timeout(), "");
        } catch (DBusException | DBusExecutionException | IOException e) {
            // A monitor only asks, so an error is one of the bus, as while systemd or D-Bus starts anew.
            return call.isRecurring()
                    ? new AgentOutcome.CouldNotRun("systemd: " + e.getMessage())
                    : new AgentOutcome.Exited(ExitCode.ERROR, "systemd: " + e.getMessage(), "");
        }
    }

    /** The main process of a service. Empty for other units, or if systemd reports none. */
    public List<Long> mainProcess(AgentCall call) {
        var unit = UnitNames.of(call);
        try {
            long pid = UnitNames.isService(unit)
                    ? Long.parseLong(open().serviceProperty(unit, "MainPID"))
                    : 0;
            return pid == 0 ? List.of() : List.of(pid);
        } catch (DBusException | DBusExecutionException | IOException | NumberFormatException e) {
            LOG.debug("systemd names no process of {}: {}", unit, e.getMessage());
            return List.of();
        }
    }

    /** Runs an init script. Under systemd most of them only start the unit of their name. */
    public AgentOutcome watchScript(AgentCall call, BooleanSupplier cancelled,
            Supplier<AgentOutcome> script) {
        if (call.isRecurring() || !Files.isDirectory(dropIns.units())) {
            return script.get();
        }
        var unit = UnitNames.of(call);
        Supplier<AgentOutcome> watched = () -> notes.watch(call, UnitNotes.groupIn("system.slice", unit),
                script);
        return dropIns.has(unit)
                ? ask(call, cancelled, session -> ofHeldScript(session, call.action(), watched))
                : watched.get();
    }

    /** The script's unit needs the permit, since {@link HeldUnits} has taken hold of it. */
    private AgentOutcome ofHeldScript(UnitSession session, AgentAction action, Supplier<AgentOutcome> script)
            throws DBusException, IOException, Late {
        if (action == AgentAction.START && !notes.permitStart(session.resource())) {
            return CLOSED;
        }
        if (action == AgentAction.STOP) {
            session.permitStop();
        }
        var outcome = script.get();
        if (action == AgentAction.STOP && outcome.code() == ExitCode.OK) {
            return session.letGo();
        }
        if (outcome.code() == ExitCode.NOT_RUNNING && !notes.hasPermit(session.resource())) {
            var _ = stop(session);
        }
        return outcome;
    }

    synchronized Bus open() throws IOException {
        if (bus == null || !bus.isOpen()) {
            bus = Bus.open(address);
        }
        return bus;
    }

    UnitSession session(AgentCall call, UnitWait wait) throws IOException {
        return new UnitSession(open(), wait, dropIns, call.resource(), UnitNames.of(call));
    }

    /** A unit that the cluster has not started may have its own Restart, which would hide its crashes. */
    private AgentOutcome monitor(UnitSession session) throws DBusException, Late {
        var found = state(session);
        if (found.code() != ExitCode.OK || !UnitNames.isService(session.unit())) {
            return found;
        }
        long now = Long.parseLong(session.serviceProperty(session.unit(), "NRestarts"));
        var before = restarts.put(session.resource(), now);
        return before != null && now > before ? crashed(session.unit()) : found;
    }

    private static AgentOutcome state(UnitSession session) throws DBusException, Late {
        var bus = session.bus();
        var state = session.patience().until(() -> {
            var active = bus.property(session.unit(), "ActiveState");
            return active.equals("activating")
                    && bus.property(session.unit(), "SubState").startsWith(RESTARTING)
                            ? RESTARTING
                            : active;
        }, seen -> !seen.equals("activating") && !seen.equals("deactivating"));
        if (state.equals(RESTARTING)) {
            return crashed(session.unit());
        }
        return state.matches(UnitSession.RUNNING)
                ? UnitSession.DONE
                : new AgentOutcome.Exited(ExitCode.NOT_RUNNING, "", "");
    }

    private static AgentOutcome crashed(String unit) {
        return new AgentOutcome.Exited(ExitCode.ERROR,
                "it has ended, and systemd restarts it; see: journalctl -u " + unit, "");
    }

    /** A unit that was killed while no daemon ran gets its stop here, or nobody could start it by hand. */
    private AgentOutcome probe(UnitSession session, AgentCall call) throws DBusException, IOException, Late {
        restarts.remove(call.resource());
        var found = state(session);
        boolean wasKilled = dropIns.has(session.unit()) && !notes.hasPermit(call.resource());
        if (wasKilled && (found.code() == ExitCode.NOT_RUNNING || UnitNames.isTrigger(session.unit()))) {
            var stopped = stop(session);
            return found.code() == ExitCode.OK && stopped.code() == ExitCode.OK ? state(session) : found;
        }
        if (found.code() != ExitCode.NOT_RUNNING) {
            session.noteGroups(companions(session, call));
        }
        return found;
    }

    private static List<String> companions(UnitSession session, AgentCall call) throws DBusException, Late {
        return session.companions(KillableAgents.hasProcessesToKill(call.agent(), call.meta()));
    }

    private AgentOutcome start(UnitSession session, AgentCall call) throws DBusException, IOException, Late {
        var unit = session.unit();
        if (session.property("LoadState").equals("not-found")) {
            return new AgentOutcome.NotInstalled("systemd has no unit " + unit + " on this node");
        }
        restarts.remove(call.resource());
        var companions = companions(session, call);
        session.noteGroups(companions);
        if (!notes.permitStart(call.resource())) {
            return CLOSED;
        }
        dropIns.writeForStart(unit, call.resource());
        for (var companion : companions) {
            dropIns.writeForCompanion(companion, call.resource());
        }
        session.bus().reload();
        var job = session.patience().ask(() -> session.bus().manager().startUnit(unit, "replace").getPath());
        var outcome = session.ended(unit, job);
        session.noteGroups(companions);
        return outcome.code() == ExitCode.OK ? stillRuns(session) : outcome;
    }

    /** A job is also done if a condition of the unit does not hold, or its process exits at once. */
    private static AgentOutcome stillRuns(UnitSession session) throws DBusException, Late {
        var unit = session.unit();
        var wait = session.patience();
        boolean isReady = !UnitNames.isService(unit)
                || !session.serviceProperty(unit, "Type").matches("simple|exec|idle");
        long now = System.nanoTime();
        long end = isReady ? now : now + Math.min(PROBATION.toNanos(), (wait.until() - now) / 2);
        var state = wait.until(() -> session.bus().property(unit, "ActiveState"),
                seen -> !seen.matches(UnitSession.RUNNING) || System.nanoTime() - end >= 0);
        return state.matches(UnitSession.RUNNING)
                ? UnitSession.DONE
                : new AgentOutcome.Exited(ExitCode.ERROR,
                        "it is " + state + " right after its start; see: systemctl status " + unit, "");
    }

    private static AgentOutcome stop(UnitSession session) throws DBusException, IOException, Late {
        if (session.isRunning()) {
            session.permitStop();
        }
        var outcome = session.stop(session.unit());
        return outcome.code() == ExitCode.OK ? session.letGo() : outcome;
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
