package org.quorate.executor.launch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The files of cluster-glue: its command {@code stonith}, and its plugins below the same prefix.
 *
 * @param programs the folder of that command, which is also that of the fence agents
 */
record GluePlugins(Path programs) {

    private static final String SCRIPTS = "external";
    private static final String COMPILED = "stonith2";
    private static final String LIBRARY = ".so";

    /** These libraries only load other plugins. */
    private static final Set<String> LOADERS = Set.of(SCRIPTS, "rhcs");

    Path command() {
        return programs.resolve("stonith");
    }

    /** The script or library of an installed plugin. A fence agent of the same name comes first. */
    Optional<Path> file(String type) {
        if (LOADERS.contains(type) || Files.exists(programs.resolve(type))
                || !Files.isExecutable(command())) {
            return Optional.empty();
        }
        var below = type.contains("/") ? type : COMPILED + "/" + type + LIBRARY;
        return folders().map(folder -> folder.resolve(below)).filter(Files::isRegularFile).findFirst();
    }

    Stream<String> types() {
        return folders().flatMap(folder -> Stream.concat(
                AgentFiles.executables(folder.resolve(SCRIPTS), "*").stream()
                        .map(name -> SCRIPTS + "/" + name),
                AgentFiles.names(folder.resolve(COMPILED), "*" + LIBRARY, Files::exists).stream()
                        .map(name -> name.substring(0, name.length() - LIBRARY.length()))))
                .filter(type -> file(type).isPresent());
    }

    /** Debian has the first of these, and SUSE the second. */
    private Stream<Path> folders() {
        return Stream.of("lib", "lib64")
                .map(name -> programs.resolveSibling(name).resolve("stonith/plugins"));
    }
}
