package quorate.build;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone, NullAway and the compiler's warnings on a few compilable sources, with Maven's settings.
 */
final class Checks {

    private final Path root;
    private final List<String> options;
    private final CheckedDigests passed;

    Checks(Path root) throws IOException {
        this.root = root;
        this.options = new ArrayList<>(Settings.checks(root));
        this.passed = CheckedDigests.read(root.resolve("target/tested/checked"),
                Digest.of(options.toString()));
        options.addAll(List.of("-proc:none", "-implicit:none"));
    }

    /** Checks the files that belong to the source set and have not passed before. */
    List<String> problems(SourceSet set, List<Path> files) throws IOException {
        var unchecked = new ArrayList<Path>();
        for (var file : files) {
            if (file.startsWith(set.sources()) && !passed.has(Files.readString(file))) {
                unchecked.add(file);
            }
        }
        if (unchecked.isEmpty()) {
            return List.of();
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        var found = new DiagnosticCollector<JavaFileObject>();
        try (var manager = compiler.getStandardFileManager(found, null, null)) {
            manager.setLocationFromPaths(StandardLocation.CLASS_PATH,
                    Stream.concat(Stream.of(set.classes()), set.classPath().stream()).toList());
            manager.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, SourceSet
                    .of(root.resolve("build-tools"), SourceSet.Scope.test).classPath());
            var units = manager.getJavaFileObjectsFromPaths(unchecked);
            ((JavacTask) compiler.getTask(null, manager, found, options, null, units)).analyze();
        }
        var problems = found.getDiagnostics().stream().filter(it -> it.getKind() != Diagnostic.Kind.NOTE)
                .map(Diagnostic::toString).toList();
        if (problems.isEmpty()) {
            for (var file : unchecked) {
                passed.add(Files.readString(file));
            }
            passed.write();
        }
        return problems;
    }
}
