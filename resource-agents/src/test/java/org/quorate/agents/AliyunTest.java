package org.quorate.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the HaVip and EIP agents against a fake Alibaba Cloud command. */
@Tag("clusters")
class AliyunTest {

    private static final String HA_VIP = "AliyunHaVip";
    private static final String EIP = "AliyunEip";

    private Namespace node;
    private FakeCloud cloud;

    @BeforeEach
    void open(@TempDir Path folder) throws IOException {
        node = Namespace.in(folder);
        cloud = FakeCloud.in(folder.resolve("aliyun"), "aliyun", node);
        cloud.set("ip", "10.9.0.9");
        node.run("export FAKE_HERE=i-1");
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    private Namespace.Ended agent(String agent, String action, String... more) {
        var all = new ArrayList<>(List.of(cloud.command(), "CRM_meta_on_node=n1",
                "machines=n1:i-1 n2:i-2", "region=cn-shanghai", "ip=10.9.0.9", "havip_id=havip-1",
                "allocation_id=eip-1"));
        all.addAll(List.of(more));
        return node.agent(agent, action, all.toArray(String[]::new));
    }

    @Test
    void bindsTheAddressAndSeesThatTheCloudAgrees() throws IOException {
        cloud.set("bound", "i-2");
        cloud.set("master", "i-2");
        assertThat(agent(HA_VIP, "monitor").status()).isEqualTo(7);

        assertThat(agent(HA_VIP, "start")).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(cloud.calls()).contains(
                "vpc AssociateHaVip --RegionId cn-shanghai --HaVipId havip-1 --InstanceId i-1");
        assertThat(node.run("ip addr show dev v0").text()).contains("10.9.0.9/24");
        assertThat(agent(HA_VIP, "monitor", "CRM_meta_interval=30000").status()).isZero();
        assertThat(agent(HA_VIP, "stop").status()).isZero();
        assertThat(node.run("ip addr show dev v0").text()).doesNotContain("10.9.0.9");
        assertThat(agent(HA_VIP, "monitor").status()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {HA_VIP, EIP})
    void everyCallGoesToTheNamedEndpoint(String agent) throws IOException {
        assertThat(agent(agent, "start", "endpoint=vpc-vpc.example").status()).isZero();

        assertThat(cloud.calls()).isNotEmpty().allMatch(call -> call.contains(" --endpoint "
                + "vpc-vpc.example "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SystemBusy", "LastTokenProcessing", "InvalidBindingStatus", "i/o timeout"})
    void aPassingErrorIsTriedAgain(String error) throws IOException {
        cloud.set("refuse", error);

        agent(EIP, "monitor", "CRM_meta_timeout=4000");

        assertThat(cloud.calls()).hasSizeGreaterThan(1);
    }

    @Test
    void aStartThatTheCloudDoesNotNoticeHasFailed() throws IOException {
        cloud.set("bound", "i-1");
        cloud.set("master", "i-2");
        cloud.set("unheard", "");

        var ended = agent(HA_VIP, "start", "CRM_meta_timeout=4000");

        assertThat(ended)
                .isEqualTo(new Namespace.Ended(1, "ocf-exit-reason:the cloud was told to route 10.9.0.9 to "
                        + "i-1; it still says that the owner is: i-2\n"));
    }

    @Test
    void anAddressWhosePacketsGoElsewhereHasFailed() throws IOException {
        cloud.set("bound", "i-1");
        agent(HA_VIP, "start");
        cloud.set("unheard", "");
        cloud.set("master", "i-2");

        var ended = agent(HA_VIP, "monitor", "CRM_meta_interval=30000");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).contains("but the cloud sends its packets to i-2");
    }

    /** An unresponsive cloud must not prevent a stop. */
    @Test
    void removesTheAddressWithoutTheCloud() throws IOException {
        cloud.set("bound", "i-1");
        agent(HA_VIP, "start");
        cloud.set("hang", "");

        assertThat(agent(HA_VIP, "stop", "CRM_meta_timeout=3000").status()).isZero();
        assertThat(node.run("ip addr show dev v0").text()).doesNotContain("10.9.0.9");
    }

    @Test
    void takesAPublicAddressFromItsCurrentOwner() throws IOException {
        cloud.set("eip", "i-2");
        assertThat(agent(EIP, "monitor").status()).isEqualTo(7);

        assertThat(agent(EIP, "start")).isEqualTo(new Namespace.Ended(0, ""));

        assertThat(agent(EIP, "monitor").status()).isZero();
        assertThat(agent(EIP, "start").status()).isZero();
        assertThat(agent(EIP, "monitor", "CRM_meta_on_node=n2").status()).isEqualTo(7);
        assertThat(agent(EIP, "stop", "CRM_meta_on_node=n2").status()).isZero();
        assertThat(agent(EIP, "monitor").status()).as("after a stop elsewhere").isZero();
        assertThat(agent(EIP, "stop").status()).isZero();
        assertThat(agent(EIP, "monitor").status()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {HA_VIP, EIP})
    void triesAgainWhenThereAreTooManyRequests(String agent) throws IOException {
        cloud.set("bound", "i-1");
        cloud.set("throttle", "1");

        assertThat(agent(agent, "start").status()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {HA_VIP, EIP})
    void endsInTimeWhenTheCloudHangs(String agent) throws IOException {
        cloud.set("hang", "");

        var ended = agent(agent, "start", "CRM_meta_timeout=2000");

        assertThat(ended.status()).isEqualTo(1);
        assertThat(ended.text()).contains("did not answer within 1 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {HA_VIP, EIP})
    void isDegradedWhileTheCloudHangs(String agent) throws IOException {
        assertThat(agent(agent, "start").status()).isZero();
        cloud.set("hang", "");

        assertThat(agent(agent, "monitor", "CRM_meta_timeout=2000", "CRM_meta_interval=30000").status())
                .isEqualTo(190);
    }

    @Test
    void aPublicAddressThatWasNeverAskedForStopsWithoutTheCloud() throws IOException {
        cloud.set("hang", "");

        assertThat(agent(EIP, "monitor", "CRM_meta_timeout=2000").status()).isEqualTo(7);
        assertThat(agent(EIP, "stop", "CRM_meta_timeout=2000").status()).isZero();
    }

    @Test
    void aPublicAddressThatTheCloudDoesNotMoveHasFailed() throws IOException {
        cloud.set("deaf", "");

        var ended = agent(EIP, "start", "CRM_meta_timeout=5000");

        assertThat(ended).isEqualTo(new Namespace.Ended(1, "ocf-exit-reason:the cloud was told to give eip-1 "
                + "to i-1; it still says that the owner is: nobody\n"));
    }

    @ParameterizedTest
    @CsvSource({"AliyunHaVip,havip_id=havip-2,there is no HaVip 'havip-2' in region",
            "AliyunHaVip,ip=10.9.0.8,'the address of havip-1 is 10.9.0.9, not ''10.9.0.8'''",
            "AliyunEip,allocation_id=eip-2,there is no EIP 'eip-2' in region",
            "AliyunEip,instance_type=HaVip,instance_type 'HaVip' is neither",
            "AliyunEip,machines=n2:i-2,machines has no entry for node n1"})
    void refusesInvalidParameters(String agent, String parameter, String why) {
        var ended = agent(agent, "start", parameter);

        assertThat(ended.status()).isEqualTo(6);
        assertThat(ended.text()).contains(why);
    }
}
