package quorate.build;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles a source set incrementally: the changed files and their dependents. They are marked on disk before
 * the compiler starts, so an error or a kill leaves no stale class that looks current.
 */
final class Compilation {

    private static final List<String> OPTIONS = List.of("-parameters", "-XDstringConcat=inline", "-proc:none",
            "-g",
            "-nowarn", "-XDcompilePolicy=simple", "-implicit:none", "-Xmaxerrs", "50");

    private final SourceSet set;
    /** The key of a valid record: the options and the class path, with the size and age of each jar. */
    private final String key;
    private final Map<String, String> upstream;
    private final Map<String, String> texts = new TreeMap<>();

    private Compilation(SourceSet set, Map<String, String> upstream) throws IOException {
        this.set = set;
        this.upstream = upstream;
        var jars = new StringBuilder("2 ").append(OPTIONS).append(System.getProperty("java.vm.version"));
        for (var path : set.classPath()) {
            jars.append(' ').append(path);
            if (!path.endsWith("classes")) {
                jars.append(Files.size(path)).append(Files.getLastModifiedTime(path));
            }
        }
        this.key = Digest.of(jars.toString());
    }

    /** Brings the classes up to date. {@code upstream} has the shapes of the classes that they may use. */
    static Outcome of(SourceSet set, Map<String, String> upstream) throws IOException {
        return new Compilation(set, upstream).run();
    }

    /** The result: the class shapes and the number of compiled files, or the compiler's errors. */
    record Outcome(Map<String, String> shapes, int compiled, List<String> errors) {}

    private Outcome run() throws IOException {
        readTexts();
        var made = CompilationRecord.read(set.record(), key);
        if (made.sources.isEmpty()) {
            Folders.delete(set.classes());
        }
        Files.createDirectories(set.classes());
        mark(made);
        made.compare(shapes(made), texts, Set.of());
        var compiled = 0;
        while (true) {
            var stale = new TreeSet<String>();
            texts.forEach((path, text) -> {
                var source = made.sources.get(path);
                if (source == null || !source.text().equals(Digest.of(text))) {
                    stale.add(path);
                }
            });
            if (stale.isEmpty()) {
                return new Outcome(shapes(made), compiled, List.of());
            }
            made.write(key);
            var errors = compile(stale, made);
            if (!errors.isEmpty()) {
                return new Outcome(Map.of(), compiled, errors);
            }
            compiled += stale.size();
            made.compare(shapes(made), texts, stale);
            made.write(key);
        }
    }

    private void readTexts() throws IOException {
        if (Files.isDirectory(set.sources())) {
            try (var files = Files.walk(set.sources())) {
                for (var file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    texts.put(set.sources().relativize(file).toString(), Files.readString(file));
                }
            }
        }
    }

    private Map<String, String> shapes(CompilationRecord made) {
        var shapes = new HashMap<>(upstream);
        shapes.putAll(made.ownShapes());
        return shapes;
    }

    private boolean isMissing(String name) {
        return !Files.exists(classFile(name));
    }

    /** Removes deleted sources and their classes. A new source may shadow an existing name. */
    private void mark(CompilationRecord made) throws IOException {
        for (var source : Map.copyOf(made.sources).entrySet()) {
            if (!texts.containsKey(source.getKey())) {
                deleteClasses(source.getValue().classes());
                made.sources.remove(source.getKey());
            }
        }
        made.sources.replaceAll((_, source) -> source.classes().stream().anyMatch(this::isMissing)
                ? source.stale()
                : source);
        var added = texts.keySet().stream().filter(path -> !made.sources.containsKey(path))
                .map(path -> path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length()))
                .toList();
        if (!added.isEmpty()) {
            made.sources.replaceAll((path, source) -> {
                var text = texts.getOrDefault(path, "");
                return added.stream().anyMatch(text::contains) ? source.stale() : source;
            });
        }
    }

    private void deleteClasses(Collection<String> names) throws IOException {
        for (var name : names) {
            Files.deleteIfExists(classFile(name));
        }
    }

    private Path classFile(String name) {
        return set.classes().resolve(name.replace('.', '/') + ".class");
    }

    private List<String> compile(Set<String> stale, CompilationRecord made) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var problems = new DiagnosticCollector<JavaFileObject>();
        try (var files = compiler.getStandardFileManager(problems, null, null)) {
            files.setLocationFromPaths(javax.tools.StandardLocation.CLASS_OUTPUT, List.of(set.classes()));
            var classPath = new ArrayList<Path>();
            classPath.add(set.classes());
            classPath.addAll(set.classPath());
            files.setLocationFromPaths(javax.tools.StandardLocation.CLASS_PATH, classPath);
            var outputs = new Outputs(files);
            var units = files
                    .getJavaFileObjectsFromPaths(stale.stream().map(set.sources()::resolve).toList());
            var task = (JavacTask) compiler.getTask(null, outputs, problems, OPTIONS, null, units);
            var packages = packages();
            var uses = new Uses(Trees.instance(task), packages::contains);
            task.addTaskListener(uses);
            if (!task.call()) {
                return problems.getDiagnostics().stream().filter(it -> it.getKind() == Diagnostic.Kind.ERROR)
                        .map(Diagnostic::toString).toList();
            }
            for (var path : stale) {
                record(path, outputs, uses, made);
            }
            return List.of();
        }
    }

    private void record(String path, Outputs outputs, Uses uses, CompilationRecord made) throws IOException {
        var source = set.sources().resolve(path).toUri();
        var names = outputs.made.getOrDefault(source, Set.of());
        var bytes = new ArrayList<byte[]>();
        for (var name : names) {
            bytes.add(Files.readAllBytes(classFile(name)));
        }
        var before = made.sources.get(path);
        if (before != null) {
            var gone = new HashSet<>(before.classes());
            gone.removeAll(names);
            deleteClasses(gone);
        }
        made.sources.put(path,
                new CompilationRecord.Source(Digest.of(texts.getOrDefault(path, "")), Shape.of(bytes),
                        new TreeSet<>(names), new TreeSet<>(uses.of(source))));
    }

    private Set<String> packages() {
        var packages = new HashSet<String>();
        for (var name : upstream.keySet()) {
            packages.add(name.substring(0, Math.max(0, name.lastIndexOf('.'))));
        }
        for (var path : texts.keySet()) {
            packages.add(path.substring(0, Math.max(0, path.lastIndexOf('/'))).replace('/', '.'));
        }
        return packages;
    }

    /** Records which classes each source produces. */
    private static final class Outputs extends ForwardingJavaFileManager<StandardJavaFileManager> {

        private final Map<java.net.URI, Set<String>> made = new HashMap<>();

        Outputs(StandardJavaFileManager files) {
            super(files);
        }

        @Override
        public JavaFileObject getJavaFileForOutput(JavaFileManager.Location location, String name,
                JavaFileObject.Kind kind, FileObject sibling) throws IOException {
            made.computeIfAbsent(sibling.toUri(), _ -> new TreeSet<>()).add(name);
            return super.getJavaFileForOutput(location, name, kind, sibling);
        }
    }
}
