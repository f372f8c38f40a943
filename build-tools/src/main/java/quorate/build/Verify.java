package quorate.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The entry point of {@code bin/test}. The first argument is the checkout's root. Test names follow, or
 * {@code --quick} and module names.
 */
final class Verify {

    private final Build build;
    private final TestRun run;
    private final Tests tests;

    private Verify(Path root, List<Path> modules) throws IOException {
        this.build = new Build(root, modules);
        this.run = new TestRun(root);
        this.tests = new Tests(modules);
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        var root = Path.of(arguments[0]).toRealPath();
        var modules = new ArrayList<Path>();
        try (var folders = Files.newDirectoryStream(root,
                path -> Files.exists(path.resolve("target/class-path")))) {
            folders.forEach(modules::add);
        }
        modules.sort(null);
        var asked = List.of(arguments).subList(1, arguments.length);
        var verify = new Verify(root, modules);
        try {
            System.exit(asked.indexOf("--quick") == 0
                    ? verify.quick(asked.subList(1, asked.size()))
                    : verify.run(asked));
        } catch (Build.Failed e) {
            verify.build.drainMessages().forEach(System.out::println);
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }

    private int run(List<String> asked) throws IOException, InterruptedException, Build.Failed {
        var problems = asked.stream().flatMap(test -> tests.problem(test).stream()).toList();
        if (!problems.isEmpty()) {
            problems.forEach(problem -> System.err.println("verify: " + problem));
            return 2;
        }
        var edited = build.edited();
        build.format(edited);
        return run(tests.byModule(asked), edited, 1);
    }

    /** Runs the quick tests of these modules, or of all. Property tests use fewer seeds. */
    private int quick(List<String> modules) throws IOException, InterruptedException, Build.Failed {
        System.setProperty("test.property.seeds", "50");
        build.format(modules.isEmpty() ? build.all() : build.edited());
        var parts = tests.quick().stream()
                .filter(part -> modules.isEmpty() || modules.stream().anyMatch(part.module()::endsWith))
                .toList();
        return run(parts, build.edited(), Runtime.getRuntime().availableProcessors());
    }

    private int run(List<TestRun.Part> parts, List<Path> edited, int atOnce)
            throws IOException, InterruptedException, Build.Failed {
        for (var part : parts) {
            build.compileTests(part.module());
        }
        if (parts.stream().flatMap(part -> part.tests().stream()).anyMatch(Tests::isIntegration)) {
            build.assemble();
        }
        build.drainMessages().forEach(System.out::println);
        run.begin(parts, atOnce);
        var findings = build.findings(edited);
        int status = run.await();
        run.slowest().forEach(System.out::println);
        findings.forEach(System.out::println);
        return findings.isEmpty() ? status : Math.max(status, 1);
    }
}
