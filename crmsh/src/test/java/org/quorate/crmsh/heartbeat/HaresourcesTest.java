package org.quorate.crmsh.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.KnownAgents;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.model.Problem;
import org.quorate.model.validation.Validation;

class HaresourcesTest {

    private static final String DATABASE = "VM1 IPaddr::192.168.159.250/24/eth0 drbddisk::r0 "
            + "Filesystem::/dev/drbd0::/drbd::ext4 mysqld";

    private static Imported read(String haresources, String haCf, AgentKnowledge agents) {
        return Haresources.read(new SavedText("haresources", haresources), new SavedText("ha.cf", haCf),
                agents, MachineFacts.UNKNOWN);
    }

    private static String text(Imported imported) {
        return new Printer(AgentKnowledge.NONE).print(imported.configuration(), Arrangement.AS_DEFINED)
                .replace(" \\\n\t", " ");
    }

    private static List<String> said(List<Problem> problems) {
        return problems.stream().map(Problem::toString).toList();
    }

    @Test
    void importsACustomScriptWithItsPreferredNode() {
        var imported = read("VM1 AzureEndpoint\n", "", AgentKnowledge.NONE);

        assertThat(text(imported)).isEqualTo("""
                node VM1
                primitive AzureEndpoint heartbeat:AzureEndpoint meta isolation=kill resource-stickiness=0 \
                op start interval=0s timeout=2min op stop interval=0s timeout=2min \
                op monitor interval=10s timeout=1min op_params fall=3
                location AzureEndpoint-prefers-VM1 AzureEndpoint 100: VM1
                """);
        assertThat(imported.problems()).isEmpty();
        assertThat(said(imported.leftOut())).singleElement().asString()
                .startsWith(
                        "haresources, line 1: as in Heartbeat without stonith, AzureEndpoint will be taken");
    }

    @Test
    void waitsForFencingIfHeartbeatUsedIt() {
        var imported = read("VM1 AzureEndpoint\n", "stonith_host * ipmilan VM2 secret\n",
                AgentKnowledge.NONE);

        assertThat(text(imported)).contains("meta resource-stickiness=0").doesNotContain("isolation");
    }

    @ParameterizedTest
    @CsvSource({"a 10.0.0.9 haproxy SendArp, node a b, true", "a 10.0.0.9 httpd MailTo::root, node a b, true",
            "a httpd, node a b c, false", "a httpd, node a b;stonith_host * ssh, false",
            "a 10.0.0.9 slapd, node a b, false", "a AzureEndpoint, node a b, false",
            "a nginx-spool, node a b, false", "a 10.0.0.9;b dovecot, node a b, false",
            "a 10.0.0.9 mysqld, node a b, false", "a LVM::vg0 httpd, node a b, false",
            "a httpd;b Filesystem::/dev/sdb::/srv::ext4, node a b, false",
            "a drbdupper::r0, node a b, false"})
    void twoNodesWithoutStonithOrDataTakeOverWithoutProof(String lines, String haCf, boolean isShared) {
        var imported = read(lines.replace(';', '\n'), haCf.replace(';', '\n'), AgentKnowledge.NONE);

        assertThat(Validation.problems(imported.configuration())).isEmpty();
        assertThat(text(imported).contains("exclusivity=at-least-one")).isEqualTo(isShared);
        assertThat(said(imported.leftOut()).toString().contains("both nodes run")).isEqualTo(isShared);
    }

    @Test
    void namesTheUnknownScriptsAndTheCommandThatLetsThemRunTwice() {
        var imported = read("a 10.0.0.9 nginx slapd site", "node a b", AgentKnowledge.NONE);

        assertThat(said(imported.notes())).singleElement().asString().contains(
                "because slapd, site may keep data",
                "crm resource meta g_ip-10.0.0.9 set exclusivity at-least-one");
    }

    @Test
    void makesTheDiskOfALineAPromotableCloneThatTheGroupFollows() {
        var imported = read(DATABASE, "node VM1 VM2\nauto_failback off\n", AgentKnowledge.NONE);

        assertThat(imported.problems()).isEmpty();
        assertThat(text(imported)).contains("params cidr_netmask=24 ip=192.168.159.250 nic=eth0",
                "device=\"/dev/drbd0\" directory=\"/drbd\" fstype=ext4",
                "primitive drbd-r0 ocf:linbit:drbd params drbd_resource=r0",
                "clone drbd-r0-clone drbd-r0 meta clone-max=2 notify=true promotable=true promoted-max=1",
                "group g_ip-192.168.159.250 ip-192.168.159.250 Filesystem mysqld "
                        + "meta resource-stickiness=1000",
                "inf: g_ip-192.168.159.250 drbd-r0-clone:Promoted",
                "Mandatory: drbd-r0-clone:promote g_ip-192.168.159.250:start", "node VM2");
    }

    @Test
    void printsWhatCanBeLoadedAgain() {
        var imported = read(DATABASE + "\nVM2 10.0.0.9 httpd MailTo::root@example.com::web",
                "node VM1 VM2\nping 10.0.0.1\nrespawn hacluster /usr/lib/heartbeat/ipfail",
                AgentKnowledge.NONE);

        var again = CrmLanguage.parse(text(imported), AgentKnowledge.NONE);

        assertThat(again.problems()).isEmpty();
        assertThat(again.configuration()).isEqualTo(imported.configuration());
        assertThat(Validation.problems(imported.configuration())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.9,ocf:quorate:IPaddr params ip=10.0.0.9 meta",
            "10.0.0.9/16,ocf:quorate:IPaddr params cidr_netmask=16 ip=10.0.0.9 meta",
            "10.0.0.9/255.255.252.0/eth1,params cidr_netmask=22 ip=10.0.0.9 nic=eth1 meta",
            "IPaddr2::10.0.0.9/24/eth0:3/10.0.0.255,'IPaddr2 params broadcast=10.0.0.255 cidr_netmask=24 "
                    + "iflabel=3 ip=10.0.0.9 nic=eth0 meta'",
            "10.0.0.9/24/10.0.0.255,IPaddr2 params broadcast=10.0.0.255 cidr_netmask=24 ip=10.0.0.9 meta",
            "IPv6addr::2001:db8::9/64/eth0,'params cidr_netmask=64 ip=\"2001:db8::9\" nic=eth0 meta'",
            "LVM::vg0,params volgrpname=vg0 meta", "notify::a::::c,heartbeat:notify params 1=a 3=c meta"})
    void mapsPositionalArgumentsToParameters(String resource, String expected) {
        var imported = read("n1 " + resource, "", AgentKnowledge.NONE);

        assertThat(imported.problems()).isEmpty();
        assertThat(text(imported)).contains(expected);
    }

    @Test
    void resolvesScriptsAgainstInstalledAgents() {
        var imported = read("n1 nginx tomcat apache2 lost::1", "",
                KnownAgents.of("systemd:nginx", "systemd:apache2", "lsb:apache2", "heartbeat:apache2",
                        "heartbeat:tomcat", "systemd:tomcat"));

        assertThat(text(imported)).contains("primitive nginx systemd:nginx", "heartbeat:tomcat",
                "systemd:apache2");
        assertThat(said(imported.leftOut())).hasSize(2).first().asString()
                .startsWith("haresources, line 1: there is no script 'lost' on this node");
    }

    private static MachineFacts withFiles(String... paths) {
        return new MachineFacts() {

            @Override
            public List<Interface> interfaces() {
                return List.of();
            }

            @Override
            public Look look(String path) {
                return List.of(paths).contains(path)
                        ? new Look.Found(Optional.empty())
                        : new Look.Missing(List.of());
            }
        };
    }

    @Test
    void prefersTheInitScriptToAUnitThatIsOnlyGeneratedFromIt() {
        var imported = Haresources.read(new SavedText("haresources", "n1 mysqld Endpoint"),
                new SavedText("ha.cf", ""),
                KnownAgents.of("systemd:mysqld", "lsb:mysqld", "heartbeat:mysqld", "systemd:Endpoint",
                        "lsb:Endpoint", "heartbeat:Endpoint"),
                withFiles("/run/systemd/system", "/run/systemd/generator.late/Endpoint.service"));

        assertThat(text(imported)).contains("systemd:mysqld", "heartbeat:Endpoint");
    }

    @Test
    void prefersTheInitScriptWhereNoSystemdRuns() {
        var imported = Haresources.read(new SavedText("haresources", "n1 drbddisk::r0 mysqld"),
                new SavedText("ha.cf", ""),
                KnownAgents.of("systemd:mysqld", "lsb:mysqld", "heartbeat:mysqld"), withFiles());

        assertThat(text(imported)).contains("heartbeat:mysqld");
        assertThat(said(imported.leftOut()).getFirst()).contains("'r0'", "add a fence device or a watchdog");
    }

    @Test
    void reportsAllProblemsWithLineNumbers() {
        var imported = read("""
                # the web
                n1 10.0.0.300/24/eth0 \\
                   10.0.0.4/33
                n2
                10.0.0.5 httpd
                n3 httpd
                n1 drbddisk Filesystem::/dev/sda1::/srv::ext4::rw::more 10.0.0.6/24/eth0/eth1/10.0.0.1
                n1 10.0.0.7
                n2 10.0.0.7
                auto_failback on
                """, "node n1 n2\nauto_failback maybe\nkepalive 2\ncrm on\n", AgentKnowledge.NONE);

        assertThat(said(imported.problems())).hasSize(13).anySatisfy(line -> assertThat(line)
                .isEqualTo("haresources, line 2: '10.0.0.300' is not an address: 300 is above 255"))
                .anySatisfy(line -> assertThat(line)
                        .startsWith("haresources, line 3: '33' is not a prefix length"))
                .anySatisfy(line -> assertThat(line).startsWith("haresources, line 4: 'n2' has no resource"))
                .anySatisfy(line -> assertThat(line).startsWith("haresources, line 5: a line must "
                        + "begin with"))
                .anySatisfy(line -> assertThat(line)
                        .startsWith("haresources, line 6: ha.cf names no node 'n3'"))
                .anySatisfy(line -> assertThat(line).contains("line 7: 'drbddisk' does not name a single "
                        + "DRBD resource"))
                .anySatisfy(line -> assertThat(line).contains("has 5 arguments; Filesystem takes at most 4"))
                .anySatisfy(line -> assertThat(line).contains("too many parts"))
                .anySatisfy(line -> assertThat(line).contains("line 9: '10.0.0.7' is on line 8 already"))
                .anySatisfy(line -> assertThat(line).contains("line 10: 'auto_failback' is a directive"))
                .anySatisfy(line -> assertThat(line).startsWith("ha.cf, line 2: auto_failback is legacy or"))
                .anySatisfy(line -> assertThat(line).contains("'kepalive'").contains("keepalive"))
                .anySatisfy(line -> assertThat(line).startsWith("ha.cf, line 4: with 'crm on'"));
    }

    @Test
    void givesAdviceForSkippedLines() {
        var imported = read("n1 10.0.0.1 SendArp::10.0.0.1/eth0", """
                logfacility local0
                deadtime 30
                ucast eth0 10.0.0.2
                ping 10.0.0.254
                stonith_host * ipmilan n2 secret
                watchdog /dev/watchdog
                respawn root /usr/local/bin/collect
                """, AgentKnowledge.NONE);

        assertThat(imported.problems()).isEmpty();
        assertThat(said(imported.leftOut())).hasSize(8).noneMatch(line -> line.contains("secret"))
                .allSatisfy(line -> assertThat(line).contains("is left out: "))
                .anySatisfy(line -> assertThat(line).startsWith("haresources, line 1: 'SendArp::"))
                .anySatisfy(line -> assertThat(line).endsWith("property failure-detection=30s"))
                .anySatisfy(line -> assertThat(line).contains("ha.cf, line 4: 'ping'").contains("arbiter"))
                .anySatisfy(line -> assertThat(line).contains("fence device"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1\t10.0.0.1  httpd", "n1 10.0.0.1 \\\n httpd\n",
            "n1 10.0.0.1 \\ \n\thttpd # web",
            "\u200bn1\u00a010.0.0.1 httpd   ", "\n\n#\n   n1 10.0.0.1 httpd"})
    void readsLinesAsPeopleSaveThem(String text) {
        assertThat(text(read(text, "", AgentKnowledge.NONE)))
                .isEqualTo(text(read("n1 10.0.0.1 httpd\n", "", AgentKnowledge.NONE)));
    }

    @Test
    void refusesAFileWithoutResources() {
        assertThat(said(read("# nothing\n", "", AgentKnowledge.NONE).problems())).singleElement().asString()
                .startsWith("haresources: no resource is defined in it; a line is: NODE RESOURCE");
    }
}
