package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/**
 * Runs Debian's cloud agents in a cluster. They query a metadata address with curl, so curl and the cloud
 * commands are fakes on their node.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("release")
class PackagedCloudAgentsIT {

    private static final String FAKES = """
            set -e
            mount -t tmpfs none /usr/local/sbin
            cd /usr/local/sbin
            printf '%s' "$0" | tee aws aliyun gcloud oci openstack dig jq >curl
            chmod +x ./*
            # ocivip takes the interface of the default route; this one leads nowhere.
            ip route replace default dev lo
            : >/run/openrc
            [ ! -e /usr/bin/curl ] || mount --bind curl /usr/bin/curl
            """;
    private static final String AWS = " awscli=/usr/local/sbin/aws";

    @AutoClose
    private ClusterUnderTest test;
    private LabNode node;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1"), List.of());
        node = test.node("n1");
        var output = node.exec("sh", "-c", FAKES, DebianAgentsIT.text("cloud.sh"));
        assertThat(output.exit()).as(output.text()).isZero();
        test.crm(node, "node", "status-attr", "n1", "set", "openstack_ports", "net-1:port-1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"awsvip secondary_private_ip=10.77.0.160 api_delay=0" + AWS,
            "awseip elastic_ip=10.77.0.160 allocation_id=e-1 api_delay=0" + AWS,
            "aws-vpc-move-ip ip=10.77.0.160 routing_table=r-1 interface=eth0" + AWS,
            "aws-vpc-route53 ip=10.77.0.160 hostedzoneid=z-1 fullname=db." + AWS,
            "gcp-vpc-move-ip ip=10.77.0.160 gcloud=/usr/local/sbin/gcloud",
            "ocivip secondary_private_ip=10.77.0.160 cidr_netmask=32 api_delay=0 ocicli=/usr/local/sbin/oci",
            "openstack-floating-ip ip_id=eni-1 subnet_id=net-1 openrc=/run/openrc"
                    + " openstackcli=/usr/local/sbin/openstack",
            "aliyun-vpc-move-ip address=10.77.0.160 routing_table=r-1 interface=eth0"
                    + " aliyuncli=/usr/local/sbin/aliyun"})
    void movesTheAddressToItsNode(String definition) throws IOException {
        node.exec("rm", "-f", "/run/moved");

        test.crm(node, ("-w configure primitive address ocf:heartbeat:" + definition).split(" ", -1));

        assertThat(test.active("address")).isEqualTo(node);
        assertThat(node.exec("test", "-e", "/run/moved").succeeded()).isTrue();
        test.crm(node, "-w", "configure", "delete", "address");
        test.awaitView("it has stopped", ClusterUnderTest.RECOVERY,
                view -> view.isSettled() && view.places().isEmpty());
    }
}
