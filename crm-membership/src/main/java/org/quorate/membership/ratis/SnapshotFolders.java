package org.quorate.membership.ratis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.apache.ratis.server.storage.RaftStorageDirectory;

/** Clears up what a crash has left in the folders of snapshots. */
final class SnapshotFolders {

    /** Ends the name of a snapshot that is being written. */
    static final String UNFINISHED = ".writing";

    private SnapshotFolders() {}

    /**
     * Recovers from a crash during snapshot installation. Ratis moves the snapshot folder aside before it
     * moves the received one in. After a crash between the two steps the old folder is restored; the log was
     * not purged yet.
     *
     * @param group the folder of a log
     */
    static void finishReplacement(Path group) throws IOException {
        var folder = group.resolve(RaftStorageDirectory.STATE_MACHINE_DIR_NAME);
        if (!Files.isDirectory(group)) {
            return;
        }
        try (var asides = Files.newDirectoryStream(group, folder.getFileName() + ".tmp*")) {
            for (var aside : asides) {
                if (Files.exists(folder)) {
                    clear(aside);
                    Files.delete(aside);
                } else {
                    Files.move(aside, folder, StandardCopyOption.ATOMIC_MOVE);
                }
            }
        }
    }

    static void deleteUnfinished(Path folder) throws IOException {
        try (var files = Files.newDirectoryStream(folder, "*" + UNFINISHED)) {
            for (var file : files) {
                Files.delete(file);
            }
        }
    }

    /** Empties the folder. Each aborted transfer may leave up to a whole snapshot behind. */
    static void clear(Path folder) throws IOException {
        for (var file : below(folder).reversed()) {
            Files.delete(file);
        }
    }

    static List<Path> below(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.walk(folder)) {
            return files.filter(file -> !file.equals(folder)).toList();
        }
    }
}
