package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Commands that work on a CIB in a file, as DRBD's handlers use them. The exit codes and lines are those of
 * Pacemaker 2.1.5 for the same file.
 */
class AgentCommandFilesTest {

    private static final String CIB = """
            <cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="3" \
            admin_epoch="0" have-quorum="1" dc-uuid="1">
              <configuration>
                <crm_config/>
                <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
                <resources>
                  <clone id="ms">
                    <meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
                    <primitive id="db" class="ocf" provider="linbit" type="drbd"/></clone>
                </resources>
                <constraints>
                  <rsc_location rsc="ms" id="fence"><rule role="Master" score="-INFINITY" id="fence-rule">
                    <expression attribute="#uname" operation="ne" value="n1" id="fence-x"/>
                  </rule></rsc_location>
                </constraints>
              </configuration>
              <status>
                <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
                  <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="linbit" type="drbd">
                    <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" \
            call-id="10" rc-code="0" op-status="0" interval="0" \
            transition-key="1:2:0:x" transition-magic="0:0;1:2:0:x"/>
                  </lrm_resource></lrm_resources></lrm>
                </node_state>
                <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member"/>
              </status>
            </cib>
            """;

    @TempDir
    private Path folder = Path.of("/nowhere");
    private AgentShell shell;

    @BeforeEach
    void start() throws IOException {
        shell = new AgentShell(folder, new FakeControl());
        Files.writeString(folder.resolve("cib.xml"), CIB);
        shell.environment.put("CIB_file", "cib.xml");
    }

    @AfterEach
    void stop() {
        shell.close();
    }

    private static String location(String id, String rest) {
        return "'<rsc_location id=\"" + id + "\" " + rest + "/>'";
    }

    @Test
    void createsModifiesReplacesAndDeletesWithPacemakersExitCodes() {
        var create = "cibadmin -C -o constraints -X " + location("l1", "rsc=\"ms\" node=\"n1\" score=\"5\"");
        assertThat(shell.sh(create).exit()).isZero();
        assertThat(shell.sh(create).exit()).isEqualTo(108);
        assertThat(shell.sh("cibadmin -M -X " + location("l1", "score=\"7\"")).exit()).isZero();
        assertThat(shell.sh("cibadmin -M -o constraints -X " + location("l2", "score=\"7\"")).exit())
                .isEqualTo(105);
        assertThat(shell.sh("cibadmin --modify --allow-create -o constraints -X "
                + location("l2", "rsc=\"ms\" node=\"n2\" score=\"8\"")).exit()).isZero();
        assertThat(shell.sh("cibadmin -R -o constraints -X " + location("l3", "rsc=\"ms\"")).exit())
                .isEqualTo(105);

        assertThat(shell.out("cibadmin -Q --xpath \"//rsc_location[@node]\"")).isEqualTo("""
                <xpath-query>
                  <rsc_location id="l1" rsc="ms" node="n1" score="7"/>
                  <rsc_location id="l2" rsc="ms" node="n2" score="8"/>
                </xpath-query>
                """);

        shell.out("cibadmin -D -X " + location("l1", "rsc=\"other\"") + "; cibadmin -D -X "
                + location("l2", "rsc=\"ms\"") + "; cibadmin -D -X " + location("l2", "rsc=\"ms\""));
        assertThat(shell.out("cibadmin -Q -o constraints")).contains("\"l1\"").doesNotContain("\"l2\"");
        assertThat(shell.control.state().cib().version()).isZero();
    }

    @Test
    void makesAPatchThatLeadsFromOneFileToTheOther() throws IOException {
        Files.writeString(folder.resolve("old.xml"), CIB);
        shell.out("cibadmin -D -X " + location("fence", "rsc=\"ms\""));
        shell.out("cibadmin -C -o constraints -X "
                + location("l1", "rsc=\"ms\" node=\"n1\" score=\"5\""));

        var patched = shell.sh("crm_diff -o old.xml -n cib.xml >patch; test $? = 1 && cp cib.xml new.xml"
                + " && cp old.xml cib.xml && cibadmin --patch --xml-pipe <patch"
                + " && crm_diff -o new.xml -n cib.xml");
        var again = shell.sh("cibadmin --patch --xml-pipe <patch");

        assertThat(patched).isEqualTo(new AgentShell.Ended(0, "", ""));
        assertThat(again.exit()).isEqualTo(103);
    }

    @Test
    void showsRolesAndBansInTheLinesThatAgentsLookFor() {
        var lines = shell.out("CIB_file=<(cibadmin -Q | sed 's/validate-with=\"[^\"]*\"//') crm_mon -1X")
                .lines()
                .map(String::strip).toList();

        assertThat(lines).anyMatch(line -> line.matches(
                "<resource id=\"db\" .*role=\"(Promoted|Master)\".* active=\"true\".* orphaned=\"false\".*"
                        + " failed=\"false\".*"))
                .anyMatch(line -> line.matches("<current_dc .*with_quorum=\"true\".*"))
                .anyMatch(line -> line.matches("<node name=\"n2\" .*online=\"true\".* unclean=\"false\".*"
                        + " type=\"member\"/>"));
        assertThat(lines).filteredOn(line -> line.startsWith("<ban ")).containsExactly(
                "<ban id=\"fence-rule\" resource=\"ms\" node=\"n2\" weight=\"-1000000\""
                        + " promoted-only=\"true\" master_only=\"true\"/>");
        assertThat(shell.out("crm_resource -W -r db")).isEqualTo("resource db is running on: n1 Master\n");
    }

    @Test
    void changesNothingInTheClusterWhileAFileIsNamed() {
        assertThat(shell.sh("attrd_updater -n x -U 1")).isEqualTo(new AgentShell.Ended(3, "",
                "attrd_updater: this changes the running cluster, and CIB_file says to work on a file\n"));
    }

    @Test
    void reportsThePositionOfMalformedXml() {
        assertThat(shell.sh("cibadmin -C -o constraints -X '<rsc_location id='").exit()).isEqualTo(65);
        assertThat(shell.sh("cibadmin -Q --xpath '//a['").exit()).isEqualTo(64);
        assertThat(shell.sh("cibadmin -Q -o constrants")).isEqualTo(new AgentShell.Ended(64, "",
                "cibadmin: there is no section 'constrants'; did you mean 'constraints'?\n"));
        assertThat(shell.sh("CIB_file=none.xml cibadmin -Q").exit()).isEqualTo(66);
    }
}
