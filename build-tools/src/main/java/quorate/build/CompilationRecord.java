package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Records the sources and dependencies of a source set's classes. Kept in a file between runs. */
final class CompilationRecord {

    /** Replaces the digest of a source that must be recompiled. No text has this digest. */
    private static final String STALE = "stale";

    /**
     * One source file as it was compiled.
     *
     * @param text digest of its text
     * @param shape digest of its visible API
     * @param classes binary names of its classes
     * @param uses outermost classes of the project that it was compiled against
     */
    record Source(String text, String shape, Set<String> classes, Set<String> uses) {

        Source stale() {
            return new Source(STALE, shape, classes, uses);
        }
    }

    private final Path file;
    final Map<String, Source> sources = new TreeMap<>();
    /** The shapes that all sources not marked stale were compiled against. */
    final Map<String, String> shapes = new TreeMap<>();

    private CompilationRecord(Path file) {
        this.file = file;
    }

    /** Reads the record. A missing file gives an empty record, so that everything is compiled. */
    static CompilationRecord read(Path file, String key) throws IOException {
        var made = new CompilationRecord(file);
        if (!Files.exists(file)) {
            return made;
        }
        var lines = Files.readAllLines(file);
        if (lines.size() < 2 || !lines.getFirst().equals(key) || !lines.getLast().equals("end")) {
            return made;
        }
        var names = new ArrayList<String>();
        for (var line : lines.subList(1, lines.size() - 1)) {
            var parts = line.split("\t", -1);
            switch (parts[0]) {
                case "shape" -> {
                    names.add(parts[1]);
                    if (!parts[2].isEmpty()) {
                        made.shapes.put(parts[1], parts[2]);
                    }
                }
                case "source" -> made.sources.put(parts[1], new Source(parts[2], parts[3],
                        new TreeSet<>(split(parts[4])), uses(parts[5], names)));
                default -> throw new IOException(file + " says " + parts[0]);
            }
        }
        return made;
    }

    private static List<String> split(String list) {
        return list.isEmpty() ? List.of() : List.of(list.split(","));
    }

    private static Set<String> uses(String list, List<String> names) {
        var uses = new TreeSet<String>();
        split(list).forEach(number -> uses.add(names.get(Integer.parseInt(number))));
        return uses;
    }

    void write(String key) throws IOException {
        var numbers = new HashMap<String, Integer>();
        var lines = new ArrayList<String>();
        lines.add(key);
        var names = new TreeSet<>(shapes.keySet());
        sources.values().forEach(source -> names.addAll(source.uses));
        for (var name : names) {
            numbers.put(name, numbers.size());
            lines.add("shape\t" + name + "\t" + shapes.getOrDefault(name, ""));
        }
        sources.forEach((path, source) -> lines.add(String.join("\t", "source", path, source.text,
                source.shape,
                String.join(",", source.classes),
                String.join(",", source.uses.stream().map(name -> "" + numbers.get(name)).toList()))));
        lines.add("end");
        Files.createDirectories(file.getParent());
        var next = file.resolveSibling(file.getFileName() + ".new");
        Files.write(next, lines);
        Files.move(next, file, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
    }

    /** The shape of each top-level class in this source set. */
    Map<String, String> ownShapes() {
        var own = new HashMap<String, String>();
        for (var source : sources.values()) {
            for (var name : source.classes) {
                if (name.indexOf('$') < 0) {
                    own.put(name, source.shape);
                }
            }
        }
        return own;
    }

    /**
     * Marks sources as stale if they use a class whose shape changed. Also marks those that mention the name
     * of a new class, which may shadow another.
     *
     * @param texts the texts of all sources
     * @param compiledTogether sources that saw the new shapes
     */
    void compare(Map<String, String> now, Map<String, String> texts, Set<String> compiledTogether) {
        var changed = new TreeSet<>(now.keySet());
        changed.addAll(shapes.keySet());
        changed.removeIf(name -> now.getOrDefault(name, "").equals(shapes.getOrDefault(name, "")));
        var added = changed.stream().filter(name -> !shapes.containsKey(name))
                .map(name -> name.substring(name.lastIndexOf('.') + 1)).toList();
        shapes.clear();
        shapes.putAll(now);
        if (changed.isEmpty()) {
            return;
        }
        sources.replaceAll((path, source) -> {
            var text = texts.getOrDefault(path, "");
            var touched = source.uses.stream().anyMatch(changed::contains)
                    || added.stream().anyMatch(text::contains);
            return touched && !compiledTogether.contains(path) ? source.stale() : source;
        });
    }
}
