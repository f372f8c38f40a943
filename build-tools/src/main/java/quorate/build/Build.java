package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Formats, compiles and checks the modules of a checkout, each source set once. */
final class Build {

    /** Compilation failed. The message holds the compiler's errors. */
    static final class Failed extends Exception {

        private static final long serialVersionUID = 1;

        Failed(List<String> errors) {
            super(String.join("\n", errors));
        }
    }

    private final Path root;
    private final List<Path> modules;

    private final Map<Path, Map<String, String>> shapes = new HashMap<>();
    private final List<SourceSet> sets = new ArrayList<>();
    private final List<String> log = new ArrayList<>();

    Build(Path root, List<Path> modules) throws IOException {
        this.root = root;
        this.modules = modules;

    }

    /** Returns and clears the progress messages. */
    List<String> drainMessages() {
        var said = List.copyOf(log);
        log.clear();
        return said;
    }

    void format(List<Path> files) throws IOException {
        for (var file : Format.files(root, files)) {
            log.add("formatted " + root.relativize(file));
        }
    }

    /** The modules' Java files that differ from upstream. */
    List<Path> edited() throws IOException, InterruptedException {
        var edited = Edited.files(root);
        if (edited.isEmpty()) {
            return all();
        }
        return edited.get().stream().filter(file -> file.toString().endsWith(".java") && Files.exists(file)
                && modules.contains(root.resolve(root.relativize(file).getName(0)))).toList();
    }

    List<Path> all() throws IOException {
        var all = new ArrayList<Path>();
        for (var module : modules) {
            if (Files.isDirectory(module.resolve("src"))) {
                try (var files = Files.walk(module.resolve("src"))) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(all::add);
                }
            }
        }
        return all;
    }

    /** Compiles a module's tests and their dependencies. */
    void compileTests(Path module) throws IOException, Failed {
        compile(SourceSet.of(module, SourceSet.Scope.test));
    }

    /** Compiles the distribution's modules and assembles it. */
    Path assemble() throws IOException, InterruptedException, Failed {
        var distribution = new Distribution(root);
        for (var module : distribution.modules()) {
            shapes(module);
        }
        distribution.assemble();
        return distribution.home();
    }

    /** Runs the static checks on those of the files that were compiled. */
    List<String> findings(List<Path> files) throws IOException {
        var checks = new Checks(root);
        var findings = new ArrayList<String>();
        for (var set : sets) {
            findings.addAll(checks.problems(set, files));
        }
        return findings;
    }

    private Map<String, String> shapes(Path module) throws IOException, Failed {
        var known = shapes.get(module);
        if (known == null) {
            known = compile(SourceSet.of(module, SourceSet.Scope.main));
            shapes.put(module, known);
        }
        return known;
    }

    private Map<String, String> compile(SourceSet set) throws IOException, Failed {
        var upstream = new TreeMap<String, String>();
        for (var module : set.modules()) {
            upstream.putAll(shapes(module));
        }
        var outcome = Compilation.of(set, upstream);
        if (!outcome.errors().isEmpty()) {
            throw new Failed(outcome.errors());
        }
        sets.add(set);
        if (outcome.compiled() > 0) {
            log.add("compiled " + outcome.compiled() + " files of " + root.relativize(set.sources()));
        }
        ResourceFiles.copy(set);
        return outcome.shapes();
    }
}
