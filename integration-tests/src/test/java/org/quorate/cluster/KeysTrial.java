package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cluster.BareMachines.CALM;
import static org.quorate.cluster.BareMachines.KILL;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --keys}: kills joins, rotations and restores before each of their steps, and uses the rarer
 * ways.
 */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class KeysTrial {

    private static final String SECRET = "crm configure primitive db ocf:quorate:Dummy && crm -w resource "
            + "secret db set fake geheim";
    private static final String WHOLE = "{ crm cluster health >/run/health || ! cat /run/health; } "
            + "&& ! grep keys: /run/health";
    private static final String STARTS = "grep -c 'start db on' /var/log/quorate/quorated.log";
    /** More than any of these makes. */
    private static final int MOST_STEPS = 60;
    private static final String MORTAL = "LD_PRELOAD=/run/shared/kill-at-step.so ";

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

    /** Each step that counts ends with a sync or a call, so a kill before each of those meets them all. */
    private void makeMortal(String... nodes) throws IOException {
        var node = lab.node(nodes[0]);
        Files.writeString(node.seenFromHere(Path.of("/run/shared/kill-at-step.c")),
                BundledScript.of(KeysTrial.class, "kill-at-step.c"));
        lab.must(nodes[0], "cd /run/shared && gcc -O2 -Wall -Wextra -Werror -shared -fPIC -o kill-at-step.so "
                + "kill-at-step.c");
        for (var name : nodes) {
            lab.must(name, "head -c 1 /dev/zero >/run/kill-at-step");
        }
    }

    private void killAt(String node, int step) throws IOException {
        assertThat(step).isLessThan(MOST_STEPS);
        Files.write(lab.node(node).seenFromHere(Path.of("/run/kill-at-step")), new byte[]{(byte) step},
                StandardOpenOption.WRITE);
    }

    /** Ends the count. True if the step had not come. */
    private boolean isSpared(String node) throws IOException {
        boolean isSpared = Files
                .readAllBytes(lab.node(node).seenFromHere(Path.of("/run/kill-at-step")))[0] != 0;
        killAt(node, 0);
        return isSpared;
    }

    /**
     * Kills the node's daemon before each step of the work in turn, and has the cluster checked after its
     * return.
     */
    private void killDaemonAtEachStep(String victim, String what, Step work, Step check) throws IOException {
        lab.must(victim, "crm cluster stop && " + MORTAL + "crm cluster start");
        int step = 0;
        for (boolean isThrough = false; !isThrough; step++) {
            lab.eventually("n1", "crm cluster wait && " + WHOLE);
            killAt(victim, step + 1);
            work.run();
            isThrough = isSpared(victim);
            lab.eventually(victim, MORTAL + "crm cluster start && crm status | grep '4 of 4'");
            lab.eventually("n1", WHOLE);
            check.run();
        }
        ProgressPrinter.say(what + " has " + (step - 1) + " steps on " + victim);
        assertThat(step).isGreaterThan(1);
    }

    private interface Step {

        void run() throws IOException;
    }

    /** The service runs on a node that is never killed. Returns the count of its starts. */
    private String formWithBystander() throws IOException {
        form();
        lab.must("n3", lab.joinLine("n1"));
        lab.must("n1", "crm -w configure location apart db inf: n3");
        makeMortal("n1", "n2", "arb");
        return lab.must("n3", STARTS);
    }

    @Test
    void aJoinThatIsKilledAtAnyStepIsRepeated() throws IOException {
        form();
        makeMortal("n3");
        int step = 0;
        for (boolean isThrough = false; !isThrough; step++) {
            killAt("n3", step + 1);
            var line = lab.joinLine("n1");
            var words = line.split(" ", -1);
            isThrough = lab.type("n3", "echo " + words[5] + " | " + MORTAL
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

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2", "arb"})
    void aRotationSurvivesTheKillOfADaemonAtAnyStep(String victim) throws IOException {
        var starts = formWithBystander();

        killDaemonAtEachStep(victim, "a rotation", () -> lab.type("n1", "crm cluster rotate-keys"),
                () -> assertThat(lab.must("n2", "crm resource secret db show fake")).contains("geheim"));

        assertThat(lab.must("n3", STARTS)).isEqualTo(starts);
    }

    @Test
    void aRestoreThatIsKilledAtAnyStepLeavesTheOldConfigurationOrTheNew() throws IOException {
        var starts = formWithBystander();
        lab.must("n1", "echo 'correct horse' | crm cluster backup /run/web");
        var show = "crm cluster wait && crm configure show";
        var saved = lab.must("n1", show);
        var change = "crm configure primitive later ocf:quorate:Dummy meta target-role=Stopped >/dev/null "
                + "2>&1; " + show;
        var other = lab.must("n1", change);
        var restore = "echo 'correct horse' | %scrm cluster restore /run/web";
        var seen = new HashSet<String>();
        Step check = () -> {
            seen.add(lab.must("n1", show));
            assertThat(seen).isSubsetOf(saved, other);
            lab.must("n1", change);
        };

        for (int step = 1; true; step++) {
            killAt("n1", step);
            lab.type("n1", restore.formatted(MORTAL));
            boolean isThrough = isSpared("n1");
            check.run();
            if (isThrough) {
                ProgressPrinter.say("a restore has " + (step - 1) + " steps in the shell");
                break;
            }
        }
        assertThat(seen).hasSize(2);
        killDaemonAtEachStep("n1", "a restore", () -> lab.type("n1", restore.formatted("")), check);

        assertThat(lab.must("n3", STARTS)).isEqualTo(starts);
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
        // A pair without a fence device is healthy only if its services may run twice.
        lab.must("n1", "crm -w resource meta db set exclusivity at-least-one");
        lab.must("n2", lab.joinLine("n1"));
        lab.must("n1", "crm configure property two-node=true && ip address add 10.77.0.21/24 dev eth0");

        lab.must("n1", "crm cluster change-node -i 10.77.0.21");
        lab.eventually("n2", WHOLE);
        lab.must("n2", "crm cluster stop");

        assertThat(lab.eventually("n1", "crm -w configure primitive later ocf:quorate:Dummy; crm resource "
                + "locate later | grep n1 && crm resource secret db show fake")).contains("geheim");
    }

    @Test
    void aNodeRejoinsAfterItsPeerHasChangedItsAddress() throws IOException {
        form();
        lab.must("n2", "ip address add 10.77.0.22/24 dev eth0 && crm cluster change-node -y -i 10.77.0.22");
        lab.eventually("n1", WHOLE + " && ! crm cluster status | grep settling");
        lab.must("n1", "crm cluster stop");

        var rejoin = lab.eventually("n2", "crm cluster replace n1 | grep 'quorated rejoin --number'");
        lab.must("n1", rejoin.strip() + " && crm cluster start");

        assertThat(lab.eventually("n1", "crm status nagios")).contains("3 of 3 nodes online");
    }
}
