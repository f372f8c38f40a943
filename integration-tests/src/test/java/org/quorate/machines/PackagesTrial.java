package org.quorate.machines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.quorate.cluster.AnsweredClient;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.demo.WebVip;
import org.quorate.crmsh.lab.LabCommand;
import org.quorate.crmsh.lab.Poller;
import org.quorate.faults.ProgressPrinter;
import org.quorate.model.Release;

/** {@code ./verify --packages}: types the pages on installing, backups and upgrades. */
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class PackagesTrial extends PackagedMachines {

    private static final String EARLIER = Objects.requireNonNull(System.getenv("QUORATE_EARLIER"),
            "QUORATE_EARLIER names the distribution to upgrade from; ./verify --packages sets it");
    /** A machine starts JVMs on its one slow processor while it serves, so answers can be late. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final String DAEMON = "tr '\\0' ' ' </proc/$(systemctl show -P MainPID quorated)/cmdline";
    private static final String CAUSES = "quorate status; ip -s link show eth0; nstat -as | grep -E "
            + "'Drop|Overflow|Retrans|Timeout'; journalctl -u quorated | grep -E 'WARN|ERROR|asked to' | "
            + "head -n 40";

    @Test
    void installsRebootsUpgradesAndIsRemoved() throws IOException {
        hideCrmsh();
        typePage("start/install.md", "The first machine");
        typePage("start/install.md", "The others");
        typePage("start/install.md", "A first service");
        type("arb", "ping -c 1 -w 10 10.77.0.100");
        assertThat(type("n2", "ls /var/lib/quorate; readlink /proc/$(systemctl show -P MainPID "
                + "quorated)/exe"))
                .contains("voter.json", "/usr/lib/quorate/lib/kept/");
        typePage("operate/backup.md", "Back up");
        typePage("operate/backup.md", "Restore");
        typePage("operate/trouble.md", "Something is wrong");

        // The lab boots into a target of its own.
        type("n2", "systemctl is-enabled quorated && systemctl add-wants lab.target quorated");
        lab.node("n2").start(LabCommand.of("systemctl", "reboot"));
        Awaitility.await("n2 is off").atMost(STEP).until(() -> !lab.node("n2").isAlive());
        lab.node("n2").revive();
        awaitOutput("n2", "quorate status", "3 of 3 nodes");

        var before = type("n1", "systemctl show -P MainPID quorated");
        typePage("operate/upgrade.md", "From a package");
        assertThat(type("n1", "systemctl show -P MainPID quorated")).isNotEqualTo(before);

        type("n2", "dpkg-divert --local --rename --remove /usr/sbin/crm; apt-get install -y "
                + "./quorate-pacemaker_*.deb");
        assertThat(type("n2", "/usr/sbin/crm_mon -1; /usr/sbin/crm --version; apt-get check"))
                .contains("Online: [ n1 n2 ]", "crm " + Release.VERSION);

        typePage("start/install.md", "Remove");
        assertThat(run("n2", "ls -d /usr/lib/quorate /usr/sbin/crm_mon 2>/dev/null; pgrep "
                + "java").text()).isBlank();
        assertThat(type("n1", "quorate cluster wait; quorate resource locate web-ip; quorate status"))
                .contains("running on: n1", "2 of 3 nodes");
    }

    @Test
    void runsFromATarballInAnotherFolderAndFromAClone() throws IOException {
        var crm = "/srv/ha/quorate/bin/crm ";
        typePage("start/install.md", "Without packages");
        type("n2", crm + "cluster join 10.77.0.1 --token " + tokens.remove());
        type("n2", crm + "-w configure primitive vip ocf:quorate:IPaddr ip=10.77.0.100");

        type("arb", "ping -c 1 -w 10 10.77.0.100");
        assertThat(type("n1", crm + "status")).contains("2 of 2 nodes");
        for (var name : MACHINES) {
            assertThat(type(name, DAEMON))
                    .contains("-Dquorate.home=/srv/ha/quorate ");
        }
    }

    @Test
    void replacesTheLastReleaseUnderLoadAndGoesBack() throws IOException {
        type("arb", "cp -a " + EARLIER + " /opt/quorate; cd /run/disk; /opt/quorate/bin/quorated setup "
                + "--cluster web --out web n1=10.77.0.1 n2=10.77.0.2 --arbiter arb=10.77.0.3; cp -a web/arb "
                + "/etc/quorate");
        for (var name : MACHINES) {
            var folder = lab.node("arb").seenFromHere(Path.of("/run/disk/web", name));
            var disk = lab.node(name).seenFromHere(Path.of("/run/disk"));
            for (var file : List.of("quorated.conf", "cluster.key", "ca.pem", "node.pem", "node-key.pem",
                    "data/voter.json")) {
                Files.copy(folder.resolve(file), disk.resolve(Path.of(file).getFileName()));
            }
            type(name, "ln -s " + EARLIER + " /opt/quorate; mkdir -p /etc/quorate/data; cd /run/disk;"
                    + " cp voter.json /etc/quorate/data; cp *.conf *.key *.pem /etc/quorate;"
                    + " cp /opt/quorate/init/quorated.service /etc/systemd/system; systemctl enable --now "
                    + "quorated");
        }
        type("arb", "/opt/quorate/bin/crm cluster start");
        // The earlier release does not find its own value.
        awaitOutput("arb", "/opt/quorate/bin/crm configure property failure-detection=10s && echo set",
                "set\n");
        awaitOutput("arb", "/opt/quorate/bin/crm status", "3 of 3 nodes");
        type("arb", "/opt/quorate/bin/crm -F configure load update "
                + "/opt/quorate/config-examples/web-vip/web-vip.crm");
        var poller = AnsweredClient.start(lab, Poller.command("10.77.0.100", 80, PATIENCE), STEP);
        long begun = System.nanoTime();
        var serving = lab.node(poller.last().filter(Poller.Answer::ok).orElseThrow().text());
        var server = WebVip.serverPid(serving);
        serving.start(LabCommand.of("sh", "-c", "exec ip -o monitor address >/run/address-changes"));

        typePage("operate/upgrade.md", "From /opt/quorate to a package", List.of(serving.name()));
        typePage("operate/upgrade.md", "The way back", List.of(serving.name()));
        assertThat(type(serving.name(), DAEMON)).contains("-Dquorate.home=" + EARLIER);
        typePage("operate/upgrade.md", "From /opt/quorate to a package");

        assertThat(type(serving.name(), DAEMON)).contains("-Dquorate.home=/usr/lib/quorate ");
        var answers = poller.since(begun);
        assertThat(answers).isNotEmpty();
        ProgressPrinter.say("The longest time without an answer: "
                + ClusterUnderTest.silence(poller, begun).toMillis() + " ms");
        assertThat(WebVip.serverPid(serving)).isEqualTo(server);
        assertThat(type(serving.name(), "cat /run/address-changes")).doesNotContain("10.77.0.100");
        assertThat(failuresBySecond(answers)).as("failed requests, with %s", type(serving.name(), CAUSES))
                .isEmpty();
    }

    private static Map<String, Long> failuresBySecond(List<Poller.Answer> answers) {
        var origin = Instant.now().minusNanos(System.nanoTime());
        return answers.stream().filter(answer -> !answer.ok()).collect(Collectors.groupingBy(
                answer -> origin.plusNanos(answer.nanos()).truncatedTo(ChronoUnit.SECONDS) + " "
                        + answer.text(),
                TreeMap::new, Collectors.counting()));
    }
}
