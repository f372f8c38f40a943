package org.quorate.pacemaker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.api.AgentXml;
import org.quorate.membership.NodeName;
import org.quorate.state.ClusterState;

/** Holds {@code crm_mon} to the installed one of Debian's pacemaker-cli-utils, on the same CIB. */
class CrmMonTest {

    @TempDir
    private Path folder;
    private Path cib;

    @BeforeEach
    void write() throws IOException {
        cib = folder.resolve("cib.xml");
        try (var in = Objects.requireNonNull(CrmMonTest.class.getResourceAsStream("mixed.xml"))) {
            Files.copy(in, cib);
        }
    }

    private ToolStep.Says ours(String options) throws IOException {
        var call = new Invocation("crm_mon", List.of(options.split(" ", -1)),
                new TreeMap<>(Map.of("CIB_file", "cib")),
                new TreeMap<>(Map.of("cib", Files.readString(cib))));
        var cluster = new LocalCluster(ClusterState.EMPTY, new NodeName("n1"), "", LocalCluster.Quorum.HELD,
                Set.of(),
                Instant.now());
        return (ToolStep.Says) Tools.run(call, cluster, Surroundings.none(ZoneOffset.UTC, new AgentXml()));
    }

    private String run(String command) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(command.split(" ", -1)).redirectErrorStream(true);
        builder.environment().putAll(Map.of("CIB_file", cib.toString(), "TZ", "UTC"));
        var process = builder.start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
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

    @Test
    void itsXmlHasPacemakersElements() throws IOException, InterruptedException {
        var real = run("/usr/sbin/crm_mon -1 -X").replaceAll(" (health|feature_set)=\"[^\"]*\"", "");

        assertThat(elements(ours("-1 -X").out())).containsExactlyInAnyOrderElementsOf(elements(real));
    }

    private static List<Map<String, String>> elements(String xml) {
        return new AgentXml().read(xml).tree().skip(1).filter(element -> !element.is("last_update"))
                .<Map<String, String>>map(
                        element -> new TreeMap<>(element.with("", element.name()).attributes()))
                .toList();
    }
}
