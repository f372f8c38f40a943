package org.quorate.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code bin/release}, in a repository whose {@code ./verify} does what the files beside it say. */
@Tag("clusters")
class EvidenceTest {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final String COMMIT = "git add -A && "
            + "git -c user.name=t -c user.email=t@localhost commit -qm c";

    @TempDir
    private Path folder;

    @BeforeEach
    void makeRepository() throws IOException {
        type("""
                mkdir -p repository/bin repository/config repository/docs/reference && cd repository
                git init -q && cp "$0/bin/release" bin && echo target >.gitignore
                echo '  <version>1.0.0</version>' >pom.xml
                printf '%s\\n' 'a | A holds. | small | --a |' 'b | B holds. | large | --b 2 | target/b.md' \\
                    >config/release.txt
                cat >verify <<'END'
                #!/bin/sh
                echo "$1" >>../calls && echo "## 7 seeds in $PWD/target"
                [ ! -e "../killed$1" ] || kill -9 $PPID
                [ ! -e "../meanwhile$1" ] || sh "../meanwhile$1"
                [ ! -e "../fails$1" ] && sleep 0.05 && echo '| lost | 9 s |' >target/b.md
                END
                chmod +x verify
                """ + COMMIT);
    }

    private String type(String lines) throws IOException {
        var shell = new ProcessBuilder("sh", "-c", "cd repository 2>/dev/null; " + lines, ROOT.toString())
                .directory(folder.toFile()).redirectErrorStream(true).start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String page() throws IOException {
        return Files.readString(folder.resolve("repository/docs/reference").resolve("evidence.md"));
    }

    @Test
    void aKilledRunGoesOnFromItsPageAlone() throws IOException {
        type("touch ../killed--b; bin/release; rm -r target ../killed--b");
        assertThat(page()).contains("1 of 2 parts", "| b | B holds. | large | | not run |");

        assertThat(type("bin/release; echo exit $?")).endsWith("exit 0\n");

        assertThat(folder.resolve("calls")).hasContent("--a\n--b\n--b");
        assertThat(page()).contains("2 of 2 parts have passed. All results are of one commit.",
                ", alone.\n\n    ## 7 seeds in target\n\n## b\n", ", alone.\n\n| lost | 9 s |\n");
    }

    @Test
    void aFailureStandsOnThePageWithoutOldFiguresUntilItsPartPasses() throws IOException {
        assertThat(type("touch ../fails--b; bin/release; echo exit $?")).endsWith("exit 1\n");
        assertThat(page()).contains("`./verify --b 2` | **FAILED**").doesNotContain("9 s");

        type("rm ../fails--b; touch mend; " + COMMIT + "; bin/release");

        assertThat(page()).contains("2 of 2 parts have passed. The results are of 2 commits.");
    }

    @Test
    void aFailedPartNamesItsFailedTestBesideItsFigures() throws IOException {
        type("""
                cat >../meanwhile--b <<'END'
                sleep 0.05; echo '| won | 1 s |' >target/b.md
                printf 'FAILED: ATrial#holds\\nwaited in vain\\n'; seq 20
                END
                touch ../fails--b; bin/release b""");

        assertThat(page()).contains("| won | 1 s |\n\n    FAILED: ATrial#holds\n    waited in vain\n");
    }

    @Test
    void aFailedPartSaysWhatBrokeAndHowToRepeatIt() throws IOException {
        type("""
                cat >../meanwhile--a <<'END'
                printf '%s\\n' 'No harm: ip ended' 'Repeat: ./verify --storm 0 --from 7' '== seed 8: late' \\
                    'replay: ./verify --replay 8'; seq 20
                END
                touch ../fails--a; bin/release a""");

        assertThat(page()).contains("No harm: ip ended", "Repeat: ./verify --storm 0 --from 7",
                "== seed 8: late", "replay: ./verify --replay 8");
    }

    @Test
    void aFailedPartGetsNewSeedsOnlyAfterItHasPassedWithItsOwn() throws IOException {
        type("echo 'a | A holds. | small | --a --from SEED' >config/release.txt; " + COMMIT
                + "; touch ../fails--a; bin/release; rm -r target ../fails--a"
                + "; sed -i 's/--from [0-9]*/--from 7/' docs/reference/evidence.md; bin/release");
        assertThat(page()).contains("`./verify --a --from 7` | passed");

        type("bin/release a");

        assertThat(page()).containsPattern("--from \\d{16}` \\| passed");
    }

    @Test
    void aNamedPartIsRepeatedAndANewVersionBeginsAnew() throws IOException {
        type("bin/release; bin/release b; sed -i s/1.0.0/1.0.1/ pom.xml; " + COMMIT + "; bin/release a");

        assertThat(folder.resolve("calls")).hasContent("--a\n--b\n--b\n--a");
        assertThat(page()).contains("version 1.0.1", "1 of 2 parts");
    }

    @Test
    void aPartShowsOnlyItsLastLinesUnlessItFails() throws IOException {
        type("echo 'a | A holds. | small | --a | | 1' >config/release.txt; sed -i '2i echo early' verify; "
                + COMMIT + "; bin/release");
        assertThat(page()).contains("7 seeds").doesNotContain("early");

        type("touch ../fails--a; bin/release a");

        assertThat(page()).contains("early");
    }

    @Test
    void runsInTwoWorktreesShareThePartsAndThePage() throws IOException {
        type("git worktree add -q --detach ../second");
        type("echo 'cd ../second && bin/release >../said' >../meanwhile--a; bin/release");

        assertThat(folder.resolve("calls")).hasContent("--a\n--b");
        assertThat(folder.resolve("said")).content().contains("a is left to the run in another worktree");
        assertThat(page()).contains("2 of 2 parts", "beside: a.", "beside: b.").doesNotContain("alone");
    }

    @Test
    void aRunOnOlderCodeKeepsTheResultsOfPartsThatItDoesNotHave() throws IOException {
        type("git worktree add -q --detach ../second");
        type("printf '%s\\n' 'c | C holds. | new | --c |' 'd | D holds. | new | --d |' >>config/release.txt; "
                + COMMIT
                + "; bin/release c");

        type("../second/bin/release a");

        assertThat(page()).contains("2 of 4 parts", "`./verify --c` | passed",
                "| d | D holds. | new | | not run |");
    }

    @Test
    void readmeGetsTheHeadlinesOnlyFromThePartThatHasWrittenThem() throws IOException {
        type("""
                printf '%s\\n' top '<!-- compare: headlines -->' '' '| old |' '' '<!-- end -->' end >README.md
                mkdir -p target/compare && echo '| stale |' >target/compare/headlines.md
                echo "sleep 0.05; echo '| new |' >target/compare/headlines.md" >../meanwhile--b
                bin/release a""");
        assertThat(folder.resolve("repository/README.md")).content().contains("| old |");

        type("bin/release b");

        assertThat(folder.resolve("repository/README.md"))
                .hasContent("top\n<!-- compare: headlines -->\n\n| new |\n\n<!-- end -->\nend");
    }

    @Test
    void refusesAnUnknownPartAndCodeThatIsNotCommitted() throws IOException {
        assertThat(type("bin/release c; touch edit; bin/release")).contains("has no part 'c'",
                "committed code");
        assertThat(folder.resolve("calls")).doesNotExist();
    }
}
