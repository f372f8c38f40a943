package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellOptions;

/** Tests how the shell interprets command lines and reports errors. */
class ShellTest extends ShellOnFakeDaemon {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"statsu|2|error: unknown command 'statsu'; did you mean 'status'?",
            "resource moove a n1|2|error: unknown command 'moove' in resource; did you mean 'move'?",
            "resource st a|2|error: 'st' may mean start, status, stop",
            "resource move|2|usage: crm resource move <rsc> [<node>] [<lifetime>] [--at <time>] [force]",
            "resource locate aa|1|error: there is no resource 'aa'; did you mean 'a'?",
            "node standby n3|1|error: there is no node 'n3'; did you mean 'n1'?",
            "node fence n2|1|error: no fence device is configured that could reset n2",
            "node attribute n1 sett x y|2|error: attribute: expected show, set or delete, got "
                    + "'sett'; did you mean 'set'?",
            "status --jsn|2|error: status: unknown option '--jsn'; did you mean '--json'?",
            "configure monitor c|2|error: line 1, column 11: monitor: expected RESOURCE[:ROLE]"
                    + " INTERVAL[:TIMEOUT]",
            "configure clone c a b|2|error: line 1, column 11: clone: a clone contains one primitive or one "
                    + "group, not 2",
            "configure modgroup h add a|1|error: modgroup: there is no group 'h'; did you mean 'g'?",
            "configure modgroup g remove x|1|error: modgroup: 'x' is not a member of g; did you mean 'a'?",
            "configure rename aa b|1|error: rename: there is no object 'aa'; did you mean 'a'?",
            "configure primitive c Dumy|2|error: line 1, column 23: there is no agent 'Dumy' "
                    + "here; did you mean 'Dummy'?",
            "configure primitive c ocf:quorate:Dumy|1|error: primitive c: there is no agent "
                    + "'ocf:quorate:Dumy' here; "
                    + "did you mean 'ocf:quorate:Dummy'?",
            "configure primitive c ocf:quorate:Dummy params stat=1|1|error: primitive c params stat: "
                    + "agent ocf:quorate:Dummy has "
                    + "no parameter 'stat'; did you mean 'state'?",
            "configure primitive a ocf:quorate:Dummy|1|error: 'a' exists already; change it with: "
                    + "configure edit a, or "
                    + "delete it first",
            "configure delete aa|1|error: delete aa: there is no resource or constraint 'aa'; did "
                    + "you mean 'a'?",
            "configure show aa|1|error: there is no object 'aa'; did you mean 'a'?",
            "resource param a set stat 1|1|error: primitive a params stat: agent ocf:quorate:Dummy has no "
                    + "parameter 'stat'; did "
                    + "you mean 'state'?",
            "help moove|2|error: there is no help on 'moove'",
            "cluster wait --timeot 5s|2|error: wait: unknown option "
                    + "'--timeot'; did you mean "
                    + "'--timeout'?",
            "cluster wait --timeout 5x|2|error: '5x' is not a time of at most 10min (60s, 2min, ...)"})
    void reportsTheErrorAndSuggestsACorrection(String line, int code, String message) {
        assertThat(oneShot(line).code()).isEqualTo(code);

        assertThat(screen.err).containsExactly(message.startsWith("usage") ? "error: " + message : message);
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource move --help", "resource move db --help", "help resource move"})
    void explainsACommandInsteadOfRunningIt(String line) {
        assertThat(oneShot(line)).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out.getFirst()).startsWith("move <rsc>");
        assertThat(screen.err).isEmpty();
    }

    @Test
    void reportsAStoppedDaemonWithItsLogAndStartCommand() throws IOException {
        daemon.close();

        assertThat(oneShot("status")).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).singleElement().asString()
                .startsWith("error: quorated is not running on this node: nobody answers at "
                        + daemon.socket())
                .endsWith("\n  its log:  /var/log/q.log\n  start it: crm cluster start");
    }

    @Test
    void stopsAndStartsByTargetRole() {
        configuration = configuration.replace("state=x", "state=x meta target-role=Stopped");

        assertThat(oneShot("resource stop a")).isEqualTo(ExitStatus.DONE);
        assertThat(oneShot("resource start g", ShellOptions.Flag.WAIT)).isEqualTo(ExitStatus.DONE);

        assertThat(edits(0)).hasToString("[SetMeta[resource=a, name=target-role, value=Stopped]]");
        assertThat(edits(1)).hasToString("[SetMeta[resource=g, name=target-role, value=Started], "
                + "UnsetMeta[resource=a, name=target-role]]");
        assertThat(daemon.requests()).extracting(FakeDaemon.Request::line)
                .contains("GET /v1/wait?until=settled&limit=1min");
    }

    @Test
    void movePrintsTheNewLocation() {
        assertThat(oneShot("resource move g n2")).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).containsExactly("g runs on n2 (took 412ms)");
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void restartFailsOnTimeout() {
        assertThat(oneShot("resource restart a")).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.err).containsExactly("error: not done after 1min, still in progress: stop a on n1 "
                + "is running");
    }

    @Test
    void acceptsAbbreviatedLevelsAndCommands() {
        assertThat(oneShot("conf sho g")).isEqualTo(ExitStatus.DONE);
        assertThat(oneShot("crm configure show g")).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).containsExactly("group g a", "group g a");
    }

    @Test
    void confirmDeadAsksForConfirmation() {
        screen.answering("n");
        assertThat(oneShot("node confirm-dead n2")).isEqualTo(ExitStatus.REFUSED);
        assertThat(daemon.posted("/v1/node/confirm-dead")).isEmpty();

        screen.answering("y");
        assertThat(oneShot("node confirm-dead n2")).isEqualTo(ExitStatus.DONE);
        assertThat(daemon.posted("/v1/node/confirm-dead")).singleElement().asString()
                .contains("\"node\":\"n2\"").contains("\"incarnation\":4");
    }

    @Test
    void whyAcceptsOneNode() {
        assertThat(oneShot("resource why a --node n2")).isEqualTo(ExitStatus.DONE);
        assertThat(oneShot("resource why a n2")).isEqualTo(ExitStatus.DONE);
        assertThat(screen.out).containsExactly("it would be alone there", "it would be alone there");
        assertThat(daemon.requests()).map(FakeDaemon.Request::line)
                .containsExactly("GET /v1/why?resource=a&node=n2", "GET /v1/why?resource=a&node=n2");

        assertThat(oneShot("resource why a --node")).isEqualTo(ExitStatus.USAGE);
        assertThat(oneShot("resource why a n1 n2")).isEqualTo(ExitStatus.USAGE);
    }

    @Test
    void standbyDefaultsToTheLocalNode() {
        oneShot("node standby");
        oneShot("node standby n2 reboot");

        assertThat(edits(0)).hasToString("[SetNodeAttribute[node=n1, name=standby, value=on]]");
        assertThat(daemon.posted("/v1/node/attributes")).singleElement().asString()
                .contains("\"node\":\"n2\",\"values\":{\"standby\":\"on\"}");
    }

    @Test
    void goesUpDownAndSidewaysBetweenLevels() {
        var shell = shell(ShellOptions.Flag.PROMPT);

        assertThat(shell.prompt(java.util.Optional.of("n1"))).isEqualTo("crm(live/n1)# ");
        shell.runAll("configure");
        assertThat(shell.prompt(java.util.Optional.of("n1"))).isEqualTo("crm(live/n1)configure# ");
        shell.runAll("cd ../node");
        assertThat(shell.level().name()).isEqualTo("node");
        shell.runAll("status\nend");
        assertThat(shell.isBelowRoot()).isFalse();
        shell.runAll("bye");
        assertThat(shell.hasEnded()).isTrue();
    }

    @Test
    void setsAndRemovesOptions() {
        configuration += "property x=y\n";

        oneShot("configure unset property x");
        oneShot("resource param a set delay 3");

        assertThat(edits(0)).hasToString("[UnsetValues[section=PROPERTIES, names=[x]]]");
        assertThat(edits(1)).singleElement().asString().contains("{delay=3, state=x}");
    }

    @ParameterizedTest
    @CsvSource({"resource param a set delay=3,'{delay=3, state=x}'",
            "resource param a set delay 3,'{delay=3, state=x}'",
            "resource param a set delay=a=b,'{delay=a=b, state=x}'",
            "resource meta a set is-managed=false,'name=is-managed, value=false'",
            "node attribute n1 set rack=,'name=rack, value='"})
    void setsAValueWithAndWithoutAnEqualsSign(String line, String set) {
        assertThat(oneShot(line, ShellOptions.Flag.FORCE)).isEqualTo(ExitStatus.DONE);

        assertThat(edits(0)).singleElement().asString().contains(set);
    }

    @ParameterizedTest
    @ValueSource(strings = {"resource meta a set x=1 2", "resource meta a set =1", "resource meta a set x",
            "node attribute n1 set"})
    void refusesAMalformedAssignment(String line) {
        assertThat(oneShot(line)).isEqualTo(ExitStatus.USAGE);

        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }
}
