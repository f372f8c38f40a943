package org.quorate.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.policy.TwoNodeCibs.DUMMY;
import static org.quorate.policy.TwoNodeCibs.NOW;
import static org.quorate.policy.TwoNodeCibs.NO_PARAMETERS;
import static org.quorate.policy.TwoNodeCibs.cib;
import static org.quorate.policy.TwoNodeCibs.device;
import static org.quorate.policy.TwoNodeCibs.dummy;
import static org.quorate.policy.TwoNodeCibs.meta;
import static org.quorate.policy.TwoNodeCibs.property;
import static org.quorate.policy.TwoNodeCibs.record;
import static org.quorate.policy.TwoNodeCibs.steps;
import static org.quorate.policy.TwoNodeCibs.xml;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.CibXml;
import org.quorate.policy.cluster.Recorded;
import org.quorate.policy.play.Player;

/** Tests individual policy rules that the recorded cases cover only in part. */
class PlanRulesTest {

    @ParameterizedTest
    @CsvSource({"start, 0, false", "start, 190, true", "monitor, 190, false"})
    void degradedCountsAsSuccessOnlyForMonitors(String task, int exit, boolean isFailure) {
        var plan = Policy.decide(cib("", dummy("web", ""), "", record("web", task, 0, exit + "", "")), NOW);

        assertThat(plan.changes().stream().map(Plan.Change::verb).toList())
                .isEqualTo(isFailure ? List.of("Recover") : List.of());
    }

    @ParameterizedTest
    @CsvSource({"2, 1s, true", "5, 1s, true", "5, 0, false"})
    void aProbeThatFoundNoAgentIsRepeatedWhenItsFailureHasExpired(String exit, String timeout,
            boolean isRepeated) {
        var probe = record("web", "monitor", 0, exit, "last-rc-change='1'").replace("1:1:0:u", "1:1:7:u");

        var xml = TwoNodeCibs.xml("", dummy("web", meta("failure-timeout", timeout)), "", probe)
                .replace(property("enable-startup-probes", "false"), "");

        var steps = steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)));

        assertThat(steps.contains("monitor web n1")).isEqualTo(isRepeated);
    }

    @Test
    void aStopDoesNotNeedALaterSetWithoutRequireAllToBeActive() {
        var steps = steps("", dummy("disk", meta("target-role", "Stopped")) + dummy("web", ""), """
                <rsc_order id='o'><resource_set id='a'><resource_ref id='disk'/></resource_set>
                <resource_set id='b' sequential='false' require-all='false'><resource_ref id='web'/>
                </resource_set></rsc_order>""", record("disk", "start", 0, "0", ""));

        assertThat(steps).contains("stop disk n1");
    }

    @Test
    void anOperationWithoutAnExpectedResultHasFailed() {
        var started = record("web", "start", 0, "0", "");

        assertThat(steps("", dummy("web", ""), "", started)).doesNotContain("stop web n1");
        assertThat(steps("", dummy("web", ""), "", started.replace("1:1:0:u", "1:u"))).contains("stop web "
                + "n1");
    }

    @Test
    void aSerializingOrderDoesNotHideAMandatoryOne() {
        var steps = steps("", dummy("disk", "") + dummy("web", ""), """
                <rsc_order id='a' first='disk' then='web' kind='Serialize'/>
                <rsc_order id='b' first='disk' then='web'/>""", record("web", "start", 0, "0", ""));

        assertThat(steps).contains("stop web n1");
    }

    @Test
    void aColocationOfTwoTemplatesIsIgnoredInPacemakersFile() {
        var steps = steps("", """
                <template id='t1' %s/>
                <primitive id='web' template='t1'/>
                <template id='t2' class='ocf' provider='x' type='y'/>
                <primitive id='disk' template='t2'/>""".formatted(TwoNodeCibs.DUMMY), """
                <rsc_location id='l' rsc='disk' node='n1' score='-INFINITY'/>
                <rsc_colocation id='c' rsc='t1' with-rsc='t2' score='INFINITY'/>""",
                record("web", "start", 0, "0", ""));

        assertThat(steps).contains("start disk n2").doesNotContain("stop web n1");
    }

    @Test
    void onlyOcfAgentsCanBePromoted() {
        var plan = Policy.decide(cib("", """
                <clone id='dbs'>%s<primitive id='db' class='systemd' type='db'/></clone>
                <clone id='webs'>%s<group id='g'><primitive id='web' %s/>
                <primitive id='log' class='lsb' type='log'/></group></clone>"""
                .formatted(meta("promotable", "true"), meta("promotable", "true"), DUMMY), "", ""), NOW);

        assertThat(plan.warnings()).containsExactly(
                "primitive db is ignored: its clone is promotable, and only agents of class ocf can be",
                "primitive log is ignored: its clone is promotable, and only agents of class ocf can be");
        assertThat(steps(plan)).contains("start web n1").noneMatch(step -> step.contains(" db ")
                || step.contains(" log "));
    }

    @Test
    void shutdownLockOfAnActiveResourceIsDeleted() {
        var locked = record("web", "start", 0, "0", "").replace("<lrm_resource id='web'",
                "<lrm_resource id='web' shutdown-lock='1782900000'");

        assertThat(steps(property("shutdown-lock", "true"), dummy("web", ""), "", locked))
                .contains("lrm_delete web n1");
        assertThat(steps("", dummy("web", ""), "", locked)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"4, 1, true", "1, 1, true", "7, 5, false"})
    void changedSecretClearsAFailureUnlessTheAgentIsMissing(String status, int exit,
            boolean isForgotten) {
        var digests = "op-digest='0' op-secure-params=' secret ' op-secure-digest='" + NO_PARAMETERS + "'";
        var failed = record("web", "monitor", 10_000, exit + "' op-status='" + status, digests)
                .replace("web_monitor_10000'",
                        "web_last_failure_0'");

        var steps = steps("", dummy("web", "<instance_attributes id='ia'><nvpair id='s' name='secret'"
                + " value='x'/></instance_attributes>"), "", failed);

        assertThat(steps.contains("clear_failcount web n1")).isEqualTo(isForgotten);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "0.5, false", "abc, false", "'', false", "1x, true", "INFINITY, true"})
    void orderScoreUsesItsLeadingNumber(String score, boolean isMandatory) {
        var steps = steps("", dummy("web", "") + dummy("db", meta("target-role", "Stopped")),
                "<rsc_order id='o' first='db' then='web' score='" + score + "'/>", "");

        assertThat(steps.contains("start web n1")).isEqualTo(!isMandatory);
    }

    @ParameterizedTest
    @CsvSource({"1.5, 1", "2 instances, 2", "-1, 0", "many, 0", "+1, 1"})
    void cloneMaxUsesItsLeadingNumber(String count, int instances) {
        var steps = steps("", "<clone id='webs'>" + meta("clone-max", count) + dummy("web", "") + "</clone>",
                "",
                "");

        assertThat(steps.stream().filter(step -> step.startsWith("start web"))).hasSize(instances);
    }

    @ParameterizedTest
    @CsvSource({"Promoted, , true", ", Promoted, false", ", chief, false", ", , true"})
    void ruleDoesNotInheritTheRoleOfItsLocation(String outer, String inner, boolean holds) {
        var location = "<rsc_location id='l' rsc='web'" + role(outer) + "><rule id='r' score='-INFINITY'"
                + role(inner) + "><expression id='e' attribute='#uname' operation='eq' value='n1'/></rule>"
                + "</rsc_location>";

        var steps = steps("", dummy("web", ""), location, "");

        assertThat(steps).contains(holds ? "start web n2" : "start web n1");
    }

    private static String role(String word) {
        return word == null ? "" : " role='" + word + "'";
    }

    @Test
    void migrationDoesNotWaitForAResourceThatStays() {
        var steps = steps("", dummy("db", meta("allow-migrate", "true"))
                + dummy("web", meta("allow-migrate", "true")), """
                        <rsc_order id='o' first='db' then='web'/>
                        <rsc_location id='l' rsc='web' node='n2' score='INFINITY'/>""",
                record("db", "start", 0, "0", "") + record("web", "start", 0, "0", ""));

        assertThat(steps).contains("migrate_to web n1", "migrate_from web n2")
                .noneMatch(step -> step.contains(" db "));
    }

    @Test
    void nodesWithoutAnAttributeCountAsTheSame() {
        var steps = steps("", dummy("db", "") + dummy("web", ""),
                "<rsc_colocation id='c' rsc='web' with-rsc='db' score='1000' node-attribute='site'/>", "",
                "<instance_attributes id='i2'><nvpair id='s2' name='site' value='x'/></instance_attributes>");

        assertThat(steps).contains("start db n1");
    }

    @ParameterizedTest
    @CsvSource({"4 GB, false", "2 GB, true", "much, true"})
    void utilizationUsesItsLeadingNumber(String amount, boolean fits) {
        var steps = steps(property("placement-strategy", "utilization"), dummy("web",
                "<utilization id='u'><nvpair id='uu' name='memory' value='" + amount + "'/></utilization>"),
                "",
                "", "<utilization id='u2'><nvpair id='um' name='memory' value='3'/></utilization>");

        assertThat(steps.contains("start web n2") || steps.contains("start web n1")).isEqualTo(fits);
    }

    @Test
    void frozenResourceStopsButDoesNotStartWithNewParameters() {
        var changed = record("web", "start", 0, "0", "op-digest='0'");
        var xml = xml(property("no-quorum-policy", "freeze"), dummy("web", ""), "", changed);

        assertThat(steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)))).contains("start web n1");
        assertThat(steps(CibXml.read(
                xml.replace("have-quorum='1'", "have-quorum='0'").getBytes(StandardCharsets.UTF_8))))
                .contains("stop web n1").noneMatch(step -> step.startsWith("start"));
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, true"})
    void onFailStopStopsAllAnonymousInstances(boolean isUnique, boolean goesOn) {
        var monitor = "<operations><op id='o' name='monitor' interval='10s' on-fail='stop'/></operations>";
        var xml = xml("", "<clone id='webs'>" + meta("globally-unique", isUnique + "")
                + dummy("web", monitor) + "</clone>", "",
                record(isUnique ? "web:0" : "web", "monitor", 10_000, "1", ""))
                .replace("<lrm id='n2'><lrm_resources/>", "<lrm id='n2'><lrm_resources>"
                        + record(isUnique ? "web:1" : "web", "monitor", 10_000, "0", "")
                        + "</lrm_resources>");

        var steps = steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)));

        assertThat(steps).anyMatch(step -> step.startsWith("stop") && step.endsWith("n1"));
        assertThat(steps.stream().noneMatch(step -> step.startsWith("stop") && step.endsWith("n2")))
                .isEqualTo(goesOn);
    }

    @Test
    void simulatedCancellationIsRecorded() {
        var before = cib("", dummy("web", ""), "", record("web", "monitor", 10_000, "0", ""));
        var working = Policy.read(before, NOW);
        var plan = Policy.decide(working);
        var after = new Player(working, List.of()).play(plan);

        assertThat(steps(plan)).contains("cancel web n1 monitor");
        assertThat(Policy.read(after, NOW).primitives().getFirst().history())
                .flatMap(Recorded::entries)
                .anyMatch(entry -> entry.intervalMs() == 10_000 && entry.exit() == 0);
    }

    @Test
    void simulatedResultIsNewestRegardlessOfTimestamps() {
        var running = record("web", "start", 0, "0", "on_node='n3' last-rc-change='1900000000'");
        var working = Policy.read(cib("", dummy("web", meta("target-role", "Stopped")), "", running), NOW);
        var after = new Player(working, List.of()).play(Policy.decide(working));

        assertThat(Policy.read(after, NOW).primitives().getFirst().active()).isEmpty();
    }

    /** The order of the histories on the failing node counts, not the order on another node. */
    @ParameterizedTest
    @CsvSource({"db, web, FENCING", "web, db, FAILED"})
    void laterFailuresOnANodeMarkedForFencingAreIgnored(String first, String second, String why) {
        var fenced = dummy("db",
                "<operations><op id='m' name='monitor' interval='10s' on-fail='fence'/></operations>");
        var xml = xml(property("stonith-enabled", "true"), device() + dummy("web", "") + fenced, "",
                record("web", "monitor", 0, "7", ""))
                .replace("<lrm_resources/>", "<lrm_resources>" + record(first, "monitor", 10_000, "1", "")
                        + record(second, "monitor", 10_000, "1", "") + "</lrm_resources>");

        var plan = Policy.decide(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)), NOW);

        assertThat(plan.changes()).filteredOn(change -> change.resource().equals("web"))
                .extracting(change -> change.reason().orElseThrow().kind().name()).containsExactly(why);
    }
}
