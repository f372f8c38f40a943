package quorate.build;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs tests in a JVM that has their class path. The arguments are a file with JUnit's parameters, an output
 * file for test durations, and the test names.
 */
final class Runner implements TestExecutionListener {

    private static final int MAX_FRAMES = 40;
    private static final int LONGEST_NAME = 120;

    private final PrintStream out = System.out;
    private final Map<TestIdentifier, Long> started = new HashMap<>();
    /** Milliseconds by class and method. A parameterized test counts as one. */
    private final Map<String, Long> times = new TreeMap<>();
    private int passed;
    private int skipped;
    private int failed;

    private Runner() {}

    public static void main(String[] arguments) throws IOException {
        var runner = new Runner();
        runner.run(Files.readAllLines(Path.of(arguments[0])),
                List.of(arguments).subList(2, arguments.length));
        Files.write(Path.of(arguments[1]), runner.times.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey()).toList());
        System.exit(runner.report());
    }

    private void run(List<String> parameters, List<String> tests) {
        var request = LauncherDiscoveryRequestBuilder.request();
        for (var parameter : parameters) {
            var at = parameter.indexOf('=');
            request.configurationParameter(parameter.substring(0, at), parameter.substring(at + 1));
        }
        var whole = new HashSet<String>();
        var methods = new HashSet<String>();
        for (var test : tests) {
            var at = test.indexOf('#');
            request.selectors(selectClass(at < 0 ? test : test.substring(0, at)));
            (at < 0 ? whole : methods).add(test);
        }
        request.filters((PostDiscoveryFilter) test -> FilterResult.includedIf(asked(test, whole, methods)));
        LauncherFactory.create().execute(request.build(), this);
    }

    private int report() {
        if (passed + failed + skipped == 0) {
            out.println("verify: no test has that name");
            return 2;
        }
        out.println((failed == 0 ? "passed: " : "FAILED: " + failed + ", passed: ") + passed
                + (skipped == 0 ? "" : ", skipped: " + skipped));
        return failed == 0 ? 0 : 1;
    }

    private static boolean asked(TestDescriptor test, Set<String> whole, Set<String> methods) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return true;
        }
        var outer = method.getClassName().replaceFirst("\\$.*", "");
        return whole.contains(outer) || methods.contains(outer + "#" + method.getMethodName());
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        skipped++;
        out.println("skipped: " + name(test) + ": " + reason);
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        started.put(test, System.nanoTime());
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        var began = started.remove(test);
        var millis = began == null ? 0 : (System.nanoTime() - began) / 1_000_000;
        if (test.isTest()) {
            times.merge(place(test), millis, Long::sum);
        }
        switch (result.getStatus()) {
            case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
            case ABORTED -> {
                skipped++;
                out.println("skipped: " + name(test) + ": "
                        + result.getThrowable().map(Throwable::getMessage).orElse(""));
            }
            case FAILED -> {
                failed++;
                out.println("\nFAILED: " + name(test) + " (" + millis + " ms)");
                result.getThrowable().ifPresent(thrown -> out.println(trimmedTrace(thrown)));
            }
        }
    }

    /** The test's class and method, or its display name if it is not a method. */
    private static String place(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getClassName().replaceFirst(".*\\.", "") + "#" + method.getMethodName()
                : firstLine(test.getDisplayName());
    }

    private static String name(TestIdentifier test) {
        var place = place(test);
        var shown = firstLine(test.getDisplayName());
        return shown.equals(place) || place.endsWith("#" + shown.replaceFirst("\\(.*", ""))
                ? place
                : place + " " + shown;
    }

    private static String firstLine(String name) {
        var line = name.lines().findFirst().orElse("");
        return line.length() > LONGEST_NAME ? line.substring(0, LONGEST_NAME) + "..." : line;
    }

    /** The trace without the frames of JUnit and the JDK below the test. */
    private static String trimmedTrace(Throwable thrown) {
        var lines = new ArrayList<String>();
        var seen = new HashSet<Throwable>();
        var cause = thrown;
        while (cause != null && seen.add(cause)) {
            lines.add((lines.isEmpty() ? "" : "caused by ") + cause);
            var frames = 0;
            for (var frame : cause.getStackTrace()) {
                var type = frame.getClassName();
                if (!type.startsWith("org.junit.") && !type.startsWith("java.") && !type.startsWith("jdk.")
                        && frames++ < MAX_FRAMES) {
                    lines.add("    at " + frame);
                }
            }
            cause = cause.getCause();
        }
        return String.join("\n", lines);
    }
}
