package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the links in the documents and the length of the design pages. */
class DocumentationTest {

    private static final Path ROOT = Path.of("..");
    /** A relative link: its file and its anchor. Either can be empty. */
    private static final Pattern LINK = Pattern.compile("\\]\\(([\\w./-]*)#?([\\w-]*)\\)");

    @Test
    void everyLinkHasATarget() throws IOException {
        var broken = new ArrayList<String>();
        for (var place : List.of("README.md", "docs", "config-examples")) {
            for (var page : pages(place)) {
                brokenLinks(page).forEach(link -> broken.add(page + ": " + link));
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void theIndexesListEveryPageAndExample() throws IOException {
        for (var folder : List.of("start", "operate", "reference")) {
            assertThat(pages("docs/" + folder)).allSatisfy(page -> assertThat(ROOT.resolve("docs/README.md"))
                    .content().contains("](" + folder + "/" + page.getFileName() + ")"));
        }
        try (var folders = Files.list(ROOT.resolve("config-examples"))) {
            assertThat(folders.filter(Files::isDirectory))
                    .allSatisfy(example -> assertThat(ROOT.resolve("config-examples/README.md")).content()
                            .contains("](" + example.getFileName() + ")"));
        }
    }

    @Test
    @Tag("clusters")
    void theSiteIsBuiltWithASearchAndFetchesNothing(@TempDir Path folder)
            throws IOException, InterruptedException {
        var build = new ProcessBuilder(ROOT.resolve("bin/site").toString(), folder.resolve("html").toString())
                .redirectErrorStream(true).start();
        var said = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(build.waitFor()).as(said).isZero();
        assertThat(folder.resolve("html/search/search_index.json")).content().contains("pulled plug");
        assertThat(folder.resolve("html/docs/start/concepts.html")).content().contains("silence.svg")
                .doesNotContainPattern("<(script|link)[^>]*(src|href)=\"(https?:)?//");
    }

    @Test
    void findsAMissingFileAndAMissingHeading(@TempDir Path folder) throws IOException {
        var page = Files.writeString(folder.resolve("a.md"),
                "# One: two\n[1](a.md) [2](#one-two) [3](b.md) [4](a.md#three)");

        assertThat(brokenLinks(page)).containsExactly("](b.md)", "](a.md#three)");
    }

    @Test
    void thePagesOfThePartsHaveFewerThan150Lines() throws IOException {
        assertThat(pages("docs/design")).filteredOn(page -> !page.endsWith("simulation.md")
                && !page.endsWith("faults.md")).isNotEmpty().allSatisfy(
                        page -> assertThat(Files.readAllLines(page).size()).isLessThan(150));
    }

    @Test
    void sourcesCiteOnlyPagesOfTheProjectAndUseNoRetiredWords() throws IOException {
        var suspect = Pattern.compile("(?i)\\b(docs/[-\\w/.]+\\.md|design\\.md|(decision|story) \\d\\d+"
                + "|heirloom|survey|deeds|the hands)\\b");
        var found = new ArrayList<String>();
        for (var file : TidyTest.sources()) {
            suspect.matcher(Files.readString(file)).results()
                    .filter(match -> !file.endsWith("DocumentationTest.java")
                            && !Files.exists(ROOT.resolve(match.group())))
                    .forEach(match -> found.add(file.getFileName() + ": " + match.group()));
        }

        assertThat(found).isEmpty();
    }

    private static List<Path> pages(String place) throws IOException {
        try (var files = Files.walk(ROOT.resolve(place))) {
            return files.filter(file -> file.toString().endsWith(".md")).sorted().toList();
        }
    }

    private static List<String> brokenLinks(Path page) throws IOException {
        var broken = new ArrayList<String>();
        for (var link : LINK.matcher(Files.readString(page)).results().toList()) {
            var target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
            var anchor = link.group(2);
            if (!Files.exists(target) || !(anchor.isEmpty() || anchors(target).contains(anchor))) {
                broken.add(link.group());
            }
        }
        return broken;
    }

    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream().filter(line -> line.startsWith("#"))
                .map(line -> line.replaceAll("[^\\w -]", "").strip().replace(' ', '-'))
                .map(anchor -> anchor.toLowerCase(Locale.ROOT)).toList();
    }
}
