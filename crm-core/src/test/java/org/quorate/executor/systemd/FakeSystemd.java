package org.quorate.executor.systemd;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.awaitility.Awaitility;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.freedesktop.dbus.interfaces.Properties;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;

/** A fake systemd on its own bus, with just what {@link SystemdUnits} needs. */
final class FakeSystemd implements Manager, Properties, AutoCloseable {

    /** The result value for a job that never ends. */
    static final String NEVER = "";

    private static final String PATH = "/org/freedesktop/systemd1";

    /** The ActiveState of each existing unit. The empty name holds the system state. */
    final Map<String, String> states = new ConcurrentHashMap<>();
    /** The job result for each unit whose jobs do not end as {@code done}. */
    final Map<String, String> results = new ConcurrentHashMap<>();
    /** The LoadState of each unit whose file is missing or broken. */
    final Map<String, String> loadStates = new ConcurrentHashMap<>();
    /** The ActiveState in which each unit is that does not outlive its start job. */
    final Map<String, String> shortLived = new ConcurrentHashMap<>();
    /** Other properties, by "UNIT PROPERTY". They win over the drop-ins, as a later drop-in does. */
    final Map<String, Object> properties = new ConcurrentHashMap<>();
    /** The units whose own files say Restart=always. */
    final Set<String> restarting = ConcurrentHashMap.newKeySet();
    final AtomicInteger reloads = new AtomicInteger();
    private final AtomicInteger jobs = new AtomicInteger();
    private final Map<String, PlayedUnit> exported = new ConcurrentHashMap<>();
    /** The lines of each unit's drop-ins at the last reload. */
    private final Map<String, List<String>> loaded = new ConcurrentHashMap<>();
    private final Path units;
    private final Process bus;
    private final String address;
    private final DBusConnection connection;

    private FakeSystemd(Process bus, String address, Path units) throws DBusException {
        this.units = units;
        this.bus = bus;
        this.address = address;
        connection = DBusConnectionBuilder.forAddress(address).withShared(false).build();
        connection.requestBusName("org.freedesktop.systemd1");
        connection.exportObject(PATH, this);
    }

    static FakeSystemd start(Path folder) throws IOException, DBusException {
        var socket = folder.resolve("bus");
        var address = "unix:path=" + socket;
        var bus = new ProcessBuilder("dbus-daemon", "--session", "--nofork", "--nopidfile",
                "--address=" + address).redirectError(ProcessBuilder.Redirect.DISCARD).start();
        Awaitility.await("the bus").until(() -> Files.exists(socket));
        return new FakeSystemd(bus, address, folder.resolve("units"));
    }

    String address() {
        return address;
    }

    @Override
    public void subscribe() {
        // Signals go to all clients anyway.
    }

    @Override
    public DBusPath loadUnit(String name) {
        return new DBusPath(exported.computeIfAbsent(name, this::export).getObjectPath());
    }

    private PlayedUnit export(String name) {
        var unit = new PlayedUnit(name, PATH + "/unit/" + name.replaceAll("\\W", "_"));
        try {
            connection.exportObject(unit.getObjectPath(), unit);
        } catch (DBusException e) {
            throw new IllegalStateException(e);
        }
        return unit;
    }

    @Override
    public DBusPath startUnit(String name, String mode) {
        return job(name, shortLived.getOrDefault(name, "active"));
    }

    /**
     * A unit ordered before the daemon stops after it. While the daemon is stopping, the job therefore waits,
     * unless dependencies are ignored.
     */
    @Override
    public DBusPath stopUnit(String name, String mode) {
        if ((loadStates.containsKey(name) || !states.containsKey(name))
                && states.getOrDefault(name, "inactive").equals("inactive")) {
            // As bus_unit_queue_job in systemd's dbus-unit.c.
            throw new DBusExecutionException("Unit " + name + " not loaded.");
        }
        boolean waits = "deactivating".equals(states.get("quorated.service")) && mode.equals("replace");
        return waits
                ? new DBusPath(PATH + "/job/" + jobs.incrementAndGet())
                : job(name, "inactive");
    }

    @Override
    public DBusPath reloadUnit(String name, String mode) {
        return job(name, "active");
    }

    private DBusPath job(String name, String state) {
        int number = jobs.incrementAndGet();
        var path = new DBusPath(PATH + "/job/" + number);
        var result = results.getOrDefault(name, "done");
        if (!result.equals(NEVER)) {
            states.put(name, result.equals("done") ? state : "failed");
            try {
                connection.sendMessage(new JobRemoved(PATH, new UInt32(number), path, name, result));
            } catch (DBusException e) {
                throw new IllegalStateException(e);
            }
        }
        return path;
    }

    @Override
    public void reload() {
        states.keySet().forEach(unit -> loaded.put(unit, dropIns(unit)));
        reloads.incrementAndGet();
    }

    private List<String> dropIns(String unit) {
        return Stream.ofNullable(units.resolve(unit + ".d").toFile().listFiles()).flatMap(Stream::of)
                .flatMap(file -> Assertions.linesOf(file).stream()).toList();
    }

    /** An element of the property EnvironmentFiles. */
    public static final class EnvironmentFile extends Struct {

        @Position(0)
        final String path;
        @Position(1)
        final boolean isOptional;

        public EnvironmentFile(String path, boolean isOptional) {
            this.path = path;
            this.isOptional = isOptional;
        }
    }

    @Override
    public String getObjectPath() {
        return PATH;
    }

    /** The state of the whole machine. */
    @Override
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the library's signature
    public <A> A Get(String type, String property) {
        return (A) (property.equals("ControlGroup") ? "" : states.getOrDefault("", "running"));
    }

    @Override
    public <A> void Set(String type, String property, A value) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Map<String, Variant<?>> GetAll(String type) {
        return Map.of();
    }

    @Override
    public void close() throws IOException {
        connection.close();
        bus.destroy();
    }

    /** The properties of one unit. */
    private final class PlayedUnit implements Properties {

        private final String name;
        private final String path;

        private PlayedUnit(String name, String path) {
            this.name = name;
            this.path = path;
        }

        @Override
        @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the library's signature
        public <A> A Get(String type, String property) {
            var state = states.get(name);
            var lines = loaded.getOrDefault(name, List.of());
            var set = properties.get(name + " " + property);
            if (set != null) {
                return (A) set;
            }
            return (A) switch (property) {
                case "Restart" ->
                    restarting.contains(name) && !lines.contains("Restart=no") ? "always" : "no";
                case "EnvironmentFiles" -> new Variant<>(lines.stream()
                        .filter(line -> line.startsWith("EnvironmentFile="))
                        .map(line -> new EnvironmentFile(line.split("=", 2)[1], false)).toList(), "a(sb)");
                case "Triggers" -> new Variant<>(List.of(name.replaceFirst("\\.\\w+$", ".service")), "as");
                case "ConsistsOf" -> new Variant<>(List.of(), "as");
                case "NRestarts" -> new UInt32(0);
                case "SubState" -> "start";
                case "ActiveState" -> state == null ? "inactive" : state;
                case "LoadState" -> loadStates.getOrDefault(name, state == null ? "not-found" : "loaded");
                case "Type" -> name.startsWith("simple") ? "simple" : "notify";
                case "Id" -> name;
                case "Slice" -> name.contains("@") ? "system-web.slice" : "system.slice";
                case "ControlGroup" -> "active".equals(state) ? "/box/system.slice/" + name : "";
                default -> throw new IllegalArgumentException(property);
            };
        }

        @Override
        public <A> void Set(String type, String property, A value) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<String, Variant<?>> GetAll(String type) {
            return Map.of();
        }

        @Override
        public String getObjectPath() {
            return path;
        }
    }
}
