package org.quorate.policy;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.cib.Cib;
import org.quorate.codec.CibXml;

/** Builds CIBs with the nodes n1 and n2 and with probes disabled, and lists the steps of their plans. */
final class TwoNodeCibs {

    static final Instant NOW = Instant.parse("2026-07-01T12:00:00Z");

    /** The digest of an operation without parameters. */
    static final String NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

    static final String DUMMY = "class='ocf' provider='test' type='Dummy'";

    private TwoNodeCibs() {}

    static List<String> steps(String options, String resources, String constraints, String history) {
        return steps(cib(options, resources, constraints, history));
    }

    static List<String> steps(String options, String resources, String constraints, String history,
            String ofNode) {
        var xml = xml(options, resources, constraints, history).replace("<node id='n2' uname='n2'/>",
                "<node id='n2' uname='n2'>" + ofNode + "</node>");
        return steps(CibXml.read(xml.getBytes(StandardCharsets.UTF_8)));
    }

    static List<String> steps(Cib cib) {
        return steps(Policy.decide(cib, NOW));
    }

    static List<String> steps(Plan plan) {
        return plan.steps().stream().map(Plan.Step::what).filter(what -> !what.isPseudo())
                .map(what -> Stream.of(what.task(), what.resource(), what.node(), what.detail())
                        .reduce((one, other) -> one + " " + other).orElseThrow().stripTrailing())
                .toList();
    }

    static String dummy(String name, String inside) {
        return "<primitive id='" + name + "' " + DUMMY + ">" + inside + "</primitive>";
    }

    static String device() {
        return "<primitive id='fence' class='stonith' type='fence_test'/>";
    }

    static String meta(String name, String value) {
        return "<meta_attributes id='m-%1$s-%2$s'><nvpair id='n-%1$s-%2$s' name='%1$s' value='%2$s'/>"
                .formatted(name, value) + "</meta_attributes>";
    }

    static String property(String name, String value) {
        return "<nvpair id='o-" + name + "' name='" + name + "' value='" + value + "'/>";
    }

    static String record(String name, String task, int interval, String exit,
            String digests) {
        return """
                <lrm_resource id='%1$s' %2$s><lrm_rsc_op id='%1$s_%3$s_%4$d' operation='%3$s' call-id='5'
                 operation_key='%1$s_%3$s_%4$d' rc-code='%5$s' interval='%4$d'
                 transition-key='1:1:0:u' %6$s/></lrm_resource>"""
                .formatted(name, DUMMY, task, interval,
                        exit.contains("op-status") ? exit : exit + "' op-status='0",
                        digests.isEmpty() ? "op-digest='" + NO_PARAMETERS + "'" : digests);
    }

    static Cib cib(String options, String resources, String constraints, String history) {
        return CibXml.read(xml(options, resources, constraints, history).getBytes(StandardCharsets.UTF_8));
    }

    static String xml(String options, String resources, String constraints, String history) {
        var fencing = options.contains("stonith-enabled") ? "" : property("stonith-enabled", "false");
        return """
                <cib validate-with='pacemaker-3.9' have-quorum='1'><configuration><crm_config>
                <cluster_property_set id='c'>%s%s%s</cluster_property_set></crm_config><nodes>
                <node id='n1' uname='n1'/><node id='n2' uname='n2'/></nodes><resources>%s</resources>
                <constraints>%s</constraints></configuration><status>
                <node_state id='n1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'>
                <lrm id='n1'><lrm_resources>%s</lrm_resources></lrm></node_state>
                <node_state id='n2' uname='n2' in_ccm='true' crmd='online' join='member' expected='member'>
                <lrm id='n2'><lrm_resources/></lrm></node_state></status></cib>"""
                .formatted(fencing, property("enable-startup-probes", "false"), options, resources,
                        constraints, history);
    }
}
