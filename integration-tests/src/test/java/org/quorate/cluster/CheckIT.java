package org.quorate.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.quorate.crmsh.lab.LabNode;

/** Runs the examples in which a check decides where an address runs, each on three nodes. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CheckIT {

    private static final Duration OUTAGE_LIMIT = Duration.ofSeconds(15);

    private ClusterUnderTest test;

    @BeforeAll
    void start() throws IOException {
        test = ClusterUnderTest.ofThree();
    }

    @AfterAll
    void end() {
        test.close();
    }

    /** Resumes paused web servers and restores the cluster, even after a failed test. */
    @BeforeEach
    void mend() throws IOException {
        for (var node : test.lab().nodes()) {
            node.exec("sh", "-c",
                    "read -r pid <\"$(find /run -name quorate-anything-web.pid)\" && kill -CONT \"$pid\"");
        }
        test.mend();
    }

    /** Replaces the configuration with the example. */
    private void load(String example) throws IOException {
        var text = Files.readString(
                ClusterUnderTest.HOME.resolve("config-examples/" + example + "/" + example + ".crm"));
        var node = test.lab().nodes().getFirst();
        var file = node.disk().resolve(example + ".crm");
        Files.writeString(node.seenFromHere(file),
                text.replace("/opt/quorate/", ClusterUnderTest.HOME + "/"));
        test.crm(node, "configure", "load", "replace", file.toString());
        test.awaitSettled();
    }

    /** Pauses the web server. It still listens, but does not answer. */
    private void hang(LabNode node) throws IOException {
        signal(node, "STOP");
    }

    private void signal(LabNode node, String signal) throws IOException {
        assertThat(node.exec("sh", "-c", "kill -" + signal + " " + test.webServerPid(node)).succeeded())
                .isTrue();
    }

    private void awaitAt(String resource, LabNode node) {
        test.awaitView(resource + " is at " + node.name(), OUTAGE_LIMIT,
                view -> node.name().equals(view.places().get(resource)));
    }

    @Test
    void theAddressLeavesAServerThatHangs() throws IOException {
        load("checked-web");
        var poller = test.lab().poll("10.77.0.100", 80);
        test.await("the client is served", OUTAGE_LIMIT,
                () -> poller.last().filter(org.quorate.crmsh.lab.Poller.Answer::ok).isPresent());
        var before = test.active("vip");
        var begun = System.nanoTime();

        hang(before);

        test.await("another node answers", OUTAGE_LIMIT,
                () -> poller.firstFromAnother(before, begun).isPresent());
        test.awaitView("the address is elsewhere", OUTAGE_LIMIT, view -> view.places().containsKey("vip")
                && !before.name().equals(view.places().get("vip")));
        test.await("the status says why", OUTAGE_LIMIT,
                () -> test.crm(before, "status").text().contains("the check fails: "));
        signal(before, "CONT");
        test.await("the check passes again", OUTAGE_LIMIT,
                () -> !test.crm(before, "status").text().contains("the check fails"));
    }

    @Test
    void eachAddressFailsBackWhenItsServerAnswersAgain() throws IOException {
        load("crossed-addresses");
        var n1 = test.node("n1");
        var n2 = test.node("n2");
        awaitAt("vip1", n1);
        awaitAt("vip2", n2);

        hang(n1);

        test.awaitView("vip1 has left n1", OUTAGE_LIMIT, view -> !"n1".equals(view.places().get("vip1")));
        awaitAt("vip2", n2);

        signal(n1, "CONT");

        awaitAt("vip1", n1);
        awaitAt("vip2", n2);
    }

    /** Calling the agent by hand gives the same result and sets the same attribute. */
    @Test
    void theCheckAgentAlsoWorksWhenCalledByHand() throws IOException {
        load("checked-web");
        var node = test.node("n1");
        var lib = ClusterUnderTest.HOME + "/lib";
        var call = "export HA_RSCTMP=/run HA_SBIN_DIR=" + lib
                + "/helpers OCF_RESOURCE_INSTANCE=plain OCF_RESKEY_kind=tcp OCF_RESKEY_target=127.0.0.1:%d; "
                + lib
                + "/ocf/resource.d/quorate/Check %s";

        assertThat(node.exec("sh", "-c", call.formatted(80, "monitor")).exit()).isEqualTo(7);
        var started = node.exec("sh", "-c", call.formatted(80, "start"));
        assertThat(started.exit()).as(started.text()).isZero();
        assertThat(test.crm(node, "node", "status-attr", "n1", "show", "plain").text()).contains("1");
        var failing = node.exec("sh", "-c",
                "export OCF_RESKEY_CRM_meta_interval=1000; " + call.formatted(1, "monitor"));
        assertThat(failing.exit()).as(failing.text()).isEqualTo(190);
        assertThat(failing.text())
                .contains("ocf-exit-reason:the check fails: 127.0.0.1:1 refuses the connection");
        assertThat(test.crm(node, "node", "status-attr", "n1", "show", "plain").text()).contains("0");
        assertThat(node.exec("sh", "-c", call.formatted(80, "stop")).exit()).isZero();
    }
}
