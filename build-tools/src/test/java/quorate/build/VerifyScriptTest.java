package quorate.build;

import static org.assertj.core.api.Assertions.assertThat;
import static quorate.build.TagsTest.ROOT;
import static quorate.build.TagsTest.found;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ./verify} with its table, beside stand-ins that print how they were called. */
class VerifyScriptTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void makeCheckout() throws IOException {
        assertThat(type("""
                set -e
                lab=crmsh/src/main/resources/org/quorate/crmsh/lab
                mkdir -p bin config $lab packaging/src/dist/lib target/packages
                cp "$0/verify" . && cp "$0/config/commands.txt" "$0/config/times.awk" config
                cat >crm <<'END'
                #!/bin/sh
                echo "${0##*/} $*" $(env | grep ^QUORATE_ | sort)
                [ ! -e "meanwhile-${0##*/}" ] || . "./meanwhile-${0##*/}"
                END
                chmod +x crm
                for name in test maven release package test-servers script-linters java; do
                    cp crm bin/$name
                done
                printf '#!/bin/sh\\necho "earlier/$1"' >bin/build-earlier
                printf '#!/bin/sh\\ncat user 2>/dev/null || echo 0' >bin/id
                printf '#!/bin/sh\\nmkdir target/clone && cp crm target/clone' >bin/git
                chmod +x bin/*
                for module in crm-core crm-membership; do
                    mkdir -p $module/target/quick/pit-reports
                    touch $module/target/quick/pit-reports/mutations.csv config/mutants.awk config/mutants.txt
                done
                echo 'echo "$*" >>needs' >$lab/packages.sh
                echo 'find_jdk() { jdk=.; }' >packaging/src/dist/lib/jdk.sh""")).isEmpty();
    }

    private String type(String lines) throws IOException {
        var shell = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH\n" + lines, ROOT.toString())
                .directory(folder.toFile()).redirectErrorStream(true);
        shell.environment().keySet().removeIf(name -> name.startsWith("QUORATE_"));
        return new String(shell.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /** The flags of each part of a release. */
    private static List<String> parts() throws IOException {
        return found("(?m)^[^#|]+\\|[^|]*\\|[^|]*\\|([^|]*)\\|",
                Files.readString(ROOT.resolve("config/release.txt")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                                       | maven -B -ntp verify
            --clusters                 | -Pclusters verify QUORATE_EARLIER=earlier/
            --test A B#c               | test A B#c
            --quick ./crmsh/           | test --quick crmsh
            --seeds 5 --nodes 2+1      | simulation.Search --seeds 5 --nodes 2+1
            --storm 0 --shape pair --from 7 | QUORATE_MINUTES=0 QUORATE_SEED=7 QUORATE_SHAPE=pair
            --faults 'move Isolated'   | PairFaultsIT QUORATE_FAULTS=move Isolated
            --faults few               | PairFaultsIT DelayIT QUORATE_FAULTS=few
            --pair                     | test PairTrial QUORATE_RUNS=10
            --pair 2 disk              | test WitnessTrial QUORATE_RUNS=2 QUORATE_WITNESS=disk
            --compare quorate          | test ConversationsTrial QUORATE_COMPARE=quorate
            --compare database power   | EventsTrial QUORATE_COMPARE=database power
            --compare machines quorate | test MachinesTrial QUORATE_COMPARE=quorate
            """)
    void aCommandRunsWhatItsRowSays(String arguments, String call) throws IOException {
        assertThat(type("RUNS=99 ./verify " + (arguments == null ? "" : arguments) + "; echo exit $?"))
                .contains(call).endsWith("exit 0\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --strom 5                | unknown option '--strom'
            --storm                  | --storm needs its MINUTES
            --storm 5 --from         | takes as SEED a number
            --storm 5 --shape square | not 'square'
            --storm 5 '*'            | '*' does not fit: ./verify --storm MINUTES [--from SEED]
            --soak 5                 | from 30 to 999
            --pair '$(id)'           | not '$(id)'
            --keys now               | 'now' does not fit
            --test                   | --test needs its CLASS
            --clusters               | --clusters needs root
            """)
    void aMistakeGetsOneLineAndRunsNothing(String arguments, String words) throws IOException {
        assertThat(type("echo 1000 >user; ./verify " + arguments + "; echo exit $?")).contains(words)
                .hasLineCount(2).endsWith("exit 2\n");
        assertThat(folder.resolve("needs")).doesNotExist();
    }

    @Test
    void theFirstLayerNeedsNoRootAndNoPackage() throws IOException {
        assertThat(type("echo 1000 >user; ./verify")).endsWith("verify: all passed\n");
        assertThat(folder.resolve("needs")).doesNotExist();
    }

    @Test
    void aFailedLayerFailsAndNamesItsSkippedTestsAndSlowestClasses() throws IOException {
        var said = type("""
                mkdir -p m/target/surefire-reports
                cat >meanwhile-maven <<'END'
                sleep 0.05
                printf '%s\\n' '<testsuite name="a.ATest" time="1,200.5">' \\
                    '  <testcase name="holds(int)[1]" classname="a.ATest" time="7">' \\
                    '    <skipped message="no disk"/>' >m/target/surefire-reports/TEST-a.xml
                exit 1
                END
                ./verify; echo exit $?""");

        assertThat(said).contains("skipped: ATest#holds: no disk\n").endsWith("1200.5 s  ATest\nexit 1\n");
        assertThat(folder.resolve("target/times/first.txt")).content().contains("7.0 s  ATest#holds");
    }

    @Test
    void aComparisonGoesOnAfterAFailureAndFails() throws IOException {
        assertThat(type("echo '[ $1 != MachinesTrial ]' >meanwhile-test; ./verify --compare pair; echo $?"))
                .contains("AddressTrial").endsWith("\n1\n");
    }

    /** The articles that {@code ArticlesTrial} reads are not ours to keep. */
    @Test
    void aReleaseRunsEveryLayerAndEveryTrial() throws IOException {
        var said = type(String.join("\n", parts().stream().map(flags -> "./verify " + flags
                .replace("SEED", "1") + "; [ $? != 2 ] || echo refused:" + flags).toList()));
        var trials = TagsTest.testSources().stream().map(file -> file.getFileName().toString())
                .filter(name -> name.endsWith("Trial.java")).map(name -> name.replace(".java", ""));

        assertThat(said).contains("-ntp verify", "-Pclusters verify", "-Prelease verify")
                .doesNotContain("refused:");
        assertThat(trials.filter(name -> !found("(\\w+Trial)", said).contains(name)))
                .containsExactly("ArticlesTrial");
        assertThat(Files.readString(folder.resolve("needs")).split("\\s+"))
                .allMatch(need -> need.matches("\\./verify|[^:@]+:[-a-z0-9]+"));
    }

    @Test
    void everyLongTestIsInAPart() throws IOException {
        var asked = parts().stream().map(flags -> flags.strip().split(" ", -1)[0]).toList();

        assertThat(found("(?m)^\\./verify (--\\w+)", type("./verify --help")).stream()
                .filter(flag -> !asked.contains(flag))).as("the flags that prove no promise")
                .containsExactlyInAnyOrder("--release", "--quick", "--test", "--minutes", "--replay",
                        "--coverage");
    }

    @Test
    void everyArgumentAndSetHasItsRow() throws IOException {
        var table = Files.readString(folder.resolve("config/commands.txt"));
        var usages = String.join("\n", found("(?m)^(\\./verify.*?) \\| ", table));

        assertThat(found("\\b([A-Z]+)\\b(?!\\.\\.\\.)", usages))
                .isSubsetOf(found("(?m)^(?:--\\w+ )?([A-Z]+) \\| ", table));
        assertThat(found(" (@\\w+)", table.replaceAll("(?m)^#.*", "")))
                .isSubsetOf(found("(?m)^(@\\w+) \\| ", table));
    }
}
