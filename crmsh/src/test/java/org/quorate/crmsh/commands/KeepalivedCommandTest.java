package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.language.Lexer;

/** Tests the import by simulating the configuration that it prints. */
class KeepalivedCommandTest {

    private static final String CHECK = """
            vrrp_script chk_web {
                script "killall -0 nginx"   # cheaper than pidof
                interval 2
                %s
            }
            """;

    private final Transcript screen = new Transcript();

    @TempDir
    Path folder;

    private ExitStatus crm(String... words) {
        screen.out.clear();
        screen.err.clear();
        return new Shell(new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of())))
                .run(Lexer.words(List.of(words)));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static String instance(String state, int priority, String more) {
        return """
                ! Configuration File for keepalived
                vrrp_instance VI_1 {
                    state %s
                    interface eth0
                    virtual_router_id 51
                    priority %d
                    virtual_ipaddress {
                        10.0.0.9/24
                    }
                    %s
                }
                """.formatted(state, priority, more);
    }

    private void runImport(String first, String second) throws IOException {
        assertThat(
                crm("import", "keepalived", "n1=" + file("n1.conf", first), "n2=" + file("n2.conf", second)))
                .as("%s", screen.err).isEqualTo(ExitStatus.DONE);
    }

    /** Simulates the imported configuration, with the given node attributes as the results of its checks. */
    private String simulateWith(String... attributes) throws IOException {
        var configuration = String.join("\n", screen.out) + "\nproperty fencing-enabled=false\n";
        for (var node : List.of("n1", "n2")) {
            var said = Arrays.stream(attributes).filter(each -> each.startsWith(node + " "))
                    .map(each -> each.substring(3)).toList();
            configuration = configuration.replace("node " + node + "\n",
                    "node " + node + " attributes link-eth0=1 " + String.join(" ", said) + "\n");
        }
        var state = folder.resolve("state.xml").toString();
        var words = new ArrayList<>(
                List.of("simulate", "--input", file("taken.crm", configuration), "--save", state));
        assertThat(crm(words.toArray(String[]::new))).as("%s\n%s", screen.err, configuration)
                .isEqualTo(ExitStatus.DONE);
        return state;
    }

    private boolean isAt(String resource, String node) {
        return screen.out.stream().anyMatch(line -> line.strip().matches(resource + " +Started on " + node));
    }

    @Test
    void theAddressIsWhereThePriorityIsHigher() throws IOException {
        runImport(instance("MASTER", 100, ""), instance("BACKUP", 150, ""));

        simulateWith();

        assertThat(isAt("VI_1", "n2")).as("%s", screen.out).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"'', n1", "nopreempt, n2"})
    void theAddressFailsBackByDefault(String nopreempt, String expected) throws IOException {
        runImport(instance("BACKUP", 150, nopreempt), instance("BACKUP", 100, ""));
        var started = simulateWith();
        var moved = folder.resolve("moved.xml").toString();
        crm("simulate", "--input", started, "--node-standby", "n1", "--save", moved);
        assertThat(isAt("VI_1", "n2")).isTrue();

        crm("simulate", "--input", moved, "--node-online", "n1");

        assertThat(isAt("VI_1", expected)).as("%s", screen.out).isTrue();
    }

    /** Weights move the address only when they outweigh the difference in priority. */
    @ParameterizedTest
    @CsvSource({"'', 0, n2", "weight -60, 0, n2", "weight -40, 0, n1", "weight 60, 0, n2", "weight 40, 0, n1",
            "weight 60, 1, n1", "'', 1, n1"})
    void aFailedScriptHasTheSameEffectAsInKeepalived(String weight, String onN1, String expected)
            throws IOException {
        var tracked = "track_script {\n chk_web\n }";
        runImport(CHECK.formatted(weight) + instance("MASTER", 150, tracked),
                CHECK.formatted(weight) + instance("BACKUP", 100, tracked));

        simulateWith("n1 chk_web=" + onN1, "n2 chk_web=1");

        assertThat(isAt("VI_1", expected)).as("%s", screen.out).isTrue();
    }

    /** A node that has just returned waits. No node waits when all start at the same time. */
    @ParameterizedTest
    @CsvSource({"0, 1, n2", "1, 1, n1", "0, 0, n1"})
    void aBetterNodeWaitsAsLongAsPreemptDelaySays(String onN1, String onN2, String expected)
            throws IOException {
        runImport(instance("BACKUP", 150, "preempt_delay 30"), instance("BACKUP", 100, "preempt_delay 30"));
        assertThat(String.join("\n", screen.out)).contains("init_fail=true", "rise=30");

        simulateWith("n1 VI_1-steady=" + onN1, "n2 VI_1-steady=" + onN2);

        assertThat(isAt("VI_1", expected)).as("%s", screen.out).isTrue();
    }

    @Test
    void scriptsMailAndRoutesComeWithTheAddress() throws IOException {
        var more = """
                virtual_routes {
                    10.1.0.0/16 via 10.0.0.1 dev eth0
                }
                smtp_alert
                notify_master "/etc/notify.sh master" keepalived_script
                notify "/etc/notify.sh any"
                """;
        var mail = "global_defs {\n notification_email {\n root@example.org\n ops@example.org\n }\n}\n";
        runImport(mail + instance("MASTER", 150, more), mail + instance("BACKUP", 100, more));

        var text = String.join("\n", screen.out);
        assertThat(screen.err).noneMatch(line -> line.contains("left out"));
        assertThat(text).contains("group VI_1 ip-10.0.0.9 route-10.1.0.0-16 VI_1-notify VI_1-mail",
                "destination=\"10.1.0.0/16\"", "gateway=10.0.0.1",
                "email=\"root@example.org ops@example.org\"",
                "notify_master=\"/etc/notify.sh master\"", "notify=\"/etc/notify.sh any\"",
                "priorities=\"n1=150 n2=100\"", "user=keepalived_script");
    }

    @Test
    void allOfASyncGroupMovesTogether() throws IOException {
        var two = instance("MASTER", 150, "") + instance("MASTER", 150, "").replace("VI_1", "VI_2")
                .replace("51", "52").replace("10.0.0.9", "10.0.1.9").replace("eth0", "eth1")
                + "vrrp_sync_group G1 {\n group {\n VI_1\n VI_2\n }\n}\n";
        runImport(two, two.replace("150", "100"));

        simulateWith("n1 link-eth1=0", "n2 link-eth1=1");

        assertThat(isAt("ip-10.0.0.9", "n2")).as("%s", screen.out).isTrue();
        assertThat(isAt("ip-10.0.1.9", "n2")).isTrue();
    }

    @Test
    void reportsOmittedSettingsWithTheirLines() throws IOException {
        runImport(instance("MASTER", 100, "advert_int 1\n    authentication {\n auth_type PASS\n }"),
                instance("MASTER", 100, "prioritee 7"));

        assertThat(screen.err)
                .anySatisfy(line -> assertThat(line).contains("n1.conf, line 10", "'advert_int'",
                        "failure-detection"))
                .anySatisfy(line -> assertThat(line).contains("n2.conf, line 10",
                        "'prioritee'", "did you mean 'priority'?"))
                .anySatisfy(line -> assertThat(line).contains("n2.conf, line 6", "priority 100",
                        "no node is preferred"));
    }

    @Test
    void reportsAllErrorsTogether() throws IOException {
        var wrong = instance("MASTER", 300, "track_script {\n chk\n }").replace("10.0.0.9", "10.0.0.999");

        assertThat(crm("import", "keepalived", "n1=" + file("n1.conf", wrong),
                "n2=" + file("n2.conf", instance("BACKUP", 100, "").replace("    }", ""))))
                .isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err)
                .anyMatch(line -> line.contains("n2.conf, line 2: the block of 'vrrp_instance' has no '}'"));

        assertThat(crm("import", "keepalived", "n1=" + file("n1.conf", wrong))).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).anyMatch(line -> line.contains("line 6: '300' is not a valid priority"))
                .anyMatch(line -> line.contains("line 8: '10.0.0.999' is not an address"))
                .anyMatch(line -> line.contains("line 11: there is no vrrp_script 'chk' on n1"));
        assertThat(screen.out).isEmpty();

        assertThat(crm("import", "keepalived", "n1=" + file("n1.conf", instance("MASTER", 100, "")),
                "n2=" + file("n2.conf", ""))).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err)
                .anyMatch(line -> line.contains("n2.conf, line 1: the file has no vrrp_instance"));

        assertThat(crm("import", "keepalived", "n1.conf", "n2=/no/such")).isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.err).anyMatch(line -> line.contains("'n1.conf' is not NODE=FILE"))
                .anyMatch(line -> line.contains("/no/such: cannot be read"));
    }

    /** All nodes share one file, which has per-node sections, parameters and includes. */
    @Test
    void aFileIsReadAsKeepalivedReadsItOnThatNode() throws IOException {
        Files.createDirectory(folder.resolve("conf.d"));
        file("conf.d/address.conf", "\t$NET=10.0.0\r\n\tvirtual_ipaddress { ${NET}.9/24 }\r\n");
        var shared = file("keepalived.conf", """
                \ufeff$ID=51
                @n1 $PRIORITY=150
                @^n1 $PRIORITY=100
                vrrp_instance VI_1
                {
                \tinterface eth0 # the "first
                \tvirtual_router_id $ID // the same "everywhere
                \tpriority $PRIORITY
                \tinclude conf.d/*.conf
                }""".replace("\n", "\r\n"));

        assertThat(crm("import", "keepalived", "n1=" + shared, "n2=" + shared)).as("%s", screen.err)
                .isEqualTo(ExitStatus.DONE);

        assertThat(screen.err).noneMatch(line -> line.contains("left out"));
        assertThat(String.join("\n", screen.out)).contains("ip=10.0.0.9", "cidr_netmask=24", "VI_1 150: n1",
                "VI_1 100: n2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"\"/usr/bin/killall -0 haproxy\" | kind=process target=haproxy",
            "\"</dev/tcp/127.0.0.1/80\" | kind=tcp target=\"127.0.0.1:80\"",
            "\"bash -c '</dev/tcp/127.0.0.1/80'\" | kind=tcp target=\"127.0.0.1:80\"",
            "/usr/local/bin/check.sh | kind=script target=\"/usr/local/bin/check.sh\""})
    void processAndPortChecksNeedNoScript(String script, String expected) throws IOException {
        var conf = "vrrp_script chk {\n script " + script + "\n}\n"
                + instance("MASTER", 100, "track_script {\n chk\n }");

        assertThat(crm("import", "keepalived", "n1=" + file("n1.conf", conf))).as("%s", screen.err)
                .isEqualTo(ExitStatus.DONE);

        assertThat(String.join("\n", screen.out).replace("\"", ""))
                .contains("chk ocf:quorate:Check").contains(expected.replace("\"", ""));
    }

    @Test
    void importsRulesAnnouncementsFaultsAndNeighbours() throws IOException {
        var common = """
                global_defs {
                    notify_fifo /run/told
                    vrrp_garp_master_refresh 60
                }
                bfd_instance uplink {
                    neighbor_ip 10.0.0.1
                }
                """;
        var more = """
                garp_master_delay 10
                notify_fault /bin/true
                track_bfd {
                    uplink
                }
                virtual_rules {
                    from 10.0.0.9 table 7
                }""";

        runImport(common + instance("MASTER", 150, more), common + instance("BACKUP", 100, more));

        assertThat(String.join("\n", screen.out)).contains("announce_delay=10", "announce_refresh=60",
                "faults=\"link-eth0 uplink\"", "fifo=\"/run/told\"", "notify_fault=",
                "from 10.0.0.9 table 7");
        simulateWith("n1 uplink=0", "n2 uplink=1");
        assertThat(isAt("ip-10.0.0.9", "n2")).isTrue();
    }
}
