package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After any edit, incremental compilation gives the same classes as a full one. */
class CompilationTest {

    @TempDir
    private Path root;
    private SourceSet main;
    private SourceSet test;

    @BeforeEach
    void twoSourceSets() throws IOException {
        main = new SourceSet(root.resolve("module"), SourceSet.Scope.main, List.of());
        test = new SourceSet(root.resolve("module"), SourceSet.Scope.test, List.of(main.classes()));
        write(main, "a/Base.java", "package a; public class Base { public static final int SIZE = 1; }");
        write(main, "a/Middle.java", "package a; public class Middle extends Base { }");
        write(main, "a/Lone.java", "package a; class Lone { }");
        write(test, "a/User.java", "package a; class User { String size() { return \"\" + Middle.SIZE; } }");
        assertThat(compile()).isEqualTo("3 and 1");
    }

    @Test
    void compilesNothingThatIsUpToDate() throws IOException {
        assertThat(compile()).isEqualTo("0 and 0");
    }

    @Test
    void compilesOneFileWhenOthersCannotSeeTheEdit() throws IOException {
        write(main, "a/Base.java", """
                package a;
                public class Base { public static final int SIZE = 1; private int unseen() { return 2; } }
                """);

        assertThat(compile()).isEqualTo("1 and 0");
    }

    @Test
    void followsAnInlinedConstantThroughASubclassIntoAnotherSourceSet() throws IOException {
        write(main, "a/Base.java", "package a; public class Base { public static final int SIZE = 7; }");

        assertThat(compile()).isEqualTo("2 and 1");
        assertThat(Files.readString(test.classes().resolve("a/User.class"),
                java.nio.charset.StandardCharsets.ISO_8859_1)).contains("7");
    }

    @Test
    void refusesTheUserOfADeletedClassUntilItIsMended() throws IOException {
        Files.delete(main.sources().resolve("a/Middle.java"));

        assertThat(compile()).contains("cannot find symbol");
        assertThat(compile()).as("the second time").contains("cannot find symbol");
        assertThat(main.classes().resolve("a/Middle.class")).doesNotExist();

        write(test, "a/User.java", "package a; class User { String size() { return \"\" + Base.SIZE; } }");

        assertThat(compile()).isEqualTo("0 and 1");
    }

    @Test
    void refusesTheUserOfAMethodThatIsGoneThoughTheUserWasNotEdited() throws IOException {
        write(main, "a/Base.java", "package a; public class Base { }");

        assertThat(compile()).contains("cannot find symbol");
    }

    @Test
    void letsANewClassShadowALibraryClass() throws IOException {
        write(main, "a/String.java", "package a; class String { }");

        assertThat(compile()).contains("incompatible types");
    }

    @Test
    void deletesTheClassesThatASourceNoLongerHas() throws IOException {
        write(main, "a/Lone.java", "package a; class Lone { class Inner { } }");
        compile();
        assertThat(main.classes().resolve("a/Lone$Inner.class")).exists();

        write(main, "a/Lone.java", "package a; class Lone { }");
        compile();

        assertThat(main.classes().resolve("a/Lone$Inner.class")).doesNotExist();
    }

    @Test
    void compilesAllAfterItsRecordIsLostOrCut() throws IOException {
        var lines = Files.readAllLines(main.record());
        Files.write(main.record(), lines.subList(0, lines.size() - 1));

        assertThat(compile()).startsWith("3 and ");
    }

    @Test
    void recompilesDeletedClassFiles() throws IOException {
        Files.delete(main.classes().resolve("a/Middle.class"));

        assertThat(compile()).isEqualTo("1 and 0");
    }

    private static void write(SourceSet set, String file, String text) throws IOException {
        Files.createDirectories(set.sources().resolve(file).resolveSibling("."));
        Files.writeString(set.sources().resolve(file), text);
    }

    /** Compiles both source sets. Returns the number of compiled files in each, or the errors. */
    private String compile() throws IOException {
        var first = Compilation.of(main, Map.of());
        if (!first.errors().isEmpty()) {
            return first.errors().toString();
        }
        var second = Compilation.of(test, first.shapes());
        return second.errors().isEmpty()
                ? first.compiled() + " and " + second.compiled()
                : second.errors().toString();
    }
}
