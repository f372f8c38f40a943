package org.quorate.crmsh.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies of a configuration to work on, a file {@code shadow.NAME} each, in the folder that Pacemaker's
 * {@code CIB_shadow_dir} names, else in one of the user's own.
 */
public record ShadowCibs(Path folder) {

    private static final String PREFIX = "shadow.";
    private static final String NAME = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}";

    public static ShadowCibs of(Map<String, String> environment) {
        var named = environment.getOrDefault("CIB_shadow_dir", "");
        return new ShadowCibs(
                named.isEmpty() ? StateFolder.of(environment).resolve("shadow") : Path.of(named));
    }

    /** The path of its file, which need not exist; empty for an invalid name. */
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

    /** It holds whatever passwords the configuration has. */
    public void write(Path file, String cib) throws IOException {
        Files.createDirectories(folder);
        if (!Files.exists(file)) {
            Files.createFile(file,
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        Files.writeString(file, cib);
    }
}
