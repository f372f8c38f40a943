package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.LabNode;

/** Tests fence devices on a running cluster, with a power switch that the test controls. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FencingIT {

    private static final Duration CALM = Duration.ofSeconds(5);

    private static final String PASSWORD = "geheim-4711";

    private ClusterUnderTest test;
    private PowerSwitch power;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.start(List.of("n1", "n2", "n3"), List.of(), PowerSwitch::install);
        power = new PowerSwitch(test.lab());
        configure("primitive", "ipmi", "stonith:fence_lab", "params", "pcmk_host_list=n1,n2,n3", "op",
                "monitor",
                "interval=1s");
        configure("primitive", "data", "ocf:quorate:Dummy", "meta", "isolation=fence");
        test.awaitView("data runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("data") && view.isSettled());
        DeviceProofs.await(test, "ipmi");
    }

    @AfterAll
    void end() {
        power.close();
        test.close();
    }

    @BeforeEach
    void mend() {
        test.mend();
        power.forget();
    }

    private void configure(String... words) throws IOException {
        var all = new java.util.ArrayList<>(List.of("configure"));
        all.addAll(List.of(words));
        test.crm(test.another(), all.toArray(String[]::new));
    }

    /** Powers off the node that runs the data resource, and waits until the resource runs elsewhere. */
    private LabNode lose() throws IOException {
        var lost = test.active("data");
        lost.kill9();
        test.awaitView("data runs elsewhere", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("data") && !view.places().containsValue(lost.name()));
        return lost;
    }

    @Test
    @Order(1)
    void startingAndMonitoringADeviceFencesNoNode() throws IOException {
        assertThat(test.view().places()).containsKey("ipmi");

        configure("primitive", "second", "stonith:fence_lab", "params", "pcmk_host_list=n1");
        test.awaitView("second runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("second") && view.isSettled());
        test.crm(test.another(), "resource", "restart", "second");
        test.crm(test.another(), "resource", "stop", "second");
        test.awaitView("second is stopped", ClusterUnderTest.RECOVERY,
                view -> !view.places().containsKey("second") && view.isSettled());
        configure("delete", "second");

        org.awaitility.Awaitility.await().during(CALM).atMost(CALM.multipliedBy(3))
                .until(() -> power.asked().isEmpty() && test.view().members() == 3);
        assertThat(test.status().list("resources", each -> each))
                .allSatisfy(resource -> assertThat(resource.has("failed")).isFalse());
    }

    @Test
    @Order(2)
    void aLostNodeIsFencedBeforeItsDataRunElsewhere() throws IOException {
        var lost = lose();

        assertThat(power.asked()).containsExactly("reboot " + lost.name() + " " + lost.name());
        assertThat(test.status().list("fencing", each -> each).getLast().text("how")).isEqualTo("ipmi");
    }

    @Test
    @Order(3)
    void onlyTheDeviceSeesItsPassword() throws IOException {
        var node = test.another();
        test.crm(node, "resource", "secret", "ipmi", "set", "passwd", PASSWORD);

        var lost = lose();
        test.mend();

        assertThat(power.passwords()).isNotEmpty().allMatch(PASSWORD::equals);
        assertThat(test.crm(lost, "resource", "secret", "ipmi", "show", "passwd").text())
                .isEqualTo(PASSWORD + "\n");
        assertThat(test.crm(node, "configure", "save", "-").text()).contains("passwd=\"sealed:")
                .doesNotContain(PASSWORD);
        for (var each : test.lab().nodes()) {
            var found = each.exec("grep", "-rl", PASSWORD, each.disk().toString());
            assertThat(found.text()).as("files with the password on " + each.name()).isEmpty();
        }
    }

    @Test
    @Order(4)
    void levelsAreTriedInOrderEachWithAllItsDevices() throws IOException {
        configure("primitive", "dead", "stonith:fence_lab", "params", "pcmk_host_list=n1,n2,n3", "broken=1",
                "pcmk_status_retries=0");
        configure("primitive", "left", "stonith:fence_lab", "params", "pcmk_host_map=n1:l1;n2:l2;n3:l3");
        configure("primitive", "right", "stonith:fence_lab", "params", "pcmk_host_map=n1:r1;n2:r2;n3:r3");
        configure("fencing_topology", "dead", "left,right");
        test.awaitSettled();
        DeviceProofs.await(test, "left", "right");

        var lost = lose().name();

        var number = lost.substring(1);
        // The broken device still owes its "on", so it may also be asked for that just after the loss.
        var question = "status " + lost + " " + lost;
        assertThat(power.asked()).startsWith(question).filteredOn(asked -> !asked.equals(question))
                .containsExactly("off " + lost + " l" + number,
                        "off " + lost + " r" + number, "on " + lost + " l" + number,
                        "on " + lost + " r" + number);
    }

    @Test
    @Order(5)
    void aMachineThatItsHypervisorReportsAsOffGetsNoGrace() throws IOException {
        configure("primitive", "host", "stonith:fence_xenapi", "params", "pcmk_host_list=n1,n2,n3");
        configure("fencing_topology", "host");
        test.crm(test.another(), "-w", "resource", "meta", "data", "set", "grace", "10min");
        DeviceProofs.await(test, "host");

        var lost = lose();

        assertThat(power.asked()).map(request -> request.split(" ", 2)[0]).containsExactly("status",
                "reboot");
        test.crm(test.another(lost), "resource", "meta", "data", "delete", "grace");
    }

    @Test
    @Order(6)
    void aNodeThatWasCutOffGetsItsDiskBackAfterARebootOnly() throws IOException {
        configure("primitive", "cut", "stonith:fence_cut", "params", "pcmk_host_list=n1,n2,n3");
        configure("fencing_topology", "cut");
        configure("primitive", "disk", "ocf:quorate:Dummy", "meta", "isolation=fence", "op", "monitor",
                "interval=500ms", "on-fail=fence");
        test.awaitView("disk runs", ClusterUnderTest.RECOVERY,
                view -> view.places().containsKey("disk") && view.isSettled());
        var cut = test.active("disk");
        assertThat(power.asked()).contains("on " + cut.name() + " " + cut.name());
        power.forget();

        var removed = cut.exec("sh", "-c", "rm \"$(find /run -name 'quorate-Dummy-disk.state')\"");
        assertThat(removed.exit()).as(removed.text()).isZero();

        test.awaitView("disk runs elsewhere", ClusterUnderTest.RECOVERY, view -> view.places()
                .containsKey("disk") && !view.places().get("disk").equals(cut.name()) && view.isSettled());
        assertThat(power.asked()).contains("off " + cut.name() + " " + cut.name())
                .doesNotContain("on " + cut.name() + " " + cut.name());
        // A move is judged and awaited by the node that is asked. Any node's log may lag behind another's.
        test.await("it knows that it is back", ClusterUnderTest.RECOVERY,
                () -> test.cluster().status(cut).map(View::of)
                        .filter(view -> view.isMember(cut.name()) && view.isSettled()
                                && !view.servicesOn(cut.name()).contains("disk"))
                        .isPresent());
        var refused = test.cluster().crm(cut, "resource", "move", "disk", cut.name());
        assertThat(refused.exit()).as(refused.text()).isOne();
        test.await("the status asks for a reboot; the move said: " + refused.text(),
                ClusterUnderTest.RECOVERY,
                () -> test.resource("disk").list("failed", failure -> failure.text("why", "")).stream()
                        .anyMatch(why -> why.contains("reboot it")));
        assertThat(power.asked()).doesNotContain("on " + cut.name() + " " + cut.name());

        cut.kill9();
        test.mend();
        test.crm(cut, "resource", "move", "disk", cut.name());
        assertThat(test.active("disk")).isEqualTo(cut);
    }
}
