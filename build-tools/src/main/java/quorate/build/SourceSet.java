package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A module's main or test sources, with their output folder and class path. */
record SourceSet(Path module, Scope scope, List<Path> classPath) {

    /** The main and test parts of a module, named like Maven's folders, and its runtime class path. */
    enum Scope {

        main("classes"), test("test-classes"), runtime("classes");

        private final String classes;

        Scope(String classes) {
            this.classes = classes;
        }
    }

    /** Ends like Maven's folder, because ArchUnit recognizes test classes by their path. */
    private static final String CLASSES = "target/tested/target";

    SourceSet {
        classPath = List.copyOf(classPath);
    }

    /** A source set with the class path that Maven reported. */
    static SourceSet of(Path module, Scope scope) throws IOException {
        var listed = module.resolve("target/class-path").resolve(scope.name());
        var classPath = new ArrayList<Path>();
        if (scope == Scope.test) {
            classPath.add(classes(module, Scope.main));
        }
        for (var entry : Files.readString(listed).strip().split(":", -1)) {
            if (entry.isEmpty() || entry.endsWith(".pom")) {
                continue;
            }
            var path = Path.of(entry);
            // Maven lists another module as target/quick/classes.
            classPath.add(path.endsWith("target/quick/classes")
                    ? classes(path.resolve("../../..").normalize(), Scope.main)
                    : path);
        }
        return new SourceSet(module, scope, classPath);
    }

    private static Path classes(Path module, Scope scope) {
        return module.resolve(CLASSES).resolve(scope.classes);
    }

    Path sources() {
        return module.resolve("src").resolve(scope.name()).resolve("java");
    }

    Path classes() {
        return classes(module, scope);
    }

    /** The file that records the sources of each class. */
    Path record() {
        return module.resolve(CLASSES).resolve(scope + ".txt");
    }

    /** The modules whose main classes this one uses. */
    List<Path> modules() {
        return classPath.stream().filter(path -> path.endsWith(CLASSES + "/classes"))
                .map(path -> path.resolve("../../../..").normalize()).toList();
    }
}
