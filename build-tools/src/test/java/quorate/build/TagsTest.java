package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;

/** Some layer runs each test. {@link VerifyScriptTest} checks that for the classes named {@code *Trial}. */
class TagsTest {

    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    /** In the order of their selections in {@code pom.xml}. */
    private static final List<String> LAYERS = List.of("first", "clusters", "release");

    static List<Path> testSources() throws IOException {
        var sources = new ArrayList<Path>();
        try (var modules = Files.newDirectoryStream(ROOT,
                module -> Files.isDirectory(module.resolve("src/test/java")))) {
            for (var module : modules) {
                try (var files = Files.walk(module.resolve("src/test/java"))) {
                    files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
                }
            }
        }
        return sources;
    }

    static List<String> found(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().map(match -> match.group(1)).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"unit", "it"})
    void whateverItsTagsATestIsInTheEarliestLayerThatItNames(String kind) throws IOException {
        var selections = found("<tags\\." + kind + ">(.*)<", Files.readString(ROOT.resolve("pom.xml")))
                .stream().map(text -> TagExpression.parseFrom(text.replace("&amp;", "&"))
                        .tagExpressionOrThrow(IllegalArgumentException::new))
                .toList();
        assertThat(selections).hasSameSizeAs(LAYERS);

        for (int bits : IntStream.range(0, 1 << LAYERS.size()).toArray()) {
            var tags = IntStream.range(0, LAYERS.size()).filter(layer -> (bits >> layer & 1) == 1)
                    .mapToObj(layer -> TestTag.create(LAYERS.get(layer))).toList();
            int usual = kind.equals("unit") ? 0 : 1;

            assertThat(IntStream.range(0, LAYERS.size())
                    .filter(layer -> selections.get(layer).evaluate(tags))).as("the layers of %s", tags)
                    .containsExactly(tags.isEmpty() ? usual : Integer.numberOfTrailingZeros(bits));
        }
    }

    @Test
    void everyTagIsKnown() throws IOException {
        for (var file : testSources()) {
            assertThat(found("(?m)^ *@Tag\\((.*)\\)", Files.readString(file))).as("the tags of %s", file)
                    .isSubsetOf("\"first\"", "\"clusters\"", "\"release\"", "\"alone\"");
        }
    }

    @Test
    void everyClassWithTestsHasANameThatItsModuleRuns() throws IOException {
        var hasTests = Pattern.compile("(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
        for (var file : testSources()) {
            var text = Files.readString(file);
            var name = file.getFileName().toString();
            if (hasTests.matcher(text).find() && !text.contains("abstract class ")) {
                assertThat(name).matches(".*(Test|IT|Trial)\\.java");
            }
            if (name.endsWith("IT.java")) {
                assertThat(ROOT.resolve(ROOT.relativize(file).getName(0)).resolve("pom.xml")).content()
                        .as("the module of %s", name).contains("<goal>integration-test</goal>");
            }
        }
    }
}
