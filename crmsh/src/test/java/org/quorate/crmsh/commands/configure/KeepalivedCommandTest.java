package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.commands.KeepalivedImporting;
import org.quorate.crmsh.commands.session.ExitStatus;

/** Tests what the import prints. */
class KeepalivedCommandTest extends KeepalivedImporting {

    @Test
    void instancesPairByRouterIdWhateverTheirNames() throws IOException {
        var other = instance("BACKUP", 100, "").replace("51", "52").replace("10.0.0.9", "10.0.0.8");
        runImport(instance("MASTER", 150, "") + other.replace("VI_1", "VI_2"),
                other.replace("100", "150") + instance("BACKUP", 100, "").replace("VI_1", "VI_2"));

        assertThat(String.join("\n", screen.out)).containsOnlyOnce("ip=10.0.0.9")
                .containsOnlyOnce("ip=10.0.0.8")
                .contains("VI_1 150: n1", "VI_2 150: n2");
    }

    @Test
    void eachNodeKeepsItsOwnCommandsAndInterface() throws IOException {
        var first = CHECK.formatted("") + instance("MASTER", 150,
                "notify_backup \"/bin/follow n2\"\n track_script {\n chk_web\n }");
        runImport(first,
                first.replace("follow n2", "follow n1").replace("nginx", "httpd").replace("eth0", "ens3")
                        .replace("150", "100"));

        assertThat(String.join("\n", screen.out)).contains("rule #uname eq n1 nic=eth0",
                "rule #uname eq n2 nic=ens3",
                "n1 target=\"killall -0 nginx\"", "n2 target=\"killall -0 httpd\"",
                "n1 faults=\"link-eth0 chk_web\" notify_backup=\"/bin/follow n2\"",
                "n2 faults=\"link-ens3 chk_web\" notify_backup=\"/bin/follow n1\"");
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
                "route=\"10.1.0.0/16 via 10.0.0.1 dev eth0\"", "email=\"root@example.org ops@example.org\"",
                "notify_master=\"/etc/notify.sh master\"", "notify=\"/etc/notify.sh any\"",
                "priorities=\"n2=100\"", "user=keepalived_script", "exclusivity=at-least-one");
    }

    @Test
    void harmlessLinesComeAsOneAndDifferencesLast() throws IOException {
        runImport(instance("MASTER", 100, "advert_int 2\n    authentication {\n auth_type PASS\n }"),
                instance("BACKUP", 100, "advert_int 2\n unicast_src_ip 10.0.0.2\n prioritee 7"));

        assertThat(screen.err).startsWith("# not needed here: authentication, unicast_src_ip")
                .anySatisfy(
                        line -> assertThat(line).startsWith("# ").endsWith("failure-detection=7200ms"));
        assertThat(screen.err.getLast()).contains("n2.conf, line 12", "'prioritee'",
                "did you mean 'priority'?");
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

    @Test
    void aCommentMayBeInLatin1() throws IOException {
        var conf = Files.writeString(folder.resolve("n1.conf"),
                "! für die Prüfung\n" + instance("MASTER", 100, "nopreempt # Rückfall"),
                StandardCharsets.ISO_8859_1);

        assertThat(crm("import", "keepalived", "n1=" + conf)).as("%s", screen.err).isEqualTo(ExitStatus.DONE);
        assertThat(String.join("\n", screen.out)).contains("ip=10.0.0.9");
    }

    @ParameterizedTest
    @CsvSource({"2, includes itself", "40, are nested more than"})
    void includesWithoutAnEndAreRefusedWithTheCause(int files, String cause) throws IOException {
        for (int number = 0; number < files; number++) {
            file(number + ".conf", "include " + (number + 1) % files + ".conf\n");
        }

        assertThat(crm("import", "keepalived", "n1=" + folder.resolve("0.conf")))
                .isNotEqualTo(ExitStatus.DONE);
        assertThat(String.join("\n", screen.err)).containsOnlyOnce(cause);
    }

    /** keepalived uses no shell, so what a shell would change is quoted. */
    @ParameterizedTest
    @CsvSource(delimiter = '#', quoteCharacter = '~', value = {
            "\"/usr/bin/killall -0 haproxy\" # target=/usr/bin/killall -0 haproxy",
            "\"</run/ready\" # target=</run/ready",
            "\"bash -c '</dev/tcp/127.0.0.1/80'\" # target=bash -c '</dev/tcp/127.0.0.1/80'",
            "\"/bin/curl http://web/?a=1&b=2\" # target=/bin/curl 'http://web/?a=1&b=2'",
            "\"ps ax | grep -q x\" # target=ps ax | grep -q x"})
    void aScriptStaysItsCommand(String script, String expected) throws IOException {
        var conf = "vrrp_script chk {\n script " + script + "\n}\n"
                + instance("MASTER", 100, "track_script {\n chk\n }");

        assertThat(crm("import", "keepalived", "n1=" + file("n1.conf", conf))).as("%s", screen.err)
                .isEqualTo(ExitStatus.DONE);

        assertThat(String.join("\n", screen.out).replace("\"", ""))
                .contains("chk ocf:quorate:Check").contains(expected.replace("\"", ""));
    }

    @Test
    void curlyQuotesAreWarnedOf() throws IOException {
        var script = "vrrp_script chk {\n script \u201c/usr/bin/test -f x\u201d\n}\n";

        runImport(script + instance("MASTER", 150, ""), instance("BACKUP", 100, ""));

        assertThat(String.join("\n", screen.out) + screen.err).contains("curly quotes are part of the word");
    }
}
