package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cluster.BareMachines.CALM;
import static org.quorate.cluster.BareMachines.KILL;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --keys}: kills joins at each sync, and rotations and restores at timed moments, and uses
 * the rarer ways.
 */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class KeysTrial {

    private static final String SECRET = "crm configure primitive db ocf:quorate:Dummy && crm -w resource "
            + "secret db set fake geheim";
    private static final String WHOLE = "crm cluster health >/run/health && ! grep keys: /run/health";
    private static final String STARTS = "grep -c 'start db on' /var/log/quorate/quorated.log";
    /** More than any of these makes. */
    private static final int MOST_STEPS = 60;

    private final BareMachines lab = new BareMachines("n1", "n2", "arb", "n3");

    KeysTrial() throws IOException {}

    @AfterEach
    void end() {
        lab.close();
    }

    private void form() throws IOException {
        lab.must("n1", "crm cluster init -y -n web && " + CALM + " && " + SECRET);
        lab.must("n2", lab.joinLine("n1"));
        lab.must("arb", lab.joinLine("n1") + " --arbiter");
    }

    /** Each step that counts ends with a sync or a rename, so a kill before each of those meets them all. */
    private static String killedAt(int step, String call) {
        return "strace -f -o /dev/null -e trace=" + call + " -e "
                + "inject=" + call + ":signal=KILL:when=" + step + " ";
    }

    @Test
    void aJoinThatIsKilledAtAnyStepIsRepeated() throws IOException {
        form();
        int step = 0;
        for (boolean isThrough = false; !isThrough; step++) {
            assertThat(step).isLessThan(MOST_STEPS);
            var line = lab.joinLine("n1");
            var words = line.split(" ", -1);
            isThrough = lab.type("n3", "echo " + words[5] + " | " + killedAt(step + 1, "fsync")
                    + "quorated enrol /etc/quorate/quorated.conf /var/lib/quorate " + words[3]
                    + " '' '' n3 node 10.77.0.4:7480 10.77.0.4:7481").succeeded();
            lab.must("n3", "if [ -e /etc/quorate/quorated.conf ]; then crm cluster start; else " + line + "; "
                    + "fi");
            assertThat(lab.eventually("n3", "crm cluster wait && crm status | grep '4 of 4' && crm resource "
                    + "secret db show fake")).contains("geheim");
            lab.must("n3", "crm cluster stop && rm -r /etc/quorate /var/lib/quorate");
            lab.eventually("n1", "crm cluster remove n3");
            lab.eventually("n1", WHOLE + " && ! crm cluster status | grep settling");
        }
        ProgressPrinter.say("a join has " + step + " steps");
        assertThat(step).isGreaterThan(5);
    }

    /** A rotation has four entries for each voter, in half a second, on several threads. */
    @Test
    void aRotationSurvivesTheKillOfAnyDaemon() throws IOException {
        form();
        lab.must("n3", lab.joinLine("n1"));
        lab.must("n1", "crm -w configure location apart db inf: n3");
        var starts = lab.must("n3", STARTS);
        for (var victim : List.of("n1", "n2", "arb")) {
            for (int delayMs = 0; delayMs <= 600; delayMs += 100) {
                var killer = lab.node(victim).start(LabCommand.of("sh", "-c", "until [ -e /run/shared/go ]; "
                        + "do sleep 0.005; done; rm /run/shared/go; sleep " + delayMs / 1000.0 + "; " + KILL
                        + "; touch /run/shared/killed"));
                lab.type("n1", "touch /run/shared/go; crm cluster rotate-keys");
                lab.eventually(victim, "test -e /run/shared/killed");
                lab.eventually(victim, "rm -f /run/shared/killed; crm cluster start && crm status | grep '4 "
                        + "of 4'");
                lab.eventually("n1", WHOLE);
                assertThat(lab.must("n2", "crm resource secret db show fake")).contains("geheim");
                assertThat(killer.isAlive()).isFalse();
            }
        }
        assertThat(lab.must("n3", STARTS)).isEqualTo(starts);
    }

    @Test
    void aRestoreThatIsKilledLeavesTheOldConfigurationOrTheNew() throws IOException {
        form();
        lab.must("n1", "echo 'correct horse' | crm cluster backup /run/web");
        var saved = lab.must("n1", "crm configure show");
        var restore = "crm cluster restore /run/web";
        var change = "crm configure primitive later ocf:quorate:Dummy >/dev/null 2>&1; crm cluster wait; ";
        boolean isThrough = false;
        for (int step = 1; !isThrough; step++) {
            assertThat(step).isLessThan(MOST_STEPS);
            var other = lab.must("n1", change + "crm configure show");
            isThrough = lab.type("n1", "echo 'correct horse' | timeout -s "
                    + "KILL " + step / 10.0 + " " + restore)
                    .succeeded();
            assertThat(lab.must("n1", "crm cluster wait; crm configure show")).isIn(saved, other);
        }
        lab.must("n1", change + "! echo 'correct horse' | " + killedAt(1, "rename") + restore);
        assertThat(lab.must("n1", "crm configure show")).isEqualTo(saved);
    }

    @Test
    void anOldArbiterIsRestrictedAndCertificatesRenewThemselves() throws IOException {
        lab.must("n1", "quorated setup --cluster web --out /run/shared/setup n1=10.77.0.1 n2=10.77.0.2 "
                + "--arbiter arb=10.77.0.3 && cd /run/shared/setup && openssl req -new -key n2/node-key.pem "
                + "-subj /CN=n2 | openssl x509 -req -CA ca/ca.pem -CAkey ca/ca-key.pem -days 30 -out "
                + "n2/node.pem");
        for (var node : List.of("n1", "n2", "arb")) {
            lab.must(node, "cp -a /run/shared/setup/" + node + " /etc/quorate && crm cluster start");
        }
        lab.eventually("n2", "test ! -e /etc/quorate/cluster.key");
        assertThat(lab.eventually("n1", CALM + " && crm cluster health")).contains("crm cluster "
                + "restrict-arbiter")
                .doesNotContain("certificate");
        lab.must("n1", SECRET);
        assertThat(lab.must("arb", "crm resource secret db show fake")).contains("geheim");

        assertThat(lab.must("n1", "crm cluster restrict-arbiter")).contains("arb is a restricted arbiter");

        assertThat(lab.type("arb", "crm resource secret db show fake").text()).contains("restricted arbiter");
        lab.eventually("n2", WHOLE);
    }

    @Test
    void aDataNodeDecidesWhileOnlyTheArbiterHearsAll() throws IOException {
        form();
        lab.node("n1").cutTowards(lab.node("n2"));
        lab.node("n2").cutTowards(lab.node("n1"));

        lab.eventually("arb", "grep 'leadership' /var/log/quorate/quorated.log | tail -n 1 | grep Leads");
        lab.must("n2", "crm -w configure primitive later ocf:quorate:Dummy");

        assertThat(lab.must("n2", "crm cluster status")).contains("DC: n1");
        assertThat(lab.must("arb", "cat /var/log/quorate/quorated.log")).doesNotContain("dc node=arb");
        lab.must("n1", KILL);
        lab.eventually("n2", "crm cluster status | grep 'DC: n2' && crm resource locate db | grep n2");
    }

    @Test
    void aPairChangesItsKeysAndAnAddressAndGoesOnAlone() throws IOException {
        lab.must("n1", "crm cluster init -y -n web && " + CALM + " && " + SECRET);
        lab.must("n2", lab.joinLine("n1"));
        lab.must("n1", "crm configure property two-node=true && ip address add 10.77.0.21/24 dev eth0");

        lab.must("n1", "crm cluster change-node -i 10.77.0.21");
        lab.eventually("n2", WHOLE);
        lab.must("n2", "crm cluster stop");

        assertThat(lab.eventually("n1", "crm -w configure primitive later ocf:quorate:Dummy; crm resource "
                + "locate later | grep n1 && crm resource secret db show fake")).contains("geheim");
    }
}
