package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.cluster.BareMachines.CALM;
import static org.quorate.cluster.BareMachines.joinLines;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.Output;

/** Machines without any files become a cluster by tokens. Its backup is restored into another cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class JoinIT {

    private static final String RESTORE = "echo 'correct horse' | crm cluster restore /run/shared/";

    private BareMachines lab;
    private List<String> lines;

    @BeforeAll
    void init() throws IOException {
        lab = new BareMachines("n1", "n2", "arb", "other");
        lines = joinLines(must("n1", "crm cluster init -y -n web && " + CALM));
    }

    @AfterAll
    void end() {
        lab.close();
    }

    private Output type(String node, String line) throws IOException {
        return lab.type(node, line);
    }

    private String must(String node, String line) throws IOException {
        return lab.must(node, line);
    }

    private void isRefused(String node, String line, String cause) throws IOException {
        var output = type(node, line);
        assertThat(output.succeeded()).as(output.text()).isFalse();
        assertThat(output.text().lines()).singleElement().asString().contains(cause);
        assertThat(type(node, "ls -d /etc/quorate /var/lib/quorate 2>/dev/null").text()).isBlank();
    }

    @Test
    @Order(0)
    void aMachineInNoClusterSaysSo() throws IOException {
        for (var line : List.of("crm status", "crm cluster start")) {
            assertThat(type("n2", line).text()).contains("in no cluster yet", "crm cluster init");
        }
    }

    @Test
    @Order(1)
    void aRefusedJoinSaysWhyAndLeavesNothing() throws IOException {
        var line = lines.getFirst();
        var brief = joinLines(must("n1", "crm cluster token 1s")).getFirst();

        isRefused("n2", line.substring(0, line.length() - 1), "that is no token");
        isRefused("n2", line.replaceFirst("token \\w+", "token " + "0".repeat(32)), "has not made that "
                + "token");
        isRefused("n2", line.replaceFirst("\\w+$", "0".repeat(32)), "not the cluster that made this token");
        isRefused("n2", line.replace("10.77.0.1", "10.77.0.3"), "nothing answers at 10.77.0.3:7482");
        isRefused("n2", "unshare --uts sh -c 'echo n1 >/proc/sys/kernel/hostname; " + line + "'", "n1 is "
                + "taken");
        must("n2", "nft 'add table ip closed; add chain ip closed in { type filter hook input priority 0; };"
                + " add rule ip closed in udp dport 7481 drop'");
        isRefused("n2", line, "10.77.0.2:7481 (UDP)");
        must("n2", "nft delete table ip closed");
        isRefused("n2", brief, "the token expired");

        assertThat(type("n1", "crm cluster init -y").text()).contains("part of a cluster already");
        assertThat(must("n1", "crm cluster status")).doesNotContain("n2");
    }

    @Test
    @Order(2)
    void aJoinThatBrokeOffAfterItsAdmissionIsRepeated() throws IOException {
        must("n2", "mount -o remount,ro /var/lib");
        assertThat(type("n2", lines.getFirst()).succeeded()).isFalse();
        assertThat(must("n1", "crm cluster status")).contains("n2");
        must("n2", "mount -o remount,rw /var/lib");

        assertThat(must("n2", lines.getFirst())).contains("n2 is online");

        isRefused("arb", lines.getFirst(), "n2 has used this token");
    }

    @Test
    @Order(3)
    void anArbiterJoinsAndNoKeyHasLeftItsMachine() throws IOException {
        must("arb", lines.getLast() + " --arbiter");

        assertThat(must("n1", "crm cluster wait && crm status")).contains("3 of 3", "arbiter");
        assertThat(must("n1", "ls /etc/quorate/setup").lines()).containsExactly("ca", "n1");
        for (var node : List.of("n1", "n2", "arb")) {
            assertThat(must(node, "ls /var/lib/quorate").lines()).contains("voter.json");
            assertThat(must(node, "stat -c %a /etc/quorate/*key*").lines()).containsOnly("600");
        }
        assertThat(must("n2", "crm cluster status").lines()).filteredOn(line -> line.contains(", version "))
                .hasSize(3);
        assertThat(must("arb", "ls /etc/quorate")).doesNotContain("cluster.key");
        assertThat(type("arb", "crm configure primitive evil "
                + "ocf:quorate:Dummy").text()).contains("restricted arbiter");
        assertThat(type("n2", "crm cluster token").text()).contains("the CA is not on this node");
    }

    @Test
    @Order(4)
    void healthNamesTheTroubleOfAnotherMachine() throws IOException {
        must("arb", "mount -o remount,size=100m /var/lib");

        var health = must("n1", "crm cluster health");

        assertThat(health).containsPattern("node arb: /var/lib/quorate has \\d+ MiB free")
                .doesNotContainPattern("node n2: (?!its lease was renewed|.*locked (in )?memory)");
        // The nodes share the host's kernel, and no unit has started their daemons.
        boolean mayMove = must("n2", "cat /proc/sys/vm/compact_unevictable_allowed || :").strip().equals("1");
        assertThat(health.contains("node n2: the kernel may move locked memory"))
                .isEqualTo(mayMove && !health.contains("node n2: quorated is not locked in memory"));
    }

    @Test
    @Order(5)
    void aBackupCarriesSecretsAndHistoryIntoANewCluster() throws IOException {
        must("n1", "crm configure primitive db ocf:quorate:Dummy && crm -w resource secret db set fake 'a "
                + "\"b\"' && crm node attribute n2 set site b && crm configure save db /run/shared/saved.crm"
                + " && echo 'correct horse' | crm cluster backup /run/shared/web");
        must("other", "crm cluster init -y -n new && " + CALM);
        assertThat(type("other", "crm configure load update /run/shared/saved.crm").text())
                .contains("db params fake", "crm -F");
        assertThat(must("other", "crm -F configure load update /run/shared/saved.crm && crm configure show"))
                .contains("crm resource secret db set fake", "primitive db").doesNotContain("sealed:");

        var said = must("other", RESTORE + "web");

        assertThat(said).contains("node n2", "is restored");
        assertThat(must("other", "crm resource secret db show fake").strip()).isEqualTo("a \"b\"");
        assertThat(must("other", said.substring(said.indexOf("crm -H")).strip() + " events")).contains("n2");
        assertThat(must("other", RESTORE + "web")).contains("that of the backup already");
        assertThat(must("n1", RESTORE + "web")).contains("that of the backup already");
    }

    @Test
    @Order(6)
    void aBadBackupChangesNothing() throws IOException {
        var before = must("n1", "crm configure primitive later ocf:quorate:Dummy >/dev/null; crm configure "
                + "show");
        must("n1", "cd /run/shared; head -c -1 web >cut; sed '1s/1$/2/' web >newer");

        assertThat(type("n1", RESTORE + "cut").text()).contains("damaged");
        assertThat(type("n1", RESTORE + "newer").text()).contains("format 2");
        assertThat(type("n1", RESTORE + "saved.crm").text()).contains("crm configure load");
        assertThat(type("n1", RESTORE.replace("horse", "house") + "web").text()).contains("another "
                + "passphrase");
        assertThat(type("n1", "echo 'correct horse' | crm cluster backup /run/shared/saved.crm").text())
                .contains("is no backup");
        assertThat(must("n1", "crm configure show")).isEqualTo(before);
    }

    @Test
    @Order(7)
    void keysChangeBesideARunningSecretAndANodeThatIsOffCatchesUp() throws IOException {
        var starts = "grep -c 'start db on' /var/log/quorate/quorated.log";
        must("n2", "crm cluster stop");
        var before = must("n1", "crm cluster wait && crm configure show db; " + starts);

        var said = must("n1", "crm cluster rotate-keys");

        assertThat(said).contains("generation 1", "sealed again: 1", "n2 has not taken the new keys");
        assertThat(must("n1", "crm cluster wait && crm configure show db; " + starts)).isNotEqualTo(before)
                .endsWith(before.lines().toList().getLast() + "\n");
        must("n2", "crm cluster start");
        assertThat(lab.eventually("n2", "crm resource secret db show fake").strip()).isEqualTo("a \"b\"");
        lab.eventually("n1", "crm cluster health >/run/health && ! grep keys: /run/health");
        assertThat(type("arb", "crm resource secret db show fake").text()).contains("restricted arbiter");
    }

    @Test
    @Order(8)
    void aNodeChangesItsNameAndAddressByOneCommand() throws IOException {
        must("n2", "ip address add 10.77.0.22/24 dev eth0 && crm configure location only db inf: n2");

        var daemon = must("n2", "cat /run/quorate/quorated.lock");
        var line = lab.joinLine("n1").split(" ", -1);
        var wrong = line[3] + " --token " + "0".repeat(32) + line[5].substring(32);
        assertThat(type("n2", "crm cluster change-node --name db2 " + wrong).text())
                .contains("has not made that token", "goes on as before");
        must("n2", "nft add table inet shut && nft add chain inet shut in '{ type filter hook input priority "
                + "0; }' && nft add rule inet shut in ip daddr 10.77.0.22 udp dport 7481 drop");
        assertThat(type("n2", "crm cluster change-node -i 10.77.0.22").text())
                .contains("10.77.0.22:7481 (UDP)");
        assertThat(must("n2", "nft delete table inet shut && crm status >/dev/null && cat "
                + "/run/quorate/quorated.lock")).isEqualTo(daemon);

        assertThat(must("n2", "crm cluster change-node --name db2 -i 10.77.0.22"))
                .contains("db2 is online at 10.77.0.22:7480");

        lab.eventually("n1", "crm resource locate db | grep db2");
        assertThat(must("n1", "crm configure show")).contains("db inf: db2", "site=b")
                .doesNotContain("n2", "standby");
        lab.eventually("n1", "crm cluster health >/run/health && ! grep keys: /run/health");

        assertThat(must("n2", "crm cluster stop && crm cluster change-node --name db2"))
                .contains("this node is db2");
        assertThat(type("n2", "crm status").exit()).as("a daemon that was stopped stays off").isNotZero();
    }
}
