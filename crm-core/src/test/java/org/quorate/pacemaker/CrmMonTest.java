package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.control.AgentXml;

/** Holds {@code crm_mon} to the installed one of Debian's pacemaker-cli-utils, on the same CIB. */
@Tag("clusters")
class CrmMonTest {

    private static final String DUMMY = "class='ocf' provider='heartbeat' type='Dummy'";

    @TempDir
    private Path folder;
    private MixedCib mixed;
    private Path cib;

    @BeforeEach
    void write() throws IOException {
        mixed = MixedCib.in(folder);
        cib = mixed.file();
    }

    private ToolStep.Says ours(String options) throws IOException {
        return mixed.ours("crm_mon " + options);
    }

    private String run(String command) throws IOException, InterruptedException {
        var printed = mixed.installed(command);
        assertThat(printed.exit()).as(printed.error()).isZero();
        return printed.out() + printed.error();
    }

    /** Resources of one node may come in another order. */
    private static List<String> lines(String text) {
        return text.replace("1000ms-interval", "1s-interval").lines().filter(line -> !line.contains("Last "
                + "updated"))
                .sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "-1 -r -f", "-1 -A -L -c", "-1 -n -D", "-1 -nr", "-1 -ot --include "
            + "none,operations",
            "-1 -b", "-1 -br", "-1 -bn", "-1 -bnr", "-1 --include options", "-1 --include none,summary",
            "-1 -o", "-1 --include none,nodes --node n1", "-1 --resource g -D", "-1 -r --exclude "
                    + "summary,failures"})
    void printsPacemakersLines(String options) throws IOException, InterruptedException {
        assertThat(lines(ours(options).out()))
                .containsExactlyElementsOf(lines(run("/usr/sbin/crm_mon " + options)));
    }

    @ParameterizedTest
    @CsvSource({"a, start", "a, stop", "a, migrate_to", "db, promote", "db, demote", "db, stop", "cp, start"})
    void anActionUnderWayShowsAsInPacemaker(String resource, String task)
            throws IOException, InterruptedException {
        var pending = "<lrm_rsc_op id='p' operation_key='" + resource + "_" + task + "_0' operation='" + task
                + "' transition-key='9:9:0:u' transition-magic='-1:193;9:9:0:u' call-id='99' rc-code='193'"
                + " op-status='-1' interval='0'/>";
        Files.writeString(cib, Files.readString(cib)
                .replaceFirst("(<lrm_resource id=\"" + resource + "\"[^>]*>)", "$1" + pending));

        assertThat(lines(ours("-1 -r").out())).containsExactlyElementsOf(lines(run("/usr/sbin/crm_mon -1 "
                + "-r")));
    }

    /** Each pair is a pattern in the CIB and its replacement. */
    static Stream<Arguments> states() {
        var stopped = "<meta_attributes id='x'><nvpair id='x1' name='target-role' value='Stopped'/>"
                + "<nvpair id='x2' name='is-managed' value='false'/></meta_attributes>";
        var onN2 = "<lrm id=\"2\">\\s*<lrm_resources>";
        return Stream.of(state("no fail counts", "<nvpair id=\"f[12]\".*", ""),
                state("slow failures", "exec-time=\"12\"", "exec-time='62050'"),
                state("failures without a time", "last-rc-change=\"\\d+\"", ""),
                state("a disabled and unmanaged clone", "<clone id=\"ms\">", "$0" + stopped),
                state("a disabled and unmanaged group", "<group id=\"g\">", "$0" + stopped),
                state("unmanaged on two nodes", onN2, "$0" + probed("un", "class='lsb' type='x'", 0)),
                state("deleted but running", onN2, "$0" + probed("gone", "class='lsb' type='x'", 0)),
                state("not installed where it does not run", onN2, "$0" + probed("a", DUMMY, 5)),
                state("not installed and stopped", onN2, "$0" + probed("g2", DUMMY, 5)),
                state("an instance is not installed", "(?s)(" + onN2 + ").*?</lrm_resource>",
                        "$1" + probed("db", "class='ocf' provider='heartbeat' type='Stateful'", 5)),
                state("a cloned group is not installed", onN2, "$0" + probed("gp", DUMMY, 5)),
                state("all is to stop", "<nvpair id=\"o1\"",
                        "<nvpair id='s' name='stop-all-resources' value='true'/>$0"),
                state("a sick node", "name=\"site\" value=\"b\"", "name='#health-disk' value='red'",
                        "<nvpair id=\"o1\"",
                        "<nvpair id='h' name='node-health-strategy' value='only-green'/>$0"));
    }

    private static Arguments state(String name, String... edits) {
        return Arguments.of(Named.of(name, List.of(edits)));
    }

    private static String probed(String resource, String agent, int exit) {
        return "<lrm_resource id='" + resource + "' " + agent + "><lrm_rsc_op id='" + resource
                + "_last_0' operation_key='" + resource + "_monitor_0' operation='monitor' on_node='n2'"
                + " transition-key='1:1:7:x' call-id='9' rc-code='" + exit + "' op-status='0' interval='0'/>"
                + "</lrm_resource>";
    }

    /** Nagios' check_crm reads nothing but the output of this call. */
    @ParameterizedTest
    @MethodSource("states")
    void aCheckReadsPacemakersLines(List<String> edits) throws IOException, InterruptedException {
        for (int i = 0; i < edits.size(); i += 2) {
            assertThat(Files.readString(cib)).containsPattern(edits.get(i));
            Files.writeString(cib, Files.readString(cib).replaceAll(edits.get(i), edits.get(i + 1)));
        }

        printsPacemakersLines("-1 -r -f");
    }

    @ParameterizedTest
    @CsvSource({"quorated, Stopped (disabled)", "do_update_resource, Stopped"})
    void setsOfOneScoreCountAsForTheClusterThatWroteTheStatus(String writer, String shown)
            throws IOException {
        Files.writeString(cib, """
                <cib><configuration><nodes><node id="1" uname="n1"/></nodes><resources>
                <primitive id="d" class="ocf" provider="heartbeat" type="Dummy">
                <meta_attributes id="a"><nvpair name="target-role" value="Stopped"/></meta_attributes>
                <meta_attributes id="b"><nvpair name="target-role" value="Started"/></meta_attributes>
                </primitive></resources></configuration>
                <status><node_state id="1" uname="n1" crm-debug-origin="WRITER"/></status></cib>
                """.replace("WRITER", writer));

        assertThat(ours("-1 -r").out()).contains("Dummy):\t " + shown + "\n");
    }

    @Test
    void theSimpleStatusWarnsOfAnOfflineNode() throws IOException {
        assertThat(ours("-s")).isEqualTo(new ToolStep.Says(CrmExit.ERROR, "CLUSTER WARN: offline node: "
                + "n4\n", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--output-as xml", "--output-as xml -n", "--output-as xml --include none,nodes"})
    void itsXmlIsValid(String options) throws IOException, InterruptedException {
        var xml = Files.writeString(folder.resolve("status.xml"), ours(options).out());

        assertThat(run("xmllint --noout --relaxng "
                + "/usr/share/pacemaker/api/api-result.rng " + xml)).contains("validates");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--exclude options", "--exclude summary", "--exclude maint-mode",
            "--include none,summary", "--include none,options", "--include none,maint-mode"})
    void itsXmlHasTheOptionsWhenPacemakersHas(String sections) throws IOException, InterruptedException {
        var options = "--output-as xml " + sections;

        assertThat(ours(options).out().contains("<cluster_options"))
                .isEqualTo(run("/usr/sbin/crm_mon " + options).contains("<cluster_options"));
    }

    @Test
    void itsXmlHasPacemakersElements() throws IOException, InterruptedException {
        var real = run("/usr/sbin/crm_mon -1 -X").replaceAll(" feature_set=\"[^\"]*\"", "");

        assertThat(elements(ours("-1 -X").out())).containsExactlyInAnyOrderElementsOf(elements(real));
    }

    private static List<Map<String, String>> elements(String xml) {
        return new AgentXml().read(xml).tree().skip(1).filter(element -> !element.is("last_update"))
                .<Map<String, String>>map(
                        element -> new TreeMap<>(element.with("", element.name()).attributes()))
                .toList();
    }
}
