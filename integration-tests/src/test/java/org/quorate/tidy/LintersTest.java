package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the linter of each language on all its files, but for those in {@code config/lint-exempt.txt}. */
@Tag("clusters")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class LintersTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Set<String> NO_SOURCES = Set.of(".git", "target", "node_modules");
    private static final String FROM_NPM = "bin/script-linters && target/linters/node_modules/.bin/";

    /** A file is in a language if its name or its text begins to match. The command gets the files. */
    enum Language {

        /** Many files are sourced, and do not say that they are POSIX. */
        SHELL(".*\\.sh$", "#!.*\\bsh\\b|(#.*\n)*# shellcheck shell=sh", "shellcheck -x --shell=sh \"$@\""),
        /** Only completion needs bash. */
        BASH(".*\\.bash$", "#!.*\\bbash\\b|(#.*\n)*# shellcheck shell=bash", "shellcheck -x \"$@\""),
        /** Programs and modules. */
        PERL(".*\\.p[lm]$", "#!.*\\bperl", "perlcritic --quiet \"$@\""),
        /** It has the columns of our Java. */
        PYTHON(".*\\.py$", "#!.*\\bpython", "flake8 --max-line-length 110 \"$@\""),
        /** The page's scripts, and those for Node.js. */
        JAVASCRIPT(".*\\.[cm]?js$", "#!.*\\bnode\\b",
                FROM_NPM + "eslint -c target/linters/eslint.config.js \"$@\""),
        /** The first two rules end the program before any of its own has run. */
        AWK(".*\\.awk$", "#!.*awk\\b",
                "for file; do gawk --lint=no-ext -e 'BEGIN { exit } END { exit }' -f \"$file\"; done"),
        /** The linter takes a whole collection. */
        ANSIBLE("galaxy\\.yml$", "(?!)", "for file; do said=$(cd \"${file%/*}\" && "
                + "ansible-lint --offline roles 2>&1) || { echo \"$said\"; exit 1; }; done");

        private final Pattern names;
        private final Pattern beginnings;
        private final String command;

        Language(String names, String beginnings, String command) {
            this.names = Pattern.compile(names);
            this.beginnings = Pattern.compile(beginnings);
            this.command = command;
        }

        boolean has(Path file) throws IOException {
            try (var text = Files.newInputStream(file)) {
                return names.matcher(file.getFileName().toString()).lookingAt() || beginnings
                        .matcher(new String(text.readNBytes(4096), StandardCharsets.ISO_8859_1)).lookingAt();
            }
        }

        List<String> files() throws IOException {
            var found = new ArrayList<String>();
            Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {

                @Override
                public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                    return NO_SOURCES.contains(ROOT.relativize(folder).getFileName().toString())
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                        throws IOException {
                    if (attributes.isRegularFile() && has(file)) {
                        found.add(ROOT.relativize(file).toString());
                    }
                    return FileVisitResult.CONTINUE;
                }
            });
            return found;
        }
    }

    private static List<String> exempt() throws IOException {
        return Files.readAllLines(ROOT.resolve("config/lint-exempt.txt")).stream()
                .filter(line -> !line.startsWith("#")).toList();
    }

    /** What the command prints, and its exit status unless that is 0. */
    private static String findings(String command, List<String> files)
            throws IOException, InterruptedException {
        var words = new ArrayList<>(List.of("sh", "-c", command, "sh"));
        words.addAll(files);
        var process = new ProcessBuilder(words).directory(ROOT.toFile()).redirectErrorStream(true).start();
        process.getOutputStream().close();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? said : said + "exit status " + process.exitValue();
    }

    @ParameterizedTest
    @EnumSource
    void theLinterFindsNothing(Language language) throws IOException, InterruptedException {
        var files = language.files();
        files.removeAll(exempt());

        assertThat(files).isNotEmpty();
        assertThat(findings(language.command, files)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SHELL  | new     | #!/bin/sh\\nrm $1
            SHELL  | .new    | # A part.\\n# shellcheck shell=sh\\nrm $1
            PERL   | New.pm  | open F, $ARGV[0];
            PYTHON | new     | #!/usr/bin/python3\\nimport os
            AWK    | new.awk | function unused() { return 1 }
            """)
    void aNewFileWithAFlawIsFound(Language language, String name, String text, @TempDir Path folder)
            throws IOException, InterruptedException {
        var file = Files.writeString(folder.resolve(name), text.translateEscapes() + "\n");

        assertThat(language.has(file)).isTrue();
        assertThat(findings(language.command, List.of(file.toString()))).isNotEmpty()
                .doesNotContain("not found");
    }

    @Test
    void theTypesOfThePageAgree() throws IOException, InterruptedException {
        assertThat(findings(FROM_NPM + "tsc --noEmit --strict --allowJs --checkJs --target es2020 \"$@\"",
                List.of("crm-core/src/main/resources/org/quorate/api/page/main.js"))).isEmpty();
    }

    @Test
    void everyExemptFileExists() throws IOException {
        assertThat(exempt()).allSatisfy(file -> assertThat(ROOT.resolve(file)).isRegularFile());
    }
}
