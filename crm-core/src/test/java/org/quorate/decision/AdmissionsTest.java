package org.quorate.decision;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.quorate.agent.Admission;
import org.quorate.agent.FenceDevice;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.decision.fencing.Admissions;

class AdmissionsTest {

    private static final String SHARED_DISK = """
            node n1
            node n2
            primitive scsi stonith:fence_scsi params pcmk_host_list=n1,n2 meta provides=unfencing
            primitive other stonith:fence_x params pcmk_host_list=n2
            primitive unused stonith:fence_x meta target-role=Stopped
            primitive a ocf:heartbeat:Filesystem
            primitive b ocf:heartbeat:IPaddr2 meta requires=quorum
            """;

    private static Admission admission(String state, String resource) {
        var cluster = CaseReader.read(state).state();
        var attributes = new EffectiveAttributes(cluster.configuration(), CaseReader.NOON);
        var primitive = cluster.configuration().primitive(new ResourceId(resource)).orElseThrow();
        return Admissions.of(cluster, attributes, primitive, new NodeName("n1"));
    }

    @Test
    void namesTheDevicesThatCanFenceTheNode() {
        var admission = admission(SHARED_DISK, "a");

        assertThat(admission.devices()).extracting(FenceDevice::id).containsExactly("scsi");
        assertThat(admission.devices().getFirst().parameter("provides")).hasValue("unfencing");
    }

    @Test
    void aDeviceUnfencesTheNodeThatStartsIt() {
        assertThat(admission(SHARED_DISK, "scsi").devices()).extracting(FenceDevice::id)
                .containsExactly("scsi");
    }

    @Test
    void exemptsOtherNodesDevicesAndResourcesThatNeedNoUnfencing() {
        assertThat(admission(SHARED_DISK, "b")).isEqualTo(Admission.FREE);
        assertThat(admission(SHARED_DISK, "other")).isEqualTo(Admission.FREE);
        assertThat(admission(SHARED_DISK + "property fencing-enabled=false\n", "a"))
                .isEqualTo(Admission.FREE);
    }
}
