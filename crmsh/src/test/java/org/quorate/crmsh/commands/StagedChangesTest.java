package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellOptions;

/** Tests how {@code configure} verifies, loads, saves and commits changes. */
class StagedChangesTest extends ShellOnFakeDaemon {

    @Test
    void commitsAOneShotCommandWithItsTextAsTheMessage() {
        assertThat(oneShot("configure primitive c ocf:quorate:Dummy op monitor interval=5"))
                .isEqualTo(ExitStatus.DONE);

        assertThat(daemon.posted("/v1/edit")).singleElement().asString().contains("\"baseVersion\":7",
                "\"message\":\"crm configure primitive c ocf:quorate:Dummy op monitor "
                        + "interval=5\"",
                "\"key\":\"crm-");
        assertThat(edits(0)).singleElement().asString().contains("interval=5s, timeout=20s");
    }

    @Test
    void commitsTheLinesOfAFileTogetherAndGoesOnAfterAnError() {
        var shell = shell();

        var status = shell.runAll("configure\nprimitive c ocf:quorate:Dummy\nprimitve: x\ngroup h c\n");

        assertThat(status).isEqualTo(ExitStatus.USAGE);
        assertThat(daemon.posted("/v1/edit")).isEmpty();
        assertThat(shell.leave()).isEqualTo(ExitStatus.DONE);
        assertThat(edits(0)).hasSize(2);
    }

    @Test
    void asksAtThePromptWhatToDoWithUncommittedChanges() {
        screen.answering("cancel", "no");
        var shell = shell(ShellOptions.Flag.PROMPT);
        shell.runAll("configure\nproperty a=b\nup");

        assertThat(shell.isBelowRoot()).isTrue();
        shell.runAll("up");
        assertThat(shell.isBelowRoot()).isFalse();
        assertThat(screen.out).contains("+property cib-bootstrap-options: \\", "+\ta=b");
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void commitsASingleCommandAtTheRootPromptAtOnce() {
        screen.answering();
        var shell = shell(ShellOptions.Flag.PROMPT);

        shell.runAll("configure property a=b");

        assertThat(daemon.posted("/v1/edit")).hasSize(1);
        assertThat(screen.out).isEmpty();
        assertThat(shell.isBelowRoot()).isFalse();
    }

    @Test
    void showsEveryProblemAndWarningOfVerify() {
        assertThat(oneShot("configure verify")).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).containsExactly("warning: odd", "warning: primitive a: has no monitor, so the "
                + "cluster chooses one; add: op monitor interval=10s", "error: primitive a: bad");
        assertThat(daemon.posted("/v1/verify")).containsExactly("{\"everywhere\":true}");
    }

    @Test
    void listsEveryProblemOfAFileAndLoadsNothing(@TempDir Path folder) throws IOException {
        var file = folder.resolve("x.crm");
        Files.writeString(file, """
                primitive
                gruop g a
                primitive p ocf:quorate:Dumy
                primitive q ocf:quorate:Dummy params stat
                group h q nothere
                """);

        assertThat(oneShot("configure load update " + file)).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).containsExactly("error: line 1, column 10: primitive: an id is missing",
                "error: line 2, column 1: unknown statement 'gruop'; did you mean 'group'?",
                "error: line 3, column 13: primitive p: there is no agent 'ocf:quorate:Dumy' here;"
                        + " did you mean 'ocf:quorate:Dummy'?",
                "error: line 4, column 38: primitive: expected NAME=VALUE, got 'stat'",
                "error: line 5, column 11: group h: there is no resource 'nothere'");
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void reportsAMistypedAgentAndOperationTogether() {
        assertThat(oneShot("configure primitive c ocf:quorate:Dumy op monitr interval=5s"))
                .isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).containsExactly(
                "error: line 1, column 43: 'monitr' is not an action; did you mean 'monitor'?",
                "error: primitive c: there is no agent 'ocf:quorate:Dumy' here; did you mean "
                        + "'ocf:quorate:Dummy'?");
    }

    @Test
    void anEmptyFileReplacesNothing(@TempDir Path folder) throws IOException {
        var file = Files.writeString(folder.resolve("x.crm"), "# only a comment\n");

        assertThat(oneShot("configure load replace " + file)).isEqualTo(ExitStatus.REFUSED);

        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void replacesByObjectsSoThatOthersChangesStay(@TempDir Path folder) throws IOException {
        var file = folder.resolve("x.crm");
        Files.writeString(file, "primitive b ocf:quorate:Dummy\nprimitive a ocf:quorate:Dummy "
                + "params state=x\n");

        assertThat(oneShot("configure load replace " + file)).isEqualTo(ExitStatus.DONE);

        assertThat(edits(0)).extracting(edit -> edit.getClass().getSimpleName()).containsExactly("Delete",
                "PutResource");
    }

    @Test
    void loadWithWaitFailsIfAResourceDoesNotStart(@TempDir Path folder) throws IOException {
        var failed = """
                {"node":"n1","operation":"start_0","exit":1,"status":"done","why":"no disk",
                 "at":"2030-01-01T00:00:00Z"}""";
        statusAfterEdit = "{\"v\":1,\"quorum\":{\"quorate\":true},"
                + "\"resources\":[{\"primitive\":\"c\",\"failed\":[" + failed + "]},"
                + "{\"primitive\":\"d\",\"failed\":[" + failed + "],"
                + "\"running\":[{\"node\":\"n2\",\"role\":\"Started\"}]}]}";

        var file = Files.writeString(folder.resolve("x.crm"),
                "primitive c ocf:quorate:Dummy op monitor interval=1s\n");
        assertThat(oneShot("configure load update " + file, ShellOptions.Flag.WAIT))
                .isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).containsExactly(
                "error: c: start on n1: exit 1, no disk; see crm resource why c");
    }

    @Test
    void savesTheConfigurationInLoadableForm(@TempDir Path folder) throws IOException {
        var file = folder.resolve("x.crm");

        oneShot("configure save " + file);

        assertThat(Files.readString(file))
                .isEqualTo("primitive a ocf:quorate:Dummy \\\n\tparams state=x\ngroup g a\n");
    }

    @Test
    void retriesACommitAfterAConcurrentChangeToAnotherObject() {
        var shell = shell();
        shell.runAll("configure\ngroup h c\n");
        version.set(9);
        configuration += "property x=y\n";
        editAnswer = new FakeDaemon.Answer(409,
                "{\"v\":1,\"problems\":[{\"path\":\"\",\"message\":\"moved on\"}]}");

        // The retry carries the new version. The fake daemon refuses that too.
        assertThat(shell.leave()).isEqualTo(ExitStatus.REFUSED);

        assertThat(daemon.posted("/v1/edit")).hasSize(2);
        assertThat(daemon.posted("/v1/edit").get(1)).contains("\"baseVersion\":9");
    }

    @Test
    void refusesToOverwriteAConcurrentChangeToTheSameObject() {
        var shell = shell();
        shell.runAll("configure\nproperty x=mine\n");
        version.set(9);
        configuration += "property x=theirs\n";
        editAnswer = new FakeDaemon.Answer(409, "{\"v\":1,\"problems\":[]}");

        assertThat(shell.leave()).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).singleElement().asString()
                .contains("was changed by someone else meanwhile (version 9)");
        assertThat(daemon.posted("/v1/edit")).hasSize(1);
    }
}
