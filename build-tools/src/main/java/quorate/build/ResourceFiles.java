package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;

/** Syncs resource files to the class folder: copies changed ones and deletes removed ones. */
final class ResourceFiles {

    private ResourceFiles() {}

    static void copy(SourceSet set) throws IOException {
        var kept = new HashSet<Path>();
        for (var resources : Settings.resources(set.module(), set.scope())) {
            if (!Files.isDirectory(resources.folder())) {
                continue;
            }
            var target = set.classes().resolve(resources.target());
            try (var files = Files.walk(resources.folder())) {
                for (var file : files.filter(Files::isRegularFile).toList()) {
                    var copy = target.resolve(resources.folder().relativize(file).toString());
                    kept.add(copy);
                    write(copy, Files.readAllBytes(file));
                }
            }
        }
        try (var files = Files.walk(set.classes())) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                if (!file.toString().endsWith(".class") && !kept.contains(file)) {
                    Files.delete(file);
                }
            }
        }
    }

    private static void write(Path file, byte[] content) throws IOException {
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            Files.createDirectories(file.getParent());
            Files.write(file, content);
        }
    }
}
