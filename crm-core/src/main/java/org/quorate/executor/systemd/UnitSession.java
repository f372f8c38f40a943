package org.quorate.executor.systemd;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.quorate.agent.AgentOutcome;
import org.quorate.agent.ExitCode;
import org.quorate.executor.systemd.UnitWait.Late;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dealings of one operation with a resource's unit and its <i>companions</i>: the job of a timer, or the
 * services that are part of a unit such as Debian's {@code postgresql.service}.
 */
record UnitSession(Bus bus, UnitWait patience, DropIns dropIns, String resource, String unit) {

    static final String RUNNING = "active|reloading|refreshing";
    static final AgentOutcome DONE = new AgentOutcome.Exited(ExitCode.OK, "", "");

    private static final Logger LOG = LoggerFactory.getLogger(UnitSession.class);

    String property(String name) throws DBusException, Late {
        return patience.ask(() -> bus.property(unit, name));
    }

    String serviceProperty(String of, String name) throws DBusException, Late {
        return patience.ask(() -> bus.serviceProperty(of, name));
    }

    boolean isRunning() throws DBusException, Late {
        return property("ActiveState").matches(RUNNING);
    }

    /** The job of a timer is its service in any case. The others count only if a kill must end them. */
    List<String> companions(boolean restsOnAKill) throws DBusException, Late {
        if (!restsOnAKill && !UnitNames.startsJobs(unit)) {
            return List.of();
        }
        return property(UnitNames.isTrigger(unit) ? "Triggers" : "ConsistsOf").lines()
                .filter(UnitNames::isService).toList();
    }

    /** Tells the guardian where their processes are, or will be. */
    void noteGroups(List<String> companions) throws DBusException, IOException, Late {
        var groups = new ArrayList<String>();
        for (var service : Stream.concat(Stream.of(unit).filter(UnitNames::isService), companions.stream())
                .toList()) {
            var group = serviceProperty(service, "ControlGroup");
            groups.add(group.isEmpty()
                    ? patience.ask(bus::rootGroup) + UnitNotes.groupIn(serviceProperty(service, "Slice"),
                            patience.ask(() -> bus.property(service, "Id")))
                    : group);
        }
        if (!groups.isEmpty()) {
            dropIns.notes().noteGroups(resource, groups);
        }
    }

    /** One of them that systemd could start again after a kill, by what it says itself. */
    Optional<String> loose(List<String> companions) throws DBusException, Late {
        if (UnitNames.isService(unit)
                && !(serviceProperty(unit, "Restart").equals("no") && needsPermit(unit))) {
            return Optional.of(unit);
        }
        for (var companion : companions) {
            if (!needsPermit(companion)) {
                return Optional.of(companion);
            }
        }
        return Optional.empty();
    }

    private boolean needsPermit(String service) throws DBusException, Late {
        return serviceProperty(service, "EnvironmentFiles").lines()
                .anyMatch(dropIns.notes().permit(resource).toString()::equals);
    }

    /** A unit that has outlived a kill needs its ExecStop. Its companions must not start by that permit. */
    void permitStop() throws DBusException, IOException, Late {
        if (!dropIns.notes().hasPermit(resource) && UnitNames.isService(unit)) {
            var _ = stopAll(dropIns.companions(resource));
            dropIns.notes().grantPermit(resource);
        }
    }

    /** A unit whose file is gone or broken may still run. Systemd refuses to stop it only if it does not. */
    AgentOutcome stop(String which) throws DBusException, Late {
        if (!patience.ask(() -> bus.property(which, "LoadState")).equals("loaded")
                && patience.ask(() -> bus.property(which, "ActiveState")).equals("inactive")) {
            return DONE;
        }
        var job = patience.ask(() -> bus.manager().stopUnit(which, "replace").getPath());
        if (patience.ask(() -> bus.property(DropIns.DAEMON, "ActiveState")).equals("deactivating")) {
            // Avoid a deadlock: by its ordering the job waits for the daemon, which waits for the unit.
            job = patience.ask(() -> bus.manager().stopUnit(which, "ignore-dependencies").getPath());
        }
        return ended(which, job);
    }

    private AgentOutcome stopAll(List<String> services) throws DBusException, Late {
        for (var service : services) {
            var outcome = stop(service);
            if (outcome.code() != ExitCode.OK) {
                return outcome;
            }
        }
        return DONE;
    }

    /** Call when the unit has stopped. Stops its companions too, and gives all their own settings back. */
    AgentOutcome letGo() throws DBusException, IOException, Late {
        var outcome = stopAll(
                Stream.concat(companions(false).stream(), dropIns.companions(resource).stream()).distinct()
                        .toList());
        if (outcome.code() == ExitCode.OK) {
            dropIns.notes().forgetIfEmpty(resource);
            if (dropIns.remove(unit, resource) && !bus.isMachineStopping()) {
                // The unit has stopped, so do not wait for the reload.
                Thread.startVirtualThread(this::readAgain);
            }
        }
        return outcome;
    }

    private void readAgain() {
        try {
            bus.reload();
        } catch (DBusExecutionException e) {
            LOG.warn("cannot make systemd reload its unit files: {}", e.getMessage());
        }
    }

    /** Waits for a job's end. */
    AgentOutcome ended(String of, String job) throws DBusException, Late {
        var result = patience.until(() -> {
            var ended = bus.result(job);
            return ended == null ? "" : ended;
        }, ended -> !ended.isEmpty());
        return result.equals("done")
                ? DONE
                : new AgentOutcome.Exited(ExitCode.ERROR,
                        "systemd's job ended with '" + result + "'; see: journalctl -u " + of, "");
    }
}
