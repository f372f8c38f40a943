package org.quorate.crmsh.commands.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.commands.hosts.HostProcess;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellFixture;

/** The commands that reach other nodes, against a fake ssh. */
class RemoteCommandsTest {

    private ShellFixture crm;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        crm = new ShellFixture(folder);
    }

    @AfterEach
    void stop() throws IOException {
        crm.close();
    }

    @Test
    void runsEverywhereAndNamesTheNodeThatFailed() {
        assertThat(crm.refused("cluster run 'echo \"on $NODE\"; [ $NODE != n2 ]'"))
                .isEqualTo("error: n2: exit 1");

        assertThat(crm.screen.out).containsExactly("[n1]", "on n1", "[n2]", "on n2", "[arb]", "on arb");
    }

    @Test
    void aQuotedWordArrivesUnchanged() {
        var word = "it's $(x) `y` \\ \"z\"\n*";

        crm.run(shell -> {
            assertThat(new Hosts(shell.session()).run("n2", Hosts.line("printf", "%s", word)).text())
                    .isEqualTo(word);
            return ExitStatus.DONE;
        });
    }

    @Test
    void endsACommandAtItsLimit() throws IOException, InterruptedException {
        try (var process = new HostProcess("n1", "tail -f /dev/null", new byte[0], crm.environment)) {
            assertThat(process.await(Duration.ofMillis(1)).error()).startsWith("not done after 1ms");
        }
    }

    @Test
    void startsThePeersOfTheSettingsWithoutADaemon() throws IOException {
        crm.daemon.close();
        Files.createDirectories(crm.folder.resolve("etc"));
        Files.writeString(crm.settings, "node = n1\npeer.n1 = node a:1 a:2\npeer.n7 = node b:1 b:2\n");

        crm.ok("cluster start --all");

        assertThat(crm.calls()).containsExactlyInAnyOrder("n1: crm cluster start", "b: crm cluster start");
    }

    @Test
    void stopsNoNodeWhileAResourceIsActiveAndEndsTheStandby() throws IOException {
        assertThat(crm.refused("cluster stop --all")).contains("still active: ip, web, db");

        assertThat(crm.calls()).noneMatch(call -> call.contains("stop"));
        assertThat(crm.daemon.posted("/v1/node/attributes")).map(ShellFixture::json)
                .map(body -> body.text("node") + "=" + body.texts("values").get("standby"))
                .containsExactly("n2=on", "arb=on", "n1=on", "n2=", "arb=", "n1=");
    }

    @Test
    void stopsThisNodeLast() throws IOException {
        crm.status = crm.status.replace("running", "ran");

        crm.ok("cluster stop --all");

        assertThat(crm.calls()).endsWith("arb: crm cluster stop", "n1: crm cluster stop");
    }

    @Test
    void passesAGivenTimeoutOn() throws IOException {
        crm.ok("cluster stop n2 --timeout 90s");

        assertThat(crm.calls()).endsWith("n2: crm cluster stop --timeout 90s");
    }

    @Test
    void aStopWaitsLongerThanShutdownEscalationAndSaysForWhat() {
        crm.answers.put("/v1/cluster/stop", "{\"ended\":\"leaving\",\"says\":[\"db still runs here\"]}");
        crm.ok("configure property shutdown-escalation=40min");

        assertThat(crm.refused("cluster stop")).contains("still leaving after 45min: db still runs here");

        assertThat(crm.daemon.posted("/v1/cluster/stop")).hasSize(45);
        assertThat(crm.screen.out).contains("still leaving: db still runs here");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"version\":\"0.1.0\"", "\"version\":\"0.2.0\",\"graces\":true",
            "\"version\":\"0.3.0\",\"graces\":false"})
    void aRestartLeavesAClusterAloneThatIsUpgradedOnlyWithAllNodesStopped(String fields) {
        crm.status = crm.status.replace("\"v\":1", "\"v\":1," + fields);

        assertThat(crm.refused("cluster restart")).contains("nothing was restarted", "all nodes stopped");
        assertThat(crm.daemon.posted("/v1/cluster/restart")).isEmpty();
    }

    @Test
    void aRestartLeavesTheLastReleaseAloneBesideAnOlderNode() {
        crm.status = crm.status.replace("\"v\":1", "\"v\":1,\"version\":\"0.3.0\",\"graces\":true")
                .replace("\"kind\":\"arbiter\"", "\"version\":\"0.2.0\"");

        assertThat(crm.refused("cluster restart")).contains("nothing was restarted", "all nodes stopped");
    }

    @Test
    void aRestartLeavesADaemonAloneThatDoesNotSayItsVersion() {
        crm.unanswered.add("/v1/status");

        assertThat(crm.refused("cluster restart")).contains("nothing was restarted", "its version");
        assertThat(crm.daemon.posted("/v1/cluster/restart")).isEmpty();
    }

    @Test
    void aRestartLeavesTheDaemonAloneIfTheSettingsAreWrong() throws IOException {
        crm.fake("quorated", "echo \"quorated: line 3: unknown key 'nod'\" >&2; exit 1");

        assertThat(crm.refused("cluster restart")).contains("nothing was restarted", "unknown key 'nod'");

        assertThat(crm.daemon.posted("/v1/cluster/restart")).isEmpty();
    }

    @Test
    void skipsAStoppedNodeButNotOneThatCannotBeAsked() throws IOException {
        crm.fake("crm", "echo error: quorated is not running on this node >&2; exit 1");
        assertThat(crm.ok("cluster stop n2")).isEqualTo("quorated is not running on n2");

        crm.fake("crm", "exit 127");
        assertThat(crm.refused("cluster stop n2")).isEqualTo("error: n2: exit 127");
    }

    @Test
    void aRollingRestartEndsAtTheFirstFailure() throws IOException {
        crm.fake("crm", "exit 1");

        crm.refused("cluster restart --all");

        assertThat(crm.calls()).containsExactly("n2: crm cluster restart --timeout 5min");
    }

    @Test
    void aRestartThatAnotherDaemonRefusesIsNotTriedThroughSsh() {
        crm.answers.put("/v1/cluster/errand", "{\"exit\":1,\"out\":\"\",\"error\":\"wrong settings\"}");

        assertThat(crm.refused("cluster restart --all")).contains("n2: exit 1: wrong settings");
        assertThat(crm.daemon.posted("/v1/cluster/errand")).hasSize(1);
    }

    @Test
    void initSetsUpCopiesAndStarts() throws IOException {
        crm.ok("cluster init -y -n web -N n2 --qnetd-hostname n9 -S");

        assertThat(crm.calls()).containsSubsequence("n1: quorated setup --cluster web --out /etc/setup"
                + " n1=192.0.2.1 n2=192.0.2.2 --arbiter n9=192.0.2.9", "n1: tar -C /etc/setup/n2 -cf - .",
                "n2: tar -C /etc -xpf -", "n2: crm cluster start");
        assertThat(crm.settings).content().contains("watchdog = auto");
        assertThat(crm.refused("cluster init -y")).contains("part of a cluster already");
    }

    @Test
    void aLongerTimeoutHoldsForTheCommandsOnOtherNodesToo() throws IOException {
        crm.limit = Duration.ofMinutes(5);

        crm.ok("cluster init -y -n web -N n2");

        assertThat(crm.calls()).contains("n1: crm -t 5min cluster start", "n2: crm -t 5min cluster start");
    }

    @Test
    void aFailedJoinLeavesNoAwaitedVoter() throws IOException {
        Files.createDirectories(crm.folder.resolve("etc/setup/ca"));
        crm.fake("quorated", "[ $1 != setup ]");

        crm.refused("cluster join -y -c n2");

        assertThat(crm.calls()).endsWith("n2: crm cluster remove n1");
    }

    @Test
    void copiesToTheOthersAndShowsDifferences() throws IOException {
        crm.ok("cluster copy " + crm.folder + "/x n1 n2");
        assertThat(crm.calls()).containsExactly("n1: tar -C  -cf - ./x", "n2: tar -C  -xpf -");
        assertThat(crm.refused("cluster copy " + crm.folder + "/etc")).contains("identity");

        crm.fake("cat", "echo $NODE");
        assertThat(crm.ok("cluster diff x n2")).contains("--- n1\n+++ n2", "-n1\n+n2");
    }

    @Test
    void runsAnActionOnlyInMaintenance() {
        assertThat(crm.refused("maintenance action ip reload")).contains("not in maintenance");
        crm.status = crm.status.replace("settled", "maintenance");

        assertThat(crm.ok("maintenance action ip reload ssh"))
                .isEqualTo("[n1]\nreload ip x\n[n2]\nreload ip x");
        assertThat(crm.refused("maintenance action ip start")).contains("active on two nodes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            cluster run true n3 | there is no node 'n3'
            cluster stop --all n2 | either --all or nodes
            cluster init csync2 | crm cluster copy
            cluster init -s /dev/sdb | there is no SBD
            cluster init -i eth9 | n1 has no address for eth9
            cluster init -A 10.0.0.300 | -A takes an IP address
            cluster join -c -v | is not [USER@]HOST
            cluster join -c n2 | the CA is not in
            cluster remove -F n1 | cannot remove itself
            """)
    void refusesBeforeAnythingChanges(String line, String why) throws IOException {
        assertThat(crm.refused(line)).contains(why);

        assertThat(crm.calls()).allMatch(call -> call.endsWith("quorated --version"));
    }

    /** The next command may start a daemon, or replace its data. */
    @Test
    void aStopEndsOnlyWhenTheDaemonHasGivenUpItsLock() throws IOException {
        var lock = crm.daemon.socket().resolveSibling("quorated.lock");
        var ending = new ProcessBuilder("perl", "-e", """
                use Fcntl; $| = 1;
                open my $f, '>>', $ARGV[0] or die;
                my $all = pack 's s l! l! i', F_WRLCK, 0, 0, 0, 0;
                fcntl $f, F_SETLK, $all or die;
                print "held\\n"; sleep 2; unlink $ARGV[0]""", lock.toString()).start();
        assertThat(ending.inputReader().readLine()).isEqualTo("held");

        assertThat(crm.ok("cluster stop")).contains("quorated has ended");

        assertThat(lock).doesNotExist();
    }
}
