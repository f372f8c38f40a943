package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds test classes by simple or full name, with or without a method. */
final class Tests {

    private static final int SUGGESTIONS = 5;
    private static final int LARGEST_PART = 25;

    /** The packages that take minutes: simulations, and tests that start voters with real logs. */
    private static final List<String> SLOW = List.of(".simulation.", ".membership.assembly.",
            ".ObjectWitnessTest");

    /** Maps the full name of each test class to its module. */
    private final Map<String, Path> classes = new TreeMap<>();

    Tests(List<Path> modules) throws IOException {
        for (var module : modules) {
            var sources = module.resolve("src/test/java");
            if (Files.isDirectory(sources)) {
                try (var files = Files.walk(sources)) {
                    files.map(file -> sources.relativize(file).toString())
                            .filter(file -> file.endsWith(".java"))
                            .forEach(file -> classes.put(
                                    file.substring(0, file.length() - ".java".length()).replace('/', '.'),
                                    module));
                }
            }
        }
    }

    /** The reason why the named test cannot be run, if any. */
    Optional<String> problem(String asked) {
        var found = matches(asked);
        if (found.size() == 1) {
            return Optional.empty();
        }
        if (found.size() > 1) {
            return Optional
                    .of("several test classes are called " + type(asked) + ": " + String.join(", ", found));
        }
        var near = classes.keySet().stream().map(Tests::simple)
                .filter(name -> !stem(name).equals(name))
                .distinct()
                .sorted(Comparator.comparingInt(name -> distance(stem(simple(type(asked))), stem(name))))
                .limit(SUGGESTIONS).toList();
        return Optional.of("there is no test class " + type(asked) + "; near it: " + String.join(", ", near));
    }

    static boolean isIntegration(String asked) {
        return type(asked).endsWith("IT") || type(asked).endsWith("Trial");
    }

    /** Groups the named tests into one JVM per module. */
    List<TestRun.Part> byModule(List<String> asked) {
        var parts = new LinkedHashMap<Path, List<String>>();
        for (var test : asked) {
            var at = test.indexOf('#');
            var type = matches(test).getFirst();
            parts.computeIfAbsent(classes.getOrDefault(type, Path.of("")), _ -> new ArrayList<>())
                    .add(type + (at < 0 ? "" : test.substring(at)));
        }
        return parts.entrySet().stream().map(part -> new TestRun.Part(part.getKey(), part.getValue()))
                .toList();
    }

    /** All tests except slow ones and those with real clusters, in batches of one JVM each. */
    List<TestRun.Part> quick() {
        var parts = new ArrayList<TestRun.Part>();
        for (var module : new TreeSet<>(classes.values())) {
            var quick = classes.entrySet().stream().filter(entry -> entry.getValue().equals(module))
                    .map(Map.Entry::getKey)
                    .filter(name -> name.endsWith("Test") && SLOW.stream().noneMatch(name::contains))
                    .toList();
            for (int from = 0; from < quick.size(); from += LARGEST_PART) {
                parts.add(new TestRun.Part(module,
                        quick.subList(from, Math.min(quick.size(), from + LARGEST_PART))));
            }
        }
        return parts;
    }

    private List<String> matches(String asked) {
        var type = type(asked);
        return classes.keySet().stream().filter(name -> name.equals(type) || name.endsWith("." + type))
                .toList();
    }

    private static String type(String asked) {
        var at = asked.indexOf('#');
        return at < 0 ? asked : asked.substring(0, at);
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static String stem(String name) {
        return name.replaceFirst("(Tests?|IT)$", "");
    }

    /** The edit distance. A name that contains the other counts as close. */
    private static int distance(String one, String other) {
        var left = one.toLowerCase(Locale.ROOT);
        var right = other.toLowerCase(Locale.ROOT);
        var row = new ArrayList<Integer>();
        for (var i = 0; i <= right.length(); i++) {
            row.add(i);
        }
        for (var i = 1; i <= left.length(); i++) {
            var diagonal = row.getFirst();
            row.set(0, i);
            for (var j = 1; j <= right.length(); j++) {
                var change = diagonal + (left.charAt(i - 1) == right.charAt(j - 1) ? 0 : 1);
                diagonal = row.get(j);
                row.set(j, Math.min(change, Math.min(diagonal, row.get(j - 1)) + 1));
            }
        }
        return right.contains(left) || left.contains(right) ? row.getLast() / 4 : row.getLast();
    }
}
