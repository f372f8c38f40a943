package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/** Builds the distribution for integration tests from freshly compiled classes, without start-up caches. */
final class Distribution {

    private final Path root;

    Distribution(Path root) {
        this.root = root;
    }

    Path home() {
        return root.resolve("target/tested/quorate");
    }

    List<Path> modules() throws IOException {
        return SourceSet.of(root.resolve("packaging"), SourceSet.Scope.runtime).modules();
    }

    void assemble() throws IOException, InterruptedException {
        var jars = new ArrayList<String>();
        var libraries = Files.createDirectories(root.resolve("target/tested/jars"));
        var packaging = SourceSet.of(root.resolve("packaging"), SourceSet.Scope.runtime);
        for (var path : packaging.classPath()) {
            if (Files.isDirectory(path)) {
                var jar = libraries
                        .resolve(path.resolve("../../../..").normalize().getFileName() + "-tested.jar");
                pack(path, jar);
                jars.add(jar.toString());
            } else {
                jars.add(path.toString());
            }
        }
        var listed = libraries.resolve("class-path");
        Files.writeString(listed, String.join(":", jars));
        var status = new ProcessBuilder("sh", "packaging/assemble.sh", root.toString(), listed.toString(),
                home().toString()).directory(root.toFile()).inheritIO().start().waitFor();
        if (status != 0) {
            throw new IOException("packaging/assemble.sh exited with " + status);
        }
    }

    private static void pack(Path classes, Path jar) throws IOException {
        try (var to = new JarOutputStream(Files.newOutputStream(jar)); var files = Files.walk(classes)) {
            to.setLevel(0);
            for (var file : files.filter(Files::isRegularFile).sorted().toList()) {
                to.putNextEntry(new JarEntry(classes.relativize(file).toString())
                        .setLastModifiedTime(FileTime.fromMillis(0)));
                Files.copy(file, to);
                to.closeEntry();
            }
        }
    }
}
