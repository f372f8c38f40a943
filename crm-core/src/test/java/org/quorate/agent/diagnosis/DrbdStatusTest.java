package org.quorate.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DrbdStatusTest {

    @Test
    void aPeersRoleOnAWrappedLineIsNotOurs() {
        var status = DrbdStatus.of("""
                r0 node-id:0 role:Primary suspended:no force-io-failures:no
                  volume:0 minor:0 disk:UpToDate backing_dev:/dev/nvme1n1 quorum:yes
                      blocked:no
                  ip-10-0-12-34.eu-central-1.compute.internal node-id:1 connection:StandAlone
                      role:Unknown tls:no congested:no ap-in-flight:0 rs-in-flight:0
                    volume:0 replication:Off peer-disk:DUnknown resync-suspended:no
                """);

        assertThat(status.isPrimary()).isTrue();
        assertThat(status.disks()).containsExactly(new DrbdStatus.Disk("0", "UpToDate"));
        assertThat(status.links()).containsExactly(new DrbdStatus.Link(
                "ip-10-0-12-34.eu-central-1.compute.internal", DrbdStatus.Connection.GIVEN_UP));
    }

    @Test
    void aPeerKeepsItsNameWhereTheLineWrapsRightAfterIt() {
        var name = "n".repeat(70);

        var status = DrbdStatus.of("r0 role:Secondary\n  " + name + "\n      connection:Connected "
                + "role:Primary\n");

        assertThat(status.isPrimary()).isFalse();
        assertThat(status.links()).containsExactly(new DrbdStatus.Link(name, DrbdStatus.Connection.UP));
    }
}
