package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs tests as Surefire and Failsafe would, in JVMs of their own. */
final class TestRun {

    private static final int SLOWEST = 10;
    private static final long REPORT_THRESHOLD_MS = 1000;
    /** System properties with this prefix are passed on without it. */
    private static final String PASSED_ON = "test.";

    /** Tests of one module for one JVM, as full names with or without a method. */
    record Part(Path module, List<String> tests) {

        Part {
            tests = List.copyOf(tests);
        }
    }

    private final Path root;
    private final Path folder;
    private final List<Future<Integer>> running = new ArrayList<>();
    private int parts;

    TestRun(Path root) {
        this.root = root;
        this.folder = root.resolve("target/tested/run");
    }

    /** Runs up to {@code atOnce} JVMs in parallel. Their outputs are not interleaved. */
    void begin(List<Part> all, int atOnce) throws IOException {
        Folders.delete(folder);
        Files.createDirectories(folder);
        Files.write(folder.resolve("parameters"), Settings.testParameters(root).entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue()).toList());
        var workers = Executors.newFixedThreadPool(atOnce);
        for (var part : all) {
            int number = ++parts;
            running.add(workers.submit(() -> run(part, number, atOnce > 1)));
        }
        workers.shutdown();
    }

    private int run(Part part, int number, boolean quietly) throws IOException, InterruptedException {
        var jvm = new ProcessBuilder(command(part, folder.resolve(number + ".times")))
                .directory(part.module().toFile()).inheritIO();
        var said = folder.resolve(number + ".log");
        if (quietly) {
            jvm.redirectErrorStream(true).redirectOutput(said.toFile());
        }
        int status = jvm.start().waitFor();
        if (quietly) {
            synchronized (this) {
                System.out.println(root.relativize(part.module()) + ":");
                Files.copy(said, System.out);
            }
        }
        return status;
    }

    /** Waits for all JVMs and returns the worst exit status. */
    int await() throws InterruptedException {
        int worst = 0;
        for (var part : running) {
            try {
                worst = Math.max(worst, part.get());
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
        return worst;
    }

    /** One line for each of the slowest tests. Quick tests are left out. */
    List<String> slowest() throws IOException {
        var times = new TreeMap<String, Long>();
        for (int number = 1; number <= parts; number++) {
            var file = folder.resolve(number + ".times");
            if (Files.exists(file)) {
                for (var line : Files.readAllLines(file)) {
                    int at = line.indexOf(' ');
                    times.merge(line.substring(at + 1), Long.valueOf(line.substring(0, at)), Long::sum);
                }
            }
        }
        return times.entrySet().stream().filter(entry -> entry.getValue() >= REPORT_THRESHOLD_MS)
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).limit(SLOWEST)
                .map(entry -> String.format("%8.1f s  %s", entry.getValue() / 1000.0, entry.getKey()))
                .toList();
    }

    private List<String> command(Part part, Path times) throws IOException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
        command.add("-ea"); // as Surefire does
        command.addAll(Settings.jvmFlags(root));
        command.add("-Dquorate.home=" + new Distribution(root).home());
        command.add("-Dbasedir=" + part.module());
        for (var name : System.getProperties().stringPropertyNames()) {
            if (name.startsWith(PASSED_ON)) {
                command.add("-D" + name.substring(PASSED_ON.length()) + "=" + System.getProperty(name));
            }
        }
        command.addAll(List.of("-cp", classPath(part.module()), Runner.class.getName(),
                folder.resolve("parameters").toString(), times.toString()));
        command.addAll(part.tests());
        return command;
    }

    /** The module's class path, plus this program and JUnit's launcher. */
    private static String classPath(Path module) throws IOException {
        var set = SourceSet.of(module, SourceSet.Scope.test);
        var classPath = new ArrayList<String>();
        classPath.add(set.classes().toString());
        set.classPath().forEach(path -> classPath.add(path.toString()));
        for (var path : System.getProperty("java.class.path").split(":", -1)) {
            if (path.contains("junit-platform-launcher") || Files.isDirectory(Path.of(path))) {
                classPath.add(Path.of(path).toAbsolutePath().toString());
            }
        }
        return String.join(":", classPath);
    }
}
