package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.Lab;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.MachineNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Output;
import org.quorate.faults.ProgressPrinter;

/**
 * {@code ./verify --ansible}: the play of the collection's README, over ssh. n2 is a virtual machine with
 * systemd, and the others are namespaces.
 */
@Timeout(value = 40, unit = TimeUnit.MINUTES)
class AnsibleTrial {

    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final Duration LIMIT = Duration.ofMinutes(15);
    private static final String PLAY = "ansible-playbook -i inventory.yml cluster.yml ";
    private static final String LOGS = "date; journalctl -n 40; tail -n 30 /var/log/quorate/*";
    private static final String CHANGE = "changed=[1-9]";

    private static final String PREPARE = """
            cp "$0"/target/packages/quorate_*.deb .
            dpkg-deb -R quorate_*.deb newer && sed -i '/^Version/s/$/+1/' newer/DEBIAN/control
            dpkg-deb -Znone -b newer newer.deb && rm -r newer
            ansible-galaxy collection install "$0"/packaging/ansible
            sed -n '/^```yaml/,/^```$/{/```/d; s/10.0.0/10.77.0/; p}' "$0"/packaging/ansible/README.md \\
                >cluster.yml
            ssh-keygen -q -t ed25519 -N '' -f key
            """;

    @AutoClose
    private NamespaceLab lab;

    @BeforeEach
    void boot() throws IOException {
        lab = (NamespaceLab) Lab.open(LabPlan.of("n1", "n2", "arb").withMachines("n2").withSystemd());
        lab.runInHolder("mount -o remount,size=6g /run");
        // Without this image the machine's root is in its memory, which has no room for an upgrade.
        var machine = lab.node("n2");
        lab.runInHolder("/sbin/mkfs.ext4 -q /run/lab/n2/root.img 2G");
        machine.kill9();
        machine.revive();
        Files.writeString(lab.client().seenFromHere(Path.of("/run/disk/inventory.yml")),
                BundledScript.of(AnsibleTrial.class, "inventory.yml"));
        must(lab.client(), PREPARE);
        var key = must(lab.client(), "cat key.pub").strip();
        for (var node : lab.nodes()) {
            must(node, "set -- '" + key + "' '"
                    + (node instanceof MachineNode ? MachineNode.FOR_JAVA.get("QUORATE_JAVA_OPTS") : "")
                    + "'\n" + BundledScript.of(AnsibleTrial.class, "sshd.sh"));
        }
    }

    private static Output type(LabNode node, String lines) throws IOException {
        return node.exec(List.of("env", "HOME=/run/disk", "LC_ALL=C.UTF-8", "ANSIBLE_GATHER_SUBSET=min",
                "ANSIBLE_TIMEOUT=60", "sh", "-ec", "cd; exec </dev/null; " + lines, ROOT.toString()), LIMIT);
    }

    private static String must(LabNode node, String lines) throws IOException {
        var said = type(node, lines);
        assertThat(said.exit()).as(said.text()).isZero();
        return said.text();
    }

    private String play(String options) throws IOException {
        var played = type(lab.client(), PLAY + options);
        var said = played.text();
        if (!played.succeeded()) {
            throw new AssertionError(said + type(lab.node("n2"), LOGS).text());
        }
        ProgressPrinter.say(options + " " + said.substring(said.indexOf("PLAY RECAP")).strip());
        return said;
    }

    @Test
    void buildsAClusterOnceAndUpgradesItWithoutAnOutage() throws IOException {
        var first = lab.node("n1");
        assertThat(type(lab.client(), PLAY + "--limit n1").text()).contains("only without --limit");
        assertThat(type(lab.client(), PLAY + "--limit n1 -e ha_cluster_sbd_enabled=true").text())
                .contains("does not support ha_cluster_sbd_enabled");
        assertThat(play("--check")).containsPattern(CHANGE);
        must(first, "[ ! -e /usr/lib/quorate ]");

        assertThat(play("-v")).doesNotContain("--token");
        must(lab.client(), "ping -c 1 -w 10 10.77.0.100");
        assertThat(must(first, "quorate status; quorate resource meta site show description"))
                .contains("3 of 3 nodes", "a \"b\" \\ ü; $c");
        var changes = must(first, "quorate changes list --json");
        assertThat(play("")).doesNotContainPattern(CHANGE);
        assertThat(play("--check --limit n1 -e stickiness=200")).containsPattern(CHANGE);
        assertThat(must(first, "quorate changes list --json")).isEqualTo(changes);

        play("-e quorate_package_file=newer.deb -e stickiness=200");

        for (var node : lab.nodes()) {
            assertThat(must(node, "dpkg-query -W quorate; cat /var/log/quorate/quorated.log"))
                    .contains("+1\n", "joined node=" + node.name() + " incarnation=2")
                    .doesNotContain("stop_0", " is lost");
        }
        assertThat(must(first, "quorate configure show")).contains("resource-stickiness=200");
    }
}
