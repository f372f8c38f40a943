package org.quorate.crmsh.keepalived;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.crmsh.imported.Imported;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.Printer;
import org.quorate.language.Printer.Arrangement;
import org.quorate.crmsh.lint.MachineFacts;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;

class VirtualServersTest {

    private static final String BLOCK = """
            virtual_server 192.168.182.100 80 {
                delay_loop 6
                lb_algo rr
                lb_kind DR
                persistence_timeout 50
                protocol TCP
                sorry_server 192.168.182.9 80
                real_server 192.168.182.141 80 {
                    weight 1
                    TCP_CHECK {
                        connect_port 80
                        connect_timeout 3
                        nb_get_retry 3
                        delay_before_retry 3
                    }
                }
                real_server 192.168.182.142 80 {
                    weight 2
                    TCP_CHECK {
                        connect_timeout 3
                    }
                }
            }
            """;

    private static Imported read(String... confs) {
        var all = new LinkedHashMap<NodeName, SavedText>();
        for (int i = 1; i <= confs.length; i++) {
            all.put(new NodeName("n" + i), new SavedText("n" + i + ".conf", confs[i - 1]));
        }
        return Keepalived.read(NodeConfs.read(all, (_, _) -> List.of()), MachineFacts.UNKNOWN);
    }

    private static String text(Imported imported) {
        return new Printer(AgentKnowledge.NONE).print(imported.configuration(), Arrangement.AS_DEFINED)
                .replace(" \\\n\t", " ");
    }

    private static List<String> said(List<Problem> problems) {
        return problems.stream().map(Problem::toString).toList();
    }

    @Test
    void clonesTheBalancerOnEveryNode() {
        var imported = read(BLOCK, BLOCK);

        assertThat(imported.problems()).isEmpty();
        assertThat(text(imported)).contains("""
                primitive balancer-192.168.182.100-80 ocf:quorate:VirtualServer params check=tcp \
                check_interval=6 check_timeout=3 fall=4 ip=192.168.182.100 method=dr \
                persistence=50 port=80 scheduler=rr servers="192.168.182.141:80 192.168.182.142:80=2" \
                sorry_server="192.168.182.9:80" op monitor interval=5s op start interval=0s timeout=60s
                clone balancer-192.168.182.100-80-clone balancer-192.168.182.100-80
                """);
        assertThat(said(imported.leftOut())).singleElement().asString()
                .startsWith("n1.conf, line 14: 'delay_before_retry' is left out");
    }

    @Test
    void eachNodeHasItsOwnRealServersAndTheAddressPrefersABalancer() {
        var first = BLOCK + "vrrp_instance VI_1 {\n virtual_ipaddress {\n 192.168.182.100\n }\n}\n";

        var text = text(read(first, first.replace("182.142", "182.143")));

        assertThat(text).contains("rule #uname eq n1 servers=\"192.168.182.141:80 192.168.182.142:80=2\"",
                "rule #uname eq n2 servers=\"192.168.182.141:80 192.168.182.143:80=2\"",
                "50000: VI_1 balancer-192.168.182.100-80-clone");
    }

    @Test
    void checksTheSameUrlAsKeepalived() {
        var imported = read("""
                virtual_server fwmark 7 {
                    lvs_sched wlc
                    lvs_method NAT
                    real_server 10.0.0.2 8080 {
                        inhibit_on_failure
                        HTTP_GET {
                            url {
                                path /health
                                status_code 200
                            }
                        }
                    }
                }
                """);

        assertThat(imported.problems()).isEmpty();
        assertThat(text(imported)).contains("params check=\"/health\" fwmark=7 method=nat scheduler=wlc "
                + "servers=\"10.0.0.2:8080\" when_failed=inhibit");
    }

    /** With a firewall mark, packets keep their port, so the servers are listed without one. */
    @Test
    void firewallMarkServersNeedNoPort() {
        var block = "virtual_server fwmark 7 {\nreal_server 10.0.0.2 {\nPING_CHECK {\n}\n}\n}\n";

        assertThat(text(read(block)))
                .contains("check=none fwmark=7 method=nat scheduler=wlc servers=10.0.0.2 ",
                        "kind=ping target=10.0.0.2");
        assertThat(text(read(block.replace("PING_CHECK {", "TCP_CHECK {\nconnect_port 443"))))
                .contains("check=tcp check_port=443 fwmark=7");
    }

    @Test
    void reportsErrors() {
        var wrong = read(BLOCK.replace("182.141 80", "182.1410 80").replace("weight 2", "weight two")
                .replace("sorry_server 192.168.182.9 80", "sorry_server 192.168.182.9"));

        assertThat(said(wrong.problems())).satisfiesExactlyInAnyOrder(
                line -> assertThat(line).startsWith("n1.conf, line 7: '' is not a port"),
                line -> assertThat(line).startsWith("n1.conf, line 8: '192.168.182.1410' is not an address"),
                line -> assertThat(line).startsWith("n1.conf, line 18: 'two' is not a valid weight"));
    }

    @Test
    void everyOtherCheckerBecomesACheckThatItsServerNeeds() {
        var imported = read("""
                global_defs {
                    lvs_sync_daemon eth1 VI_1 id 7
                }
                bfd_instance next {
                    neighbor_ip 10.0.0.3
                }
                virtual_server 10.0.0.9 443 {
                    virtualhost shop.example
                    hysteresis 2
                    quorum_down "/bin/page me"
                    real_server 10.0.0.2 443 {
                        uthreshold 100
                        SSL_GET {
                            url {
                                path /a
                                digest ff20ad2481f97b1754ef3e12ecd3a9cc
                            }
                        }
                        MISC_CHECK {
                            misc_path "/bin/look 2"
                        }
                    }
                    real_server 10.0.0.3 443 {
                        BFD_CHECK {
                            name next
                        }
                    }
                }
                """);

        assertThat(imported.problems()).isEmpty();
        assertThat(imported.leftOut()).isEmpty();
        assertThat(text(imported)).contains(
                "10.0.0.2:443=http-10.0.0.2-443,script-10.0.0.2-443 10.0.0.3:443=next",
                "digest=ff20", "server_name=shop.example", "https://10.0.0.2:443/a", "/bin/look 2",
                "next=10.0.0.3",
                "hysteresis=2", "/bin/page me", "thresholds=\"10.0.0.2:443=100\"", "nic=eth1 syncid=7");
    }
}
