package org.quorate.crmsh.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;
import org.quorate.codec.SettingValue;
import org.quorate.state.Command;

/**
 * The socket and log paths of the local daemon.
 *
 * @param settings the daemon's settings file, which need not exist
 * @param cib the CIB file to use instead of a cluster ({@code CIB_file})
 * @param remote another daemon to use instead ({@code --host})
 */
public record DaemonPlace(Path settings, Path socket, Path log, Optional<Path> cib, Optional<Remote> remote) {

    public static final Path SETTINGS = Path.of("/etc/quorate/quorated.conf");
    private static final String RUN = "/run/quorate";
    private static final String LOG = "/var/log/quorate/quorated.log";
    private static final String SOCKET = "quorate.sock";
    private static final long LONGEST = 65_536;

    public DaemonPlace(Path settings, Path socket, Path log) {
        this(settings, socket, log, Optional.empty());
    }

    public DaemonPlace(Path settings, Path socket, Path log, Optional<Path> cib) {
        this(settings, socket, log, cib, Optional.empty());
    }

    public DaemonPlace at(Optional<Remote> other) {
        return new DaemonPlace(settings, socket, log, cib, other);
    }

    /**
     * Locates the daemon. In order of precedence, the socket comes from the argument, QUORATE_SOCKET, or the
     * settings file. The default is {@code /run/quorate/quorate.sock}.
     */
    public static DaemonPlace find(Optional<Path> settingsAskedFor, Optional<Path> socketAskedFor,
            Map<String, String> environment) {
        var settings = settingsAskedFor.or(() -> path(environment.get("QUORATE_SETTINGS"))).orElse(SETTINGS);
        var values = values(settings);
        var parent = settings.toAbsolutePath().getParent();
        var folder = parent == null ? Path.of("/") : parent;
        var socket = socketAskedFor.or(() -> path(environment.get("QUORATE_SOCKET")))
                .orElseGet(() -> folder.resolve(values.getOrDefault("run", RUN)).resolve(SOCKET));
        return new DaemonPlace(settings, socket, folder.resolve(values.getOrDefault("log", LOG)),
                path(environment.get("CIB_file")));
    }

    /** Whether the machine has no settings, and nothing has named a daemon in another place. */
    public boolean isInNoCluster() {
        return settings.equals(SETTINGS) && socket.equals(Path.of(RUN, SOCKET)) && Files.notExists(settings);
    }

    /** Whether the daemon has ended for a planned restart, and its successor is not late yet. */
    public boolean isRestarting() {
        var since = Instant.ofEpochMilli(restartMark().toFile().lastModified());
        return remote.isEmpty()
                && Duration.between(since, Instant.now()).abs().compareTo(Command.NodeRestarting.WINDOW) < 0;
    }

    /** The file that a daemon leaves for its successor when it ends for a planned restart. */
    public Path restartMark() {
        return run().resolve("restarting");
    }

    /** The daemon's run folder. */
    public Path run() {
        var folder = socket.toAbsolutePath().getParent();
        return folder == null ? Path.of(RUN) : folder;
    }

    private static Optional<Path> path(@org.jspecify.annotations.Nullable String text) {
        return text == null || text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text));
    }

    /**
     * Parses the {@code key = value} lines. An unreadable file gives no values; the daemon reports that
     * error.
     */
    public static Map<String, String> values(Path settings) {
        var values = new HashMap<String, String>();
        try {
            if (!Files.isReadable(settings) || Files.size(settings) > LONGEST) {
                return values;
            }
            for (var line : SavedFile.of(Files.readAllBytes(settings)).settings()) {
                int equals = line.indexOf('=');
                if (equals > 0 && !line.strip().startsWith("#")) {
                    var key = line.substring(0, equals).strip();
                    values.put(key, SettingValue.of(key, line.substring(equals + 1).strip(),
                            settings.toAbsolutePath().resolveSibling("")));
                }
            }
        } catch (IOException | CodecException e) {
            values.clear();
        }
        return values;
    }
}
