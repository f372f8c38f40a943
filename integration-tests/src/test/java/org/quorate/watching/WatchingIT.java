package org.quorate.watching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.Output;

/** Tests rights, metrics, alerts and a drill on a running cluster. WatchingTrial has the slow ones. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class WatchingIT {

    /** Holds connections open that send nothing, half a request, or junk. Arguments: address, ports. */
    private static final String JUNK = """
            use IO::Socket::INET;
            my ($address, @ports) = @ARGV;
            my @held;
            $SIG{PIPE} = 'IGNORE';
            for my $round (1 .. 300) {
                for my $port (@ports) {
                    my $peer = IO::Socket::INET->new("$address:$port") or next;
                    print {$peer} ('', 'GET /met', "\\x16\\x03\\x01\\xff", "\\0" x 999)[$round % 4];
                    push @held, $peer;
                }
            }
            open my $done, '>', '/run/junk-is-held';
            sleep 60;
            """;

    /** Begins a drill in a terminal, and makes a change before it says yes. Arguments: crm, the change. */
    private static final String SLOW_READER = """
            : >/run/screen
            {
                timeout 60 sh -c 'until grep -qF "(y/n)" /run/screen; do sleep 0.1; done' &&
                    $1 -w $2 >&2 && echo y
            } | TERM=dumb script -qefc "$1 drill service web --check true" /run/screen
            """;

    private WatchedCluster cluster;
    private ClusterUnderTest test;
    private LabNode first;

    @BeforeAll
    void start() throws IOException {
        cluster = WatchedCluster.start();
        test = cluster.test();
        first = test.node("n1");
        cluster.crm("configure primitive ipmi stonith:fence_lab params pcmk_host_list=n1,n2,n3 "
                + "passwd=geheim-4711");
    }

    @AfterAll
    void end() {
        cluster.close();
    }

    @BeforeEach
    void mend() {
        test.mend();
    }

    private static void assertRefused(Output output, String why) {
        assertThat(output.text()).contains(why);
        assertThat(output.exit()).as(output.text()).isNotZero();
    }

    @Test
    void aReaderSeesAllButPasswordsUntilItsTokenIsRevoked() throws IOException {
        var token = cluster.grant("reader", "read");

        assertThat(cluster.remotely(token, first, "status").text()).contains("quorate", "vip");
        assertThat(cluster.remotely(token, test.node("n2"), "configure", "show").text()).contains("passwd=")
                .doesNotContain("geheim");
        assertRefused(cluster.remotely(token, first, "node", "standby", "n2"), "has the right read");
        assertRefused(cluster.remotely(token, first, "resource", "secret", "ipmi", "show", "passwd"),
                "needs admin");
        assertRefused(cluster.remotely(token, first, "access", "grant", "more", "admin"), "needs admin");
        cluster.crm("access revoke reader");
        assertRefused(cluster.remotely(token, first, "status"), "token");
    }

    @Test
    void anOperatorMovesButDefinesNothingAndIsNamedInTheHistory() throws IOException {
        var token = cluster.grant("night-shift", "operate");
        var target = test.another(test.active("web")).name();

        assertThat(cluster.remotely(token, first, "resource", "move", "service", target).exit()).isZero();
        assertThat(cluster.remotely(token, first, "-w", "resource", "stop", "ipmi").exit()).isZero();
        assertThat(cluster.remotely(token, first, "-w", "resource", "start", "ipmi").exit()).isZero();
        assertRefused(cluster.remotely(token, first, "resource", "param", "web", "set", "binfile", "/bin/sh"),
                "may not change");

        assertThat(test.active("web").name()).isEqualTo(target);
        assertThat(cluster.crm("changes list")).contains("token:night-shift");
        assertThat(cluster.crm("history events")).containsPattern("move.*token:night-shift");
    }

    private Output asNobody(String command, String... words) throws IOException {
        var all = new ArrayList<>(List.of("setpriv", "--reuid", "nobody", "--regid", "haclient",
                "--clear-groups", "env", "HOME=/nonexistent",
                "QUORATE_SOCKET=/run/quorate/quorate.sock",
                ClusterUnderTest.HOME.resolve(command).toString()));
        all.addAll(List.of(words));
        return first.exec(all.toArray(String[]::new));
    }

    @Test
    void aclsBindTheShellAndPacemakersCommands() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "acting as another user needs root");
        assertThat(cluster.crm("configure role watcher read cib")).contains("warning:", "no effect");
        assertThat(asNobody("bin/crm", "configure", "show").text()).contains("geheim");
        cluster.crm("configure property enable-acl=true");
        try {
            assertRefused(asNobody("bin/crm", "status"), "has no right");
            cluster.crm("configure acl_target nobody watcher");

            cluster.crm("node attribute n1 set password geheim-0815");
            assertThat(asNobody("bin/crm", "status").text()).contains("vip", "password=")
                    .doesNotContain("UNSAFE", "geheim");
            assertThat(asNobody("lib/helpers/cibadmin", "-Q").text()).contains("passwd")
                    .doesNotContain("geheim");
            assertRefused(asNobody("bin/crm", "resource", "stop", "web"), "has the right read");
            assertThat(asNobody("lib/helpers/crm_attribute", "-n", "maintenance-mode", "-v", "true").exit())
                    .isEqualTo(4);
        } finally {
            cluster.crm("configure unset property enable-acl");
        }
    }

    @Test
    void theLossAndReturnOfQuorumAreToldInEveryWay() throws IOException {
        cluster.noteAlerts();
        assertThat(cluster.metrics(first)).contains("\nha_cluster_corosync_quorate 1\n",
                "\nquorate_lease_margin_seconds ");
        assertThat(test.crm(first, "status", "nagios").text()).startsWith("QUORATE OK").hasLineCount(1);

        first.cutLink();
        try {
            cluster.awaitAlert(List.of(first), "quorum 1 quorum is lost");
            var nagios = test.cluster().crm(first, "status", "nagios");
            assertThat(nagios.text()).contains("CRITICAL", "no quorum").hasLineCount(1);
            assertThat(nagios.exit()).isEqualTo(2);
            assertThat(first.exec("curl", "-s", "--noproxy", "*",
                    "http://127.0.0.1:" + WatchedCluster.METRICS + "/metrics").text())
                    .contains("\nha_cluster_corosync_quorate 0\n", "\nquorate_health 2\n");
            test.await("the others know that one more loss is fatal", ClusterUnderTest.RECOVERY,
                    () -> test.cluster().crm(test.node("n2"), "survive").text().contains("One loss can"));
        } finally {
            first.healLink();
        }
        cluster.awaitAlert(List.of(first), "quorum 0 quorum is back");
        test.mend();
        cluster.crm("configure delete note");
    }

    /** No JVM would start with that option. An option of crm, on the other hand, always starts one. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LC_ALL=C.UTF-8      | status
            LC_ALL=C COLUMNS=44 | status
            LC_ALL=C            | status simple
            LC_ALL=C.UTF-8      | status nagios
            """)
    void aPollStartsNoJvmAndPrintsWhatTheShellWould(String variables, String words) {
        var crm = "QUORATE_SETTINGS=" + test.cluster().folder(first).resolve("quorated.conf") + " "
                + variables
                + " " + ClusterUnderTest.HOME.resolve("bin/crm");

        test.await("both print the same within one second", ClusterUnderTest.RECOVERY, () -> {
            var shell = first.exec("sh", "-c", crm + " --no " + words);
            var poll = first.exec("sh", "-c", "QUORATE_JAVA_OPTS=-XX:+NoSuchOption " + crm + " " + words);
            return poll.text().contains("3 of 3 nodes") && poll.text().equals(shell.text())
                    && poll.exit() == shell.exit();
        });
    }

    @Test
    void junkClientsLockNobodyOut() throws IOException {
        var token = cluster.grant("patient", "read");
        var junk = test.node("n3");
        junk.start(LabCommand.of("perl", "-e", JUNK, first.address(), "" + WatchedCluster.API,
                "" + WatchedCluster.METRICS));
        test.await("the connections are held", ClusterUnderTest.RECOVERY,
                () -> junk.exec("test", "-e", "/run/junk-is-held").succeeded());

        assertThat(cluster.remotely(token, first, "status").text()).contains("3 of 3 nodes");
        assertThat(cluster.metrics(first)).contains("\nha_cluster_corosync_quorate 1\n");
    }

    @Test
    void aDrillKillsAServiceOnlyAfterAYesAndLeavesNoFailure() throws IOException {
        var token = cluster.grant("driller", "admin");
        var node = test.active("web");
        var before = test.webServerPid(node);
        assertThat(cluster.crm("survive")).contains("Every service survives any one loss");

        assertRefused(
                cluster.remotely(token, first, "drill", "service", "web", "--check", WatchedCluster.SERVICE),
                "--yes");
        assertThat(test.webServerPid(node)).isEqualTo(before);
        var report = cluster.remotely(token, first, "drill", "service", "web", "--check",
                WatchedCluster.SERVICE, "--yes");

        assertThat(report.text()).contains("Clients had no answer for", "forecast");
        assertThat(report.exit()).as(report.text()).isZero();
        assertThat(test.webServerPid(node)).isNotEqualTo(before);
        test.await("the failure is forgotten", ClusterUnderTest.RECOVERY,
                () -> !test.resource("web").has("failed"));
    }

    @Test
    void aMistypedDrillIsNamed() throws IOException {
        assertRefused(test.cluster().crm(first, "drill", "silense", first.name()), "no drill 'silense'");
    }

    @Test
    void noDrillBeginsThatCouldGetTheShellsOwnNodeFenced() throws IOException {
        cluster.crm("-w configure primitive data ocf:quorate:Dummy meta isolation=fence");
        try {
            test.awaitSettled();
            var node = test.active("data");
            for (var fault : List.of("daemon", "silence", "fence")) {
                assertRefused(test.cluster().crm(node, "drill", fault, node.name()), "use another node");
            }
        } finally {
            cluster.crm("-w -F configure delete data");
        }
    }

    @Test
    void aChangeAfterThePlanStopsADrillOnlyIfItChangesThePlan() throws IOException {
        var node = test.active("web").name();

        var unrelated = drillAfter("node status-attr n1 set unrelated 1");
        assertThat(unrelated.exit()).as(unrelated.text()).isZero();
        test.await("the failure is forgotten", ClusterUnderTest.RECOVERY,
                () -> !test.resource("web").has("failed"));
        test.awaitSettled();
        try {
            assertRefused(drillAfter("resource ban service " + node), "so has the plan");
        } finally {
            cluster.crm("-w resource clear service");
        }
    }

    private Output drillAfter(String change) throws IOException {
        var crm = ClusterUnderTest.HOME.resolve("bin/crm") + " --settings "
                + test.cluster().folder(first).resolve("quorated.conf");
        return first.exec(List.of("sh", "-c", SLOW_READER, "sh", crm, change), Duration.ofMinutes(2));
    }

    @Test
    void noDrillBeginsThatAServiceWouldNotSurvive() throws IOException {
        var node = test.active("web").name();
        cluster.crm("configure location only service rule -inf: #uname ne " + node);
        try {
            test.awaitSettled();
            assertRefused(test.cluster().crm(first, "survive"), "STAYS DOWN");
            assertRefused(test.cluster().crm(first, "drill", "silence", node, "--check", "true", "--yes"),
                    "would not come back");
        } finally {
            cluster.crm("configure delete only");
        }
    }
}
