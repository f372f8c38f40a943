package org.quorate.executor.systemd;

import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.annotations.DBusInterfaceName;
import org.freedesktop.dbus.annotations.DBusMemberName;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.interfaces.DBusInterface;
import org.freedesktop.dbus.messages.DBusSignal;
import org.freedesktop.dbus.types.UInt32;

/** The parts of systemd's manager interface that Quorate uses (org.freedesktop.systemd1(5)). */
@DBusInterfaceName("org.freedesktop.systemd1.Manager")
public interface Manager extends DBusInterface {

    /** Systemd sends job signals only to subscribers. */
    @DBusMemberName("Subscribe")
    void subscribe();

    /** Returns the D-Bus object of a unit, even if the unit does not exist. */
    @DBusMemberName("LoadUnit")
    DBusPath loadUnit(String name);

    /** Returns the job. */
    @DBusMemberName("StartUnit")
    DBusPath startUnit(String name, String mode);

    @DBusMemberName("StopUnit")
    DBusPath stopUnit(String name, String mode);

    @DBusMemberName("ReloadUnit")
    DBusPath reloadUnit(String name, String mode);

    /** Reads the files of all units again. */
    @DBusMemberName("Reload")
    void reload();

    /** A job has ended. */
    class JobRemoved extends DBusSignal {

        private final String job;
        private final String result;

        public JobRemoved(String path, UInt32 id, DBusPath job, String unit, String result)
                throws DBusException {
            super(path, id, job, unit, result);
            this.job = job.getPath();
            this.result = result;
        }

        String job() {
            return job;
        }

        String result() {
            return result;
        }
    }
}
