package org.quorate.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.policy.TwoNodeCibs.NOW;
import static org.quorate.policy.TwoNodeCibs.device;
import static org.quorate.policy.TwoNodeCibs.dummy;
import static org.quorate.policy.TwoNodeCibs.meta;
import static org.quorate.policy.TwoNodeCibs.property;
import static org.quorate.policy.TwoNodeCibs.record;
import static org.quorate.policy.TwoNodeCibs.steps;
import static org.quorate.policy.TwoNodeCibs.xml;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.CibXml;

/** Tests how a plan schedules fencing and unfencing, and orders other actions around them. */
class FencingRulesTest {

    @Test
    void oneResourceThatRequiresUnfencingMakesItTheDefault() {
        var fenced = property("stonith-enabled", "true");

        assertThat(steps(fenced, device() + dummy("web", "") + dummy("db", meta("requires", "unfencing")), "",
                "")).contains("fence  n1 on", "fence  n2 on");
        assertThat(steps(fenced, device() + dummy("web", "") + dummy("db", ""), "", ""))
                .noneMatch(step -> step.startsWith("fence"));
    }

    @ParameterizedTest
    @CsvSource({"a, x, false", "a, y, false", "b, x, true"})
    void aChangedDeviceUnfencesAgainUnlessOnlyItsLoginHasChanged(String disk, String password,
            boolean again) {
        var device = device().replace("/>",
                ">" + meta("provides", "unfencing") + "<instance_attributes id='i'>"
                        + property("devices", disk) + property("password", password)
                        + "</instance_attributes></primitive>");
        // The digests are those of devices=a, with and without password=x.
        var unfenced = "<transient_attributes id='n1'><instance_attributes id='t'>"
                + property("#node-unfenced", "1")
                + property("#digests-all", "fence:fence_test:ef5fc7d86d8bbe5722a70c2f6f3f461d,")
                + property("#digests-secure", "fence:fence_test:186f6f15346a68e894dea2be8c97dfb8,")
                + "</instance_attributes></transient_attributes>";
        var xml = xml(property("stonith-enabled", "true"), device + dummy("web", ""), "", "")
                .replace("<lrm id='n1'>", unfenced + "<lrm id='n1'>");

        assertThat(steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8))))
                .filteredOn("fence  n1 on"::equals).hasSize(again ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"poweroff, off", "off, off", "reboot, reboot"})
    void poweroffIsAnOldWordForOff(String word, String kind) {
        var xml = xml(property("stonith-enabled", "true") + property("stonith-action", word), device(), "",
                "")
                .replace("uname='n2' in_ccm='true' crmd='online'",
                        "uname='n2' in_ccm='false' crmd='offline'");

        assertThat(steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)))).contains("fence  n2 " + kind);
    }

    @Test
    void newestStopWaitsForTheFencingOfAnotherNode() {
        var running = record("web", "start", 0, "0", "");
        var xml = xml(property("stonith-enabled", "true"), device() + dummy("web", ""), "", running)
                .replace("uname='n1' in_ccm='true' crmd='online'", "uname='n1' in_ccm='false' crmd='offline'")
                .replace("<lrm id='n2'><lrm_resources/>",
                        "<lrm id='n2'><lrm_resources>" + running + "</lrm_resources>");
        var plan = Policy.decide(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)), NOW);

        var fence = step(plan, "fence", "n1");
        assertThat(step(plan, "stop", "n2").after()).contains(fence.id());
    }

    @Test
    void fencingOfAGuestFollowsTheNewestStop() {
        var xml = xml(property("stonith-enabled", "true"), device()
                + dummy("box", meta("remote-node", "guest")), "", record("box", "monitor", 0, "1", ""))
                .replace("<lrm id='n2'><lrm_resources/>", "<lrm id='n2'><lrm_resources>"
                        + record("box", "start", 0, "0", "") + "</lrm_resources>");
        var plan = Policy.decide(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)), NOW);

        assertThat(step(plan, "fence", "guest").after()).contains(step(plan, "stop", "n2").id())
                .doesNotContain(step(plan, "stop", "n1").id());
    }

    @Test
    void fencedNodeIsNotNotifiedOfImpliedActions() {
        var clone = "<clone id='dbs'>" + meta("promotable", "true") + meta("notify", "true") + dummy("db", "")
                + "</clone>";
        var xml = xml(property("stonith-enabled", "true"),
                device() + clone + dummy("box", meta("remote-node", "guest")), "",
                record("box", "monitor", 0, "1", "") + record("db", "start", 0, "0", ""))
                .replace("</status>", "<node_state id='guest' uname='guest' remote_node='true' in_ccm='true'>"
                        + "<lrm id='guest'><lrm_resources>" + record("db", "promote", 0, "0", "")
                        + "</lrm_resources></lrm></node_state></status>");
        var steps = steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)));

        assertThat(steps).contains("notify db n1 pre_demote", "notify db n1 post_demoted")
                .doesNotContain("notify db guest pre_demote", "notify db guest post_demoted");
    }

    private static Plan.Step step(Plan plan, String task, String node) {
        return plan.steps().stream()
                .filter(step -> step.what().task().equals(task) && step.what().node().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
