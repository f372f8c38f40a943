package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the interactive shell in real terminals on a real cluster: typing errors, concurrent edits and node
 * failures.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class TerminalIT {

    private ClusterUnderTest test;
    private Path home;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        home = folder;
        test = ClusterUnderTest.ofThree();
        crm("configure primitive web ocf:quorate:Dummy");
        crm("configure location near web 10: n1");
    }

    @BeforeEach
    void mend() {
        test.mend();
    }

    @AfterAll
    void end() {
        test.close();
    }

    private String crm(String line) throws IOException {
        return test.crm(test.node("n1"), line.split(" ", -1)).text();
    }

    private Terminal open(String name, String command) throws IOException {
        var node = test.node(name);
        var terminal = new Terminal(home, Map.of("HOME", home.toString(), "LANG", "C.UTF-8",
                "PATH", ClusterUnderTest.HOME.resolve("bin") + ":/usr/bin:/bin",
                "QUORATE_SOCKET", test.cluster().socket(node).toString()), command);
        terminal.awaitPrompt();
        return terminal;
    }

    @Test
    void eachMistakeIsNamedAndChangesNothing() throws IOException {
        var before = crm("configure show");
        try (var terminal = open("n1", "crm configure")) {
            terminal.run("primitvie a Dummy", "did you mean 'primitive'");
            terminal.run("primitive a ocf:quorate:Dummy params fake=\"open", "error:", "quote");
            terminal.run("location far wbe 5: n2");
            terminal.run("commit", "wbe", "error:");
            terminal.run("refresh");
            terminal.run("delete web");
            terminal.enter("commit", "deleted with it", "near", "web: stop", "?");
            terminal.press("C-c");
            terminal.awaitPrompt();
        }
        assertThat(crm("configure show")).isEqualTo(before);
    }

    @Test
    void twoEditorsMergeAndNeitherLosesWorkInAConflict() throws IOException {
        try (var one = open("n1", "crm configure"); var other = open("n2", "crm configure")) {
            one.run("location first web 1: n2");
            other.run("location second web 2: n2");
            one.run("commit");
            other.run("commit");
            other.run("show", "location first", "location second");

            one.run("location same web 3: n3");
            other.run("location same web 4: n3");
            one.run("commit");
            other.run("commit", "error:", "same");
            other.run("diff", "location same web 4: n3");
        }
        assertThat(crm("configure show same")).contains("3: n3");
    }

    @Test
    void aCommitWithoutQuorumIsRefusedAndCanBeRepeated() throws IOException {
        var node = test.node("n3");
        try (var terminal = open("n3", "crm configure")) {
            terminal.run("location alone web 1: n3");
            node.cutLink();
            try {
                test.await("n3 has no quorum", ClusterUnderTest.RECOVERY, () -> !test.cluster().status(node)
                        .orElseThrow().field("quorum").flag("quorate", true));
                terminal.run("commit", "error:", "quorum");
            } finally {
                node.healLink();
            }
            test.await("n3 has quorum", ClusterUnderTest.RECOVERY, () -> test.cluster().status(node)
                    .orElseThrow().field("quorum").flag("quorate", false));
            test.mend();
            assertThat(crm("configure show")).doesNotContain("alone");

            terminal.run("commit");
            test.await("it is committed", ClusterUnderTest.RECOVERY,
                    () -> crm("configure show").contains("alone"));
        }
    }

    @Test
    void anOpenShellKeepsItsWorkWhileItsNodeFailsOver() throws IOException {
        var node = test.active("web");
        try (var terminal = open(node.name(), "crm configure")) {
            terminal.run("location kept web 0: n2");
            test.cluster().daemon(node).signal("KILL");
            test.await("web runs elsewhere", ClusterUnderTest.RECOVERY,
                    () -> test.cluster().runsOn("web").filter(other -> !other.equals(node)).isPresent());
            terminal.run("commit", "error:", "quorated");
            test.mend();

            terminal.run("commit");
            test.await("it is committed", ClusterUnderTest.RECOVERY,
                    () -> crm("configure show").contains("kept"));
        }
    }

    @Test
    void theEditorOpensAgainAfterAnError() throws IOException {
        var editor = Files.writeString(home.resolve("editor"), """
                if grep -q ^locatoin "$1"; then sed -i s/^locatoin/location/ "$1"
                else echo 'locatoin edited web 0: n2' >>"$1"; fi
                """);
        try (var terminal = open("n1", "EDITOR='sh " + editor + "' crm configure")) {
            terminal.enter("edit near", "locatoin", "again?");
            terminal.type("yes\r");
            terminal.awaitPrompt();
            terminal.run("diff", "location edited");
        }
    }

    @Test
    void ctrlCEndsAWaitAndNotTheShell() throws IOException {
        try (var terminal = open("n1", "crm")) {
            terminal.enter("status --watch", "web");
            terminal.press("C-c");
            terminal.awaitPrompt();
            terminal.run("node list", "n3");
        }
    }

    @Test
    void coloursAndPagerAreOffWithNoColor() throws IOException {
        var pager = "PAGER='sed s/^/paged:/' ";
        try (var usual = open("n1", pager + "crm"); var plain = open("n1", pager + "NO_COLOR=1 crm")) {
            usual.run("configure show web");
            assertThat(usual.screenWithColours()).contains("\u001b[33mprimitive").doesNotContain("paged:");
            usual.run("help configure", "paged:");

            plain.run("configure show web");
            assertThat(plain.screenWithColours()).contains("primitive web").doesNotContain("\u001b");
            plain.run("help configure");
            assertThat(plain.screen()).doesNotContain("paged:");
        }
    }

    @Test
    void bashCompletesFromTheLiveCluster() throws IOException {
        var script = ClusterUnderTest.HOME.resolve("share/bash-completion/completions/crm");
        var rc = Files.writeString(home.resolve("rc"), "PS1='# '\n. '" + script + "'\n");
        try (var terminal = open("n1", "bash --rcfile " + rc)) {
            terminal.type("crm -w res mig w\t");
            terminal.awaitText("crm -w res mig web");
            terminal.press("C-u");
            terminal.type("crm configure prim\tx ocf:quorate:Du\tparams fak\t1");
            terminal.awaitText("crm configure primitive x ocf:quorate:Dummy params fake=1");
        }
    }
}
