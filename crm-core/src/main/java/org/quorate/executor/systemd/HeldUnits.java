package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.quorate.agent.AgentCall;
import org.quorate.executor.linux.ProcessTable;
import org.quorate.executor.systemd.UnitWait.Late;
import org.quorate.executor.tracking.Doubt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes sure that a unit which rests on a kill stays down after one, whoever has started it
 * (docs/design/executor.md). Thread-safe.
 */
public final class HeldUnits {

    private static final Logger LOG = LoggerFactory.getLogger(HeldUnits.class);
    /** For a question that a monitor waits for. */
    private static final Duration ASKING = Duration.ofSeconds(2);
    /** Systemd answers nothing while it reads its files again. */
    private static final Duration RELOADING = Duration.ofSeconds(60);

    private final SystemdUnits units;
    private final DropIns dropIns;
    /** The resources whose settings were read back. A later silence of systemd says nothing against them. */
    private final Set<String> proved = ConcurrentHashMap.newKeySet();

    HeldUnits(SystemdUnits units, DropIns dropIns) {
        this.units = units;
        this.dropIns = dropIns;
    }

    /** The processes in the control groups that the guardian knows as the resource's. */
    public Set<Long> members(String resource) {
        return dropIns.notes().members(resource);
    }

    /** Call when the resource has stopped. */
    public void forget(String resource) {
        proved.remove(resource);
        dropIns.notes().forgetIfEmpty(resource);
    }

    /** Whether it is a unit that runs without a process, such as a timer. */
    public boolean waitsForWork(AgentCall call) {
        return !call.agent().isOcf() && UnitNames.isTrigger(UnitNames.of(call));
    }

    /** For each unit that runs, systemd keeps a link. So a script that starts none needs no bus. */
    private boolean involvesAUnit(AgentCall call) {
        var link = dropIns.units().resolveSibling("units/invocation:" + UnitNames.of(call));
        return !call.agent().isOcf() && (call.agent().standard().equals("systemd")
                || Files.exists(link, LinkOption.NOFOLLOW_LINKS) || !members(call.resource()).isEmpty());
    }

    /** Whether {@link #takeHold} has something to do or to report. Changes nothing. */
    public boolean isLoose(AgentCall call) {
        if (!involvesAUnit(call)) {
            return false;
        }
        try {
            var session = units.session(call, UnitWait.of(ASKING));
            var companions = session.companions(true);
            if (hasNoService(session.unit(), companions.isEmpty()) || session.loose(companions).isPresent()) {
                return true;
            }
            proved.add(call.resource());
            return false;
        } catch (DBusException | DBusExecutionException | IOException | Late e) {
            return !proved.contains(call.resource());
        }
    }

    private static boolean hasNoService(String unit, boolean isAlone) {
        return !UnitNames.isService(unit) && (!UnitNames.isTrigger(unit) || isAlone);
    }

    /** Gives a running unit the settings that a start gives it, and reads them back. */
    public Optional<Doubt> takeHold(AgentCall call) {
        if (!involvesAUnit(call)) {
            return Optional.empty();
        }
        try {
            var session = units.session(call, UnitWait.of(RELOADING));
            return session.isRunning() ? takeHold(session) : Optional.empty();
        } catch (DBusException | DBusExecutionException | IOException | Late e) {
            LOG.warn("cannot read the settings of {}: {}", UnitNames.of(call), e.getMessage());
            return Optional.of(Doubt.untilRestarted("systemd does not confirm that it would stay down",
                    call.resource())).filter(_ -> !proved.contains(call.resource()));
        }
    }

    private Optional<Doubt> takeHold(UnitSession session) throws DBusException, IOException, Late {
        var resource = session.resource();
        var companions = session.companions(true);
        if (hasNoService(session.unit(), companions.isEmpty())) {
            return Optional.of(Doubt.byNature(session.unit() + " is not one service with processes"));
        }
        session.noteGroups(companions);
        if (session.loose(companions).isPresent()) {
            proved.remove(resource);
            if (!dropIns.notes().permitStart(resource)) {
                return Optional.of(Doubt.untilRestarted("systemd may start it again", resource));
            }
            dropIns.writeIfAbsent(session.unit(), resource);
            for (var companion : companions) {
                dropIns.writeForCompanion(companion, resource);
            }
            session.bus().reload();
        }
        var loose = session.loose(companions);
        if (loose.isEmpty()) {
            proved.add(resource);
        }
        return loose.map(unit -> new Doubt("another drop-in of " + unit + " overrides the cluster's",
                "remove what 'systemctl cat " + unit + "' shows last, and run: crm resource restart "
                        + resource));
    }

    /** The unit whose main process this is, if systemd would start it again after a kill. */
    public Optional<String> restarterOf(long pid) {
        return ProcessTable.unit(pid).filter(unit -> {
            try {
                var wait = UnitWait.of(ASKING);
                var bus = units.open();
                return wait.ask(() -> bus.serviceProperty(unit, "MainPID")).equals(Long.toString(pid))
                        && !wait.ask(() -> bus.serviceProperty(unit, "Restart")).matches("no|on-success");
            } catch (DBusException | DBusExecutionException | IOException | Late e) {
                LOG.debug("systemd tells nothing of {}: {}", unit, e.getMessage());
                return false;
            }
        });
    }
}
