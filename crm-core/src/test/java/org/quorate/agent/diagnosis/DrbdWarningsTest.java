package org.quorate.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Uses real output of DRBD 8.4.11 and its tools (9.22). The DRBD 9 samples follow its manual. */
class DrbdWarningsTest {

    static final String DEFINITION = """
            # resource mysql on n1: not ignored, not stacked
            # defined at /etc/drbd.d/mysql.res:1
            resource mysql {
                on n1 {
                    device           /dev/drbd0 minor 0;
                }
                on n2 {
                    device           /dev/drbd0 minor 0;
                }
            }
            """;

    private static final String SPLIT = """
            [   70.000000] drbd mysql: incompatible protocol settings
            [   78.160000] drbd mysql: Handshake successful: Agreed network protocol version 101
            [   78.160000] block drbd0: uuid_compare()=100 by rule 90
            [   78.290000] block drbd0: Split-Brain detected but unresolved, dropping connection!
            [   78.440000] drbd mysql: conn( Disconnecting -> StandAlone )\s
            """;

    private static String warning(String node, String status, String kernel) {
        return DrbdWarnings.of(DrbdStatus.of(status),
                new DrbdFacts(node, "disk", "mysql", DEFINITION, kernel));
    }

    private static String alone(String role, String disk) {
        return "mysql role:" + role + " suspended:no\n  volume:0 minor:0 disk:" + disk + " blocked:no\n\n";
    }

    private static String linked(String role, String disk, String replication) {
        return "mysql role:" + role + " suspended:no\n  volume:0 minor:0 disk:" + disk + " blocked:no\n"
                + "  peer connection:Connected role:Secondary congested:no\n"
                + "    volume:0 replication:" + replication + " peer-disk:UpToDate resync-suspended:no\n\n";
    }

    @Test
    void thePromotedMachineKeepsItsDataAfterASplitBrain() {
        assertThat(warning("n1", alone("Primary", "UpToDate"), SPLIT)).isEqualTo(
                "SPLIT BRAIN: n1 and n2 have each written to DRBD mysql without the other, and replication "
                        + "has stopped. To discard what only n2 has written, type on n2: 'drbdadm disconnect "
                        + "mysql' (it may say that it is unknown), 'drbdadm connect --discard-my-data "
                        + "mysql'; then on n1: 'drbdadm adjust mysql'");
    }

    @Test
    void theUnpromotedPeerGivesTheSameAdvice() {
        assertThat(warning("n2", alone("Secondary", "UpToDate"), SPLIT))
                .isEqualTo(warning("n1", alone("Primary", "UpToDate"), SPLIT));
    }

    @Test
    void aSplitBrainThatWasMendedIsNotBlamedForALaterDisconnection() {
        var mended = SPLIT + """
                drbd mysql: Handshake successful: Agreed network protocol version 101
                block drbd0: Split-Brain detected, manually solved. Sync from this node
                """;

        assertThat(warning("n1", alone("Primary", "UpToDate"), mended)).contains("is disconnected from n2");
    }

    @Test
    void drbd9AdviceNamesThePeer() {
        var status = """
                mysql node-id:0 role:Primary suspended:no
                  volume:0 minor:0 disk:UpToDate quorum:yes blocked:no
                  n2 node-id:1 connection:StandAlone role:Unknown congested:no
                    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no
                """;
        var kernel = """
                drbd mysql n2: Handshake to peer 1 successful: Agreed network protocol version 121
                drbd mysql/0 drbd0 n2: Split-Brain detected but unresolved, dropping connection!
                """;

        assertThat(warning("n1", status, kernel)).startsWith("SPLIT BRAIN: n1 and n2 ")
                .endsWith("; then on n1: 'drbdadm connect mysql:n2'");
    }

    @Test
    void advisesComparingMismatchedConfigurations() {
        var kernel = """
                [  266.960000] drbd mysql: Handshake successful: Agreed network protocol version 101
                [  266.960000] drbd mysql: incompatible protocol settings
                [  266.960000] drbd mysql: conn( WFReportParams -> Disconnecting )\s
                """;

        assertThat(warning("n1", alone("Secondary", "UpToDate"), kernel)).isEqualTo(
                "DRBD mysql is defined differently on n1 and n2 (incompatible protocol settings), and "
                        + "nothing is replicated. To see the difference, type on n1: 'ssh n2 cat "
                        + "/etc/drbd.d/mysql.res | diff /etc/drbd.d/mysql.res -'; make both files the same, "
                        + "then type on both: 'drbdadm adjust mysql'");
    }

    @Test
    void aManualDisconnectIsNotBlamedOnAnOldSplitBrain() {
        var kernel = SPLIT + """
                [  291.150000] drbd mysql: Handshake successful: Agreed network protocol version 101
                [  300.000000] drbd mysql: conn( Connected -> Disconnecting )\s
                """;

        assertThat(warning("n1", alone("Primary", "UpToDate"), kernel)).startsWith(
                "DRBD mysql on n1 is disconnected from n2, and nothing is replicated. Type on n1: 'drbdadm "
                        + "adjust mysql'");
    }

    @Test
    void aSilentPeerMayBeTransient() {
        var status = alone("Primary", "UpToDate").strip() + "\n"
                + "  peer connection:Connecting role:Unknown congested:no\n"
                + "    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no\n";

        assertThat(DrbdStatus.of(status).mayBeTransient()).isTrue();
        assertThat(warning("n1", status, "")).startsWith(
                "n1 gets no answer from n2 for DRBD mysql, and nothing is replicated. If n2 is up, "
                        + "type on n1:");
    }

    @Test
    void aFailedDiskIsReportedEvenIfThePeerServes() {
        var status = linked("Primary", "Diskless", "Established");

        assertThat(DrbdStatus.of(status).mayBeTransient()).isFalse();
        assertThat(warning("n1", status, SPLIT)).startsWith("the disk of n1 under DRBD mysql is Diskless: ")
                .contains("type on n1: 'drbdadm attach mysql'");
    }

    @Test
    void adviceForAStaleDiskNamesTheDataSource() {
        assertThat(warning("n2", alone("Secondary", "Outdated"), "")).startsWith(
                "the disk of n2 under DRBD mysql is Outdated and not UpToDate")
                .contains("start n1, and they");
    }

    @Test
    void aResyncingDiskCausesNoWarning() {
        assertThat(DrbdStatus.of(linked("Secondary", "Inconsistent", "SyncTarget")).isSound()).isTrue();
        assertThat(DrbdStatus.of(linked("Primary", "UpToDate", "Established")).isSound()).isTrue();
        assertThat(DrbdStatus.of(linked("Secondary", "Inconsistent", "Established")).isSound()).isFalse();
    }

    @Test
    void missingToolOutputCausesNoWarning() {
        assertThat(DrbdStatus.of("sh: drbdsetup: not found").isSound()).isTrue();
    }
}
