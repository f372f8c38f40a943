package org.quorate.crmsh.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.text.IpAddress;

class LintTest {

    private static final String MONITOR = " op monitor interval=10s\n";
    private static final String WEB = "primitive web ocf:quorate:Dummy" + MONITOR;

    /** A fake machine. It has the given files, which count as siblings, and eth0 with 192.168.18.5/24. */
    private record FakeMachine(Map<String, String> files) implements MachineFacts {

        @Override
        public List<Interface> interfaces() {
            return List.of(new Interface("lo", List.of(network("127.0.0.1", 8))),
                    new Interface("eth0", List.of(network("192.168.18.5", 24))));
        }

        private static Network network(String address, int length) {
            return new Network(IpAddress.parse(address).orElseThrow(), address, length);
        }

        @Override
        public Look look(String path) {
            return files.containsKey(path)
                    ? new Look.Found(Optional.ofNullable(files.get(path)))
                    : new Look.Missing(files.keySet().stream()
                            .map(file -> file.substring(file.lastIndexOf('/') + 1)).toList());
        }
    }

    private static List<String> lint(String text, Map<String, String> files) {
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        return Lint.findings(parsed.configuration(), new FakeMachine(files)).stream().map(Object::toString)
                .toList();
    }

    private static List<String> lint(String text) {
        return lint(text, Map.of());
    }

    @Test
    void acceptsACorrectConfiguration() {
        assertThat(lint("""
                node n1
                primitive vip ocf:quorate:IPaddr params ip=192.168.18.24 nic=eth0 op monitor interval=1s
                primitive web ocf:quorate:anything params binfile=/bin/web op monitor interval=1s
                group service vip web
                location service-likes-n1 service 100: n1
                location check service rule -200: chk_web eq 0
                """, Map.of("/bin/web", ""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "ip=192.168.18.300 | params ip: '192.168.18.300' is not an address: 300 is above 255",
            "ip=192.168.1.18.24 | params ip: '192.168.1.18.24' is not an address: it has 5 numbers",
            "ip=192.168.81.24 | params ip: '192.168.81.24' is in no network of this node "
                    + "(192.168.18.5/24)",
            "ip=192.168.18.255 | params ip: '192.168.18.255' is the broadcast address of its /24",
            "ip=192.168.18.0 cidr_netmask=24 | params ip: '192.168.18.0' is the network itself",
            "ip=192.168.18.9 nic=eht0 | params nic: there is no interface 'eht0' on this node",
            "ip=192.168.18.9 broadcast=192.168.1.111 | params broadcast: '192.168.1.111' is not the "
                    + "broadcast"})
    void findsMistypedAddresses(String parameters, String expected) {
        assertThat(lint("primitive vip ocf:heartbeat:IPaddr2 params " + parameters + MONITOR)).singleElement()
                .asString().startsWith("primitive vip " + expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ip=42.159.241.126 cidr_netmask=32 nic=lo", "ip=192.168.18.9 cidr_netmask=24",
            "ip=2001:db8::1"})
    void acceptsPlausibleAddresses(String parameters) {
        assertThat(lint("primitive vip ocf:quorate:IPaddr params " + parameters.replace("2001:db8::1",
                "\"2001:db8::1\"") + MONITOR)).isEmpty();
    }

    @Test
    void findsDuplicateResources() {
        assertThat(lint("primitive a ocf:quorate:IPaddr params ip=192.168.18.9" + MONITOR
                + "primitive b ocf:heartbeat:IPaddr2 params ip=192.168.18.9" + MONITOR)).singleElement()
                .asString().startsWith("primitive b params ip: '192.168.18.9' is also used by a");
    }

    @Test
    void acceptsTwoRoutesOverOneInterface() {
        var route = " ocf:heartbeat:Route params device=eth0 destination=10.%d.0.0/16" + MONITOR;

        assertThat(lint("primitive a" + route.formatted(1) + "primitive b" + route.formatted(2))).isEmpty();
    }

    @Test
    void findsMistypedPathsOfScripts() {
        assertThat(lint("primitive web ocf:quorate:anything params binfile=/scripts/notufy.sh "
                + "monitor_hook=\"/scripts/check_h.sh now\"" + MONITOR,
                Map.of("/scripts/check_ht.sh", "", "/scripts/notify.sh", ""))).containsExactly(
                        "primitive web params binfile: there is no file '/scripts/notufy.sh' on this node; "
                                + "did you mean 'notify.sh'?",
                        "primitive web params monitor_hook: there is no file '/scripts/check_h.sh' on this "
                                + "node; did you mean 'check_ht.sh'?");
    }

    @Test
    void findsMissingCheckAndNotifyScripts() {
        assertThat(lint(
                "primitive c ocf:quorate:Check params kind=script target=\"/scripts/check.sh -v\"" + MONITOR
                        + "primitive n ocf:quorate:Notify params notify_backup=\"/scripts/notufy.sh backup\""
                        + MONITOR,
                Map.of("/scripts/check.sh", "#!/bin/sh\nexit 0\n", "/scripts/notify.sh", "")))
                .satisfiesExactly(
                        check -> assertThat(check).contains("'/scripts/check.sh' always exits with 0"),
                        notice -> assertThat(notice).contains("did you mean 'notify.sh'?"));
    }

    @Test
    void ignoresPathsOnClusterFileSystems() {
        assertThat(lint("primitive files ocf:heartbeat:Filesystem params device=d directory=/srv/db fstype=x"
                + MONITOR + "primitive db ocf:heartbeat:mysql params config=/srv/db/my.cnf" + MONITOR))
                .isEmpty();
    }

    /** Compares a script that only prints "Not Running" with scripts that return a proper exit code. */
    @ParameterizedTest
    @CsvSource({"echo Not Running,true", "exit 3,false", "return 3,false", "systemctl is-active x,false"})
    void findsAStatusThatCannotFail(String stopped, boolean isFound) {
        var script = """
                #!/bin/bash
                log() {
                    echo "$1" >> /var/log/azure.log
                }
                status() {
                    log "Status check"
                    result=`azure vm endpoint list $HOSTNAME |grep $PORT_NAME`
                    if [ -z "$result" ]; then
                        %s
                    else
                        echo "OK"
                    fi
                }
                case "$1" in
                  start)
                    start
                    ;;
                  status)
                    status
                    ;;
                  *)
                    exit 2
                esac
                exit $?
                """.formatted(stopped);

        var findings = lint("primitive endpoint lsb:AzureEndpoint" + MONITOR,
                Map.of("/etc/init.d/AzureEndpoint", script));

        assertThat(findings).hasSize(isFound ? 1 : 0).allSatisfy(finding -> assertThat(finding)
                .startsWith("primitive endpoint: the status of lsb:AzureEndpoint always exits with 0"));
    }

    @ParameterizedTest
    @CsvSource({"exit 0,true", "pidof httpd,false", "'pidof httpd || exit 1\nexit 0',false"})
    void findsACheckThatCannotFail(String script, boolean isFound) {
        assertThat(lint("primitive web ocf:quorate:anything params binfile=x monitor_hook=/check" + MONITOR,
                Map.of("/check", "#!/bin/sh\n" + script + "\n"))).hasSize(isFound ? 1 : 0);
    }

    @Test
    void findsEqualPriorities() {
        var equal = WEB + "location a web 120: n1\nlocation b web 120: n2\n";

        assertThat(lint(equal)).singleElement().asString()
                .startsWith("location b: 'web' has the score 120 on n1 and n2, so it prefers none of them");
        assertThat(lint(equal + "property symmetric-cluster=false\n")).isEmpty();
        assertThat(lint(equal + "location c web 130: n3\n")).isEmpty();
    }

    @Test
    void aStatusThatFailsAfterACaseOfItsOwnIsSound() {
        var script = """
                case "$1" in
                status)
                    is_running
                    found=$?
                    case "$found" in
                    0)
                        echo "it runs"
                        ;;
                    *)
                        echo "it does not"
                        ;;
                    esac
                    exit $found
                    ;;
                esac
                """;

        assertThat(lint("primitive proxy lsb:haproxy" + MONITOR, Map.of("/etc/init.d/haproxy", script)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"-5,0,true", "-20,0,false", "-11,0,false", "-10,0,true", "-20,100,true", "-111,100,false",
            "-inf,100,false"})
    void findsWeightsThatMoveNothing(String weight, int stickiness, boolean isFound) {
        var findings = lint(WEB + "location a web 100: n1\nlocation b web 90: n2\nlocation check web rule "
                + weight + ": chk_httpd eq 0\nrsc_defaults resource-stickiness=" + stickiness + "\n");

        assertThat(findings).hasSize(isFound ? 1 : 0).allSatisfy(finding -> assertThat(finding)
                .startsWith("location check: a weight of " + weight.substring(1) + " never moves 'web': "
                        + (10 + stickiness) + " hold it (10 by preference, " + stickiness + " by"));
    }

    @Test
    void findsResourcesWithoutAMonitor() {
        assertThat(lint("primitive web ocf:quorate:Dummy\nprimitive f stonith:fence_x params ip=10.0.0.1\n"))
                .containsExactly("primitive web: has no monitor, so the cluster chooses one; add: "
                        + "op monitor interval=10s");
        assertThat(lint("primitive web ocf:quorate:Dummy op monitor interval=10s enabled=false\n"))
                .singleElement().asString().contains("its failure is never noticed");
    }
}
