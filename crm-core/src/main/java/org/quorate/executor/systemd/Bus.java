package org.quorate.executor.systemd;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.errors.NoReply;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.interfaces.Properties;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection to systemd, and the results of the jobs that ended since it opened. Thread-safe. */
final class Bus implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Bus.class);
    private static final String SYSTEMD = "org.freedesktop.systemd1";
    private static final String OBJECT = "/org/freedesktop/systemd1";
    private static final String UNIT = SYSTEMD + ".Unit";
    /** The most job results kept. Results of other clients' jobs arrive too. */
    private static final int MOST_RESULTS = 1_000;

    private static final int CONNECTING_MS = 2_000;

    private final DBusConnection connection;
    private final Manager manager;
    /** The results by job, oldest first. The map is its own lock. */
    private final Map<String, String> results = new LinkedHashMap<>();

    private Bus(DBusConnection connection) throws DBusException {
        this.connection = connection;
        manager = connection.getRemoteObject(SYSTEMD, OBJECT, Manager.class);
        connection.addSigHandler(Manager.JobRemoved.class, this::ended);
        manager.subscribe();
    }

    static Bus open(String address) throws IOException {
        try {
            var connection = DBusConnectionBuilder.forAddress(address).withShared(false).transportConfig()
                    .withTimeout(CONNECTING_MS).back().build();
            try {
                return new Bus(connection);
            } catch (DBusException e) {
                connection.close();
                throw e;
            }
        } catch (DBusException e) {
            throw new IOException("systemd cannot be reached over D-Bus: " + e.getMessage(), e);
        }
    }

    boolean isOpen() {
        return connection.isConnected();
    }

    Manager manager() {
        return manager;
    }

    /** A property of a unit as text, such as its ActiveState. */
    String property(String unit, String name) throws DBusException {
        return read(UNIT, unit, name);
    }

    /** A property that only service units have. */
    String serviceProperty(String unit, String name) throws DBusException {
        return read(SYSTEMD + ".Service", unit, name);
    }

    private String read(String kind, String unit, String name) throws DBusException {
        var path = manager.loadUnit(unit).getPath();
        Object value = connection.getRemoteObject(SYSTEMD, path, Properties.class).Get(kind, name);
        return text(value);
    }

    /** A list has one line for each element. Of a structure, only the first field is given. */
    private static String text(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(Bus::text).collect(Collectors.joining("\n"));
            case Object[] fields -> text(fields[0]);
            case null, default -> String.valueOf(value);
        };
    }

    /** The control group that has all units below it. It is empty for the machine's root group. */
    String rootGroup() throws DBusException {
        return managerProperty("ControlGroup");
    }

    private String managerProperty(String name) throws DBusException {
        Object value = connection.getRemoteObject(SYSTEMD, OBJECT, Properties.class).Get(SYSTEMD + ".Manager",
                name);
        return text(value);
    }

    /** Makes systemd reload all unit files. Other requests wait meanwhile. */
    void reload() {
        try {
            manager.reload();
        } catch (NoReply e) {
            LOG.info("systemd is slow to reload its unit files");
        }
    }

    /** Whether the machine shuts down or restarts. */
    boolean isMachineStopping() throws DBusException {
        return managerProperty("SystemState").equals("stopping");
    }

    private void ended(Manager.JobRemoved job) {
        synchronized (results) {
            results.put(job.job(), job.result());
            if (results.size() > MOST_RESULTS) {
                results.remove(results.keySet().iterator().next());
            }
        }
    }

    /** Removes and returns a job's result; null while the job runs. */
    @Nullable
    String result(String job) {
        synchronized (results) {
            return results.remove(job);
        }
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
