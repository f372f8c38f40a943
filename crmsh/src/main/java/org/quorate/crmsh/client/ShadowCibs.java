package org.quorate.crmsh.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores shadow CIBs as files named {@code shadow.NAME}. The folder is Pacemaker's {@code CIB_shadow_dir} if
 * that is set, and a per-user folder otherwise.
 */
public record ShadowCibs(Path folder) {

    private static final String PREFIX = "shadow.";
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}";

    public static ShadowCibs of(Map<String, String> environment) {
        var named = environment.getOrDefault("CIB_shadow_dir", "");
        return new ShadowCibs(
                named.isEmpty() ? StateFolder.of(environment).resolve("shadow") : Path.of(named));
    }

    /** The path of a shadow CIB's file, which need not exist; empty for an invalid name. */
    public Optional<Path> file(String name) {
        return name.matches(NAME) ? Optional.of(folder.resolve(PREFIX + name)) : Optional.empty();
    }

    public List<String> names() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith(PREFIX)).map(name -> name.substring(PREFIX.length()))
                    .sorted().toList();
        }
    }

    /**
     * Writes a shadow CIB. A new file is private to its owner, because the configuration may contain
     * passwords.
     */
    public void write(Path file, String cib) throws IOException {
        Files.createDirectories(folder);
        if (!Files.exists(file)) {
            Files.createFile(file,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.writeString(file, cib);
    }
}
