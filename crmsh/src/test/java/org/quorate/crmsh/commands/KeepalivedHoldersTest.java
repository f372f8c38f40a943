package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests who holds an imported address, by simulating the configuration. */
class KeepalivedHoldersTest extends KeepalivedImporting {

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

    /** The attribute is 1 where a node has been the best one for its delay. */
    @ParameterizedTest
    @CsvSource({"0, n2", "1, n1"})
    void aBetterNodeWaitsAsLongAsPreemptDelaySays(String due, String expected) throws IOException {
        runImport(instance("BACKUP", 150, "preempt_delay 30"), instance("BACKUP", 100, "preempt_delay 30"));
        assertThat(String.join("\n", screen.out)).contains("init_fail=true", "rise=32");

        assertThat(holderAfterN1Returns("n1 VI_1-due=" + due)).isEqualTo(expected);
    }

    /** The address starts on n1, moves to n2 while n1 is in standby, and then stays or goes back. */
    private String holderAfterN1Returns(String... attributes) throws IOException {
        var started = simulateWith(attributes);
        assertThat(isAt("VI_1", "n1")).as("%s", screen.out).isTrue();
        var moved = folder.resolve("moved.xml").toString();
        crm("simulate", "--input", started, "--node-standby", "n1", "--save", moved);
        crm("simulate", "--input", moved, "--node-online", "n1");
        return isAt("VI_1", "n1") ? "n1" : "n2";
    }

    @Test
    void nopreemptOfTheWorseNodeDoesNotKeepTheBetterOneFromTakingOver() throws IOException {
        runImport(instance("MASTER", 150, ""), instance("BACKUP", 100, "nopreempt"));

        assertThat(holderAfterN1Returns()).isEqualTo("n1");
    }

    @Test
    void amongEqualsStateMasterBeginsAndTheHolderStays() throws IOException {
        runImport(instance("BACKUP", 120, ""), instance("MASTER", 120, ""));
        simulateWith();
        assertThat(isAt("VI_1", "n2")).as("%s", screen.out).isTrue();

        runImport(instance("MASTER", 120, ""), instance("BACKUP", 120, ""));
        assertThat(holderAfterN1Returns()).isEqualTo("n2");
    }

    @Test
    void aNodeWithoutAFileRunsNothing() throws IOException {
        var tracked = CHECK.formatted("")
                + instance("MASTER", 150, "notify /bin/true\n track_script {\n chk_web\n }");
        runImport(tracked, tracked.replace("150", "100"));
        screen.out.add("node n3 attributes link-eth0=1 chk_web=1");

        simulateWith("n1 chk_web=0", "n2 chk_web=0");

        assertThat(screen.out).anyMatch(line -> line.contains("Started on n2"))
                .noneMatch(line -> line.contains("on n3"));
    }

    @ParameterizedTest
    @CsvSource({"dev eth1, n2", "dev eth1 no_track, n1"})
    void theInterfaceOfAnAddressIsTracked(String options, String expected) throws IOException {
        var first = instance("MASTER", 150, "").replace("/24", "/24 " + options);
        runImport(first, first.replace("150", "100"));

        simulateWith("n1 link-eth1=0", "n2 link-eth1=1");

        assertThat(isAt("VI_1", expected)).as("%s", screen.out).isTrue();
    }

    /** The script is found beside the file, as in a copy of each node's /etc/keepalived. */
    @Test
    void aScriptThatStopsKeepalivedTakesAllInstancesOffItsNode() throws IOException {
        file("check.sh", "#!/bin/bash\nif ! pidof httpd; then\n  systemctl stop keepalived\nfi\n");
        var second = instance("MASTER", 150, "").replace("VI_1", "VI_2").replace("51", "52").replace(".9/",
                ".8/");
        var plain = instance("BACKUP", 100, "") + second.replace("150", "100");
        runImport("vrrp_script chk {\n script /no/such/check.sh\n weight -1\n}\n"
                + instance("MASTER", 150, "track_script {\n chk\n }") + second, plain);
        assertThat(screen.err.getLast()).contains("n1.conf, line 2", "'chk' stops keepalived");
        assertThat(String.join("\n", screen.out)).contains("stops_keepalived=true");

        simulateWith("n1 chk=0");

        assertThat(isAt("VI_1", "n2") && isAt("VI_2", "n2")).as("%s", screen.out).isTrue();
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

    /** Keepalived gives 255 only to the owner, and keeps every other sum between 1 and 254. */
    @ParameterizedTest
    @CsvSource({"255, 252, 5, 11, n1", "252, 255, 5, 10, n2", "252, 254, 5, 11, n1",
            "252, 254, 5, 01, n2", "10, 20, -50, 00, n1", "10, 20, -50, 01, n2"})
    void theLimitsOfAPriorityCount(int first, int second, int weight, String results, String expected)
            throws IOException {
        var tracked = "track_script {\n chk_web\n }";
        runImport(CHECK.formatted("weight " + weight) + instance("MASTER", first, tracked),
                CHECK.formatted("weight " + weight) + instance("BACKUP", second, tracked));

        simulateWith("n1 chk_web=" + results.charAt(0), "n2 chk_web=" + results.charAt(1));

        assertThat(isAt("VI_1", expected)).as("%s", screen.out).isTrue();
    }
}
