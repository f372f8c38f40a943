package org.quorate.daemon;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.membership.keys.KeyFile;
import org.quorate.membership.setup.Security;
import org.slf4j.LoggerFactory;

/** Finds settings and file permissions that let others join the cluster or read its secrets. */
final class SecurityWarnings {

    private SecurityWarnings() {}

    /** The security problems, each with its remedy. */
    static List<String> of(DaemonSettings settings) {
        var unsafe = new ArrayList<String>();
        switch (settings.security()) {
            case Security.Insecure() -> {
                if (!settings.peers().values().stream()
                        .allMatch(peer -> SetUpCheck.isLoopback(peer.raft()))) {
                    unsafe.add(
                            "security=insecure: anyone who can reach this node's ports can join the cluster "
                                    + "and run anything here; 'quorated setup' makes keys");
                }
            }
            case Security.Secured keys -> {
                for (var key : List.of(keys.clusterKey(), keys.privateKey(),
                        KeyFile.beside(keys.clusterKey()))) {
                    if (isOpen(key)) {
                        unsafe.add("others on this machine can read " + key + ": chmod 600 " + key);
                    }
                }
            }
        }
        return unsafe;
    }

    private static boolean isOpen(Path file) {
        try {
            var rights = EnumSet.copyOf(Files.getPosixFilePermissions(file));
            rights.removeAll(PosixFilePermissions.fromString("rwx------"));
            rights.remove(PosixFilePermission.GROUP_EXECUTE);
            rights.remove(PosixFilePermission.OTHERS_EXECUTE);
            return !rights.isEmpty();
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** Closes the data folder, and logs what else is unsafe. */
    static void atStart(DaemonSettings settings) throws IOException {
        close(settings.folders().data());
        of(settings).forEach(unsafe -> LoggerFactory.getLogger(Daemon.class).warn("UNSAFE: {}", unsafe));
    }

    /** Makes the data folder private, because the log holds the resources' passwords. */
    static void close(Path data) throws IOException {
        if (Files.isDirectory(data) && isOpen(data)) {
            Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwx------"));
        }
    }
}
