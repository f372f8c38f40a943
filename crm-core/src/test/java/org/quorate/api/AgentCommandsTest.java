package org.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.membership.Incarnation;
import org.quorate.model.ResourceId;
import org.quorate.state.Command;
import org.quorate.state.Fencing;
import org.quorate.state.NodeStatus;
import org.quorate.state.OwnerTerms;
import org.quorate.state.PossibleOwner;
import org.quorate.state.Progress;
import org.quorate.state.Wait;
import org.quorate.state.apply.Apply;
import org.quorate.state.work.ActionId;

/** Runs the commands that agents call against a fake daemon on a private socket. */
class AgentCommandsTest {

    @TempDir
    private Path folder = Path.of("/nowhere");
    private AgentShell shell;

    @BeforeEach
    void start() throws IOException {
        shell = new AgentShell(folder, new FakeControl());
    }

    @AfterEach
    void stop() {
        shell.close();
    }

    private Map<String, String> attributes(String node) {
        return Objects.requireNonNull(
                shell.control.state().nodes().get(new org.quorate.membership.NodeName(node))).attributes();
    }

    @Test
    void setsQueriesAndRemovesAPromotionScore() {
        assertThat(shell.sh("crm_master -q -l reboot -G").exit()).isEqualTo(105);

        assertThat(shell.out("crm_master -Q -l reboot -v 10000")).isEmpty();

        assertThat(attributes("n1")).isEqualTo(Map.of("master-db", "10000"));
        assertThat(shell.out("crm_master -q -l reboot -G")).isEqualTo("10000\n");
        assertThat(shell.out("crm_attribute -p -G")).isEqualTo("scope=status  name=master-db value=10000\n");
        shell.out("crm_attribute --promotion -v -INFINITY -N n2; crm_master -l reboot -D");
        assertThat(attributes("n1")).isEmpty();
        assertThat(attributes("n2")).isEqualTo(Map.of("master-db", "-INFINITY"));
    }

    @Test
    void controlCharactersStayInValuesAndOutOfNames() {
        shell.environment.put("V", "a\u001b[2Jb\nc\u009b");

        shell.out("attrd_updater -n note -U \"$V\"");

        assertThat(shell.out("crm_attribute -l reboot -n note -G -q")).isEqualTo("a\u001b[2Jb\nc\u009b\n");
        assertThat(shell.sh("attrd_updater -n \"$V\" -U 1").exit()).isNotZero();
        assertThat(attributes("n1")).containsOnlyKeys("note");
        assertThat(shell.out("crm_mon -1 --output-as=xml; cibadmin -Q")).doesNotContain("\u001b", "\u009b");
    }

    @Test
    void preservesSpecialCharactersInValues() {
        shell.environment.put("V", "a \"b\" \\n $(id) 'c' | ü\t%s &lt;");

        shell.out("attrd_updater -n note -U \"$V\"");

        assertThat(attributes("n1")).containsEntry("note", "a \"b\" \\n $(id) 'c' | ü\t%s &lt;");
        assertThat(shell.out("crm_attribute -l reboot -n note -G -q"))
                .isEqualTo("a \"b\" \\n $(id) 'c' | ü\t%s &lt;\n");
    }

    @Test
    void doesNotCommitAnUnchangedValue() {
        shell.out("attrd_updater -n ping -U 100; crm_attribute -N n1 -n site -l forever -v a");
        long index = shell.control.state().position().index();

        shell.out("attrd_updater -n ping -U 100; crm_attribute -N n1 -n site -l forever -v a;"
                + " attrd_updater -D -n nothing; crm_attribute -N n1 -n nothing -l forever -D");

        assertThat(shell.control.state().position().index()).isEqualTo(index);
    }

    @Test
    void reportsErrorsInOneLine() {
        assertThat(shell.sh("crm_attribute --nme x -G")).isEqualTo(new AgentShell.Ended(64, "",
                "crm_attribute: unknown option '--nme'; did you mean '--name'?\n"));
        assertThat(shell.sh("crm_attribute -n x -N n11 -v 1")).isEqualTo(new AgentShell.Ended(105, "",
                "crm_attribute: there is no node 'n11'; did you mean 'n1'?\n"));
        assertThat(shell.sh("attrd_updater -n x -Q")).isEqualTo(
                new AgentShell.Ended(105, "", "attrd_updater: 'x' is not set on node n1\n"));
    }

    @Test
    void keepsTicketsAsABoothDoes() {
        shell.out("crm_ticket -t A -g --force -S owner -v 1 -S term -v 7");

        assertThat(shell.out("crm_ticket -t A -G owner --quiet; crm_ticket -l"))
                .isEqualTo("1\nA\tgranted\n");
        assertThat(shell.out("cibadmin -Q --xpath '//ticket_state[@granted=\"true\"]'"))
                .contains("id=\"A\"", "term=\"7\"");

        shell.out("crm_ticket -t A -r --force; crm_ticket -t A -s");
        assertThat(shell.out("crm_ticket -l")).isEqualTo("A\trevoked [standby]\n");
        shell.out("crm_ticket -t A -C");
        assertThat(shell.out("crm_ticket -l")).isEmpty();
    }

    /** DRBD's handler then waits for fencing only if the lost peer may still be active. */
    @ParameterizedTest
    @CsvSource({"WATCHDOG,down", "GUARDIAN,member", "NONE,member"})
    void aLostNodeIsUncleanWhileItsResourcesNeedFencing(NodeStatus.Isolation isolation, String expected) {
        loseAnOwner(isolation);
        endTheGrace();

        assertThat(stateOfPeer()).contains("in_ccm=\"false\"", "crmd=\"offline\"",
                "expected=\"" + expected + "\"");
    }

    @Test
    void aLostNodeWithAWatchdogIsUncleanDuringItsGrace() {
        loseAnOwner(NodeStatus.Isolation.WATCHDOG);
        assertThat(stateOfPeer()).contains("crmd=\"offline\"", "expected=\"member\"");

        endTheGrace();

        assertThat(stateOfPeer()).contains("expected=\"down\"");
    }

    private void endTheGrace() {
        long lostAt = Objects.requireNonNull(shell.control.state().nodes().get(FakeControl.N2)).changedAt();
        apply(new Command.SilenceNoted(FakeControl.N2, lostAt, Duration.ofSeconds(5), Instant.EPOCH));
    }

    private String stateOfPeer() {
        return shell.out("cibadmin -Q --xpath '//node_state[@uname=\"n2\"]'");
    }

    private void apply(Command command) {
        shell.control.change(state -> Apply.apply(state, state.position().index() + 1, command).state());
    }

    private void loseAnOwner(NodeStatus.Isolation isolation) {
        shell.out("cibadmin -C -o resources -X '<primitive id=\"db\" class=\"ocf\" provider=\"quorate\""
                + " type=\"Dummy\"><meta_attributes id=\"m\"><nvpair id=\"i\" name=\"isolation\""
                + " value=\"fence\"/></meta_attributes></primitive>'");
        shell.control.change(state -> state.with(new ResourceId("db"), state.resource(new ResourceId("db"))
                .withOwners(
                        List.of(PossibleOwner.of(FakeControl.N2, new Incarnation(1),
                                new PossibleOwner.Grant(new ActionId(1, 1), 1),
                                new PossibleOwner.Instance.Present(PossibleOwner.Protection.of(isolation)),
                                OwnerTerms.waiting(Wait.of(Duration.ofSeconds(7))))))));
        apply(new Command.NodeLost(FakeControl.N2, new Incarnation(1), "silent", Instant.EPOCH));
    }

    @Test
    void setsUtilizationAndNamedOptionSets() {
        shell.out("crm_attribute -t nodes --node n1 -z -n cpu -v 4;"
                + " crm_attribute --type crm_config --name db_REPL_INFO -s mysql_replication -v 'n1|log|4'");

        assertThat(shell.out("crm_attribute --quiet -t nodes --node n1 -z -n cpu;"
                + " crm_attribute --type crm_config --name db_REPL_INFO -s mysql_replication --query -q"))
                .isEqualTo("4\nn1|log|4\n");
        assertThat(shell.out("cibadmin -Q -o crm_config")).contains(
                "<cluster_property_set id=\"mysql_replication\">");
        shell.out("crm_attribute -t nodes --node n1 -z -n cpu -D");
        assertThat(shell.sh("crm_attribute -t nodes --node n1 -z -n cpu").exit()).isEqualTo(105);
    }

    @Test
    void aFenceRequestIsRefusedIfFencingIsDisabled() {
        shell.out("crm_attribute -n fencing-enabled -v false");

        assertThat(shell.sh("stonith_admin --tolerance 5s --tag drbd --fence n2")).isEqualTo(
                new AgentShell.Ended(3, "", "stonith_admin: fencing is off (fencing-enabled=false)\n"));
    }

    @ParameterizedTest
    @CsvSource({"crm_standby -v on, crm node standby", "crm_rule -c -r a, crm resource why",
            "cibsecret set a b c, crm resource secret", "stonith_admin -H n1 --output-as xml, crm status"})
    void aCommandThatIsMissingNamesItsReplacement(String line, String replacement) {
        var ended = shell.sh(line);

        assertThat(ended.exit()).isNotZero();
        assertThat(ended.toString()).contains(replacement);
    }

    /** With fencing off, a request that is not tolerated fails with 3. */
    @ParameterizedTest
    @CsvSource({"-1, 0", "-10, 3", "60, 3"})
    void onlyAFencingOfTheRecentPastAnswersAFenceRequest(int minutes, int exit) {
        shell.out("crm_attribute -n fencing-enabled -v false");
        shell.control.change(state -> state.withFencings(List.of(new Fencing(FakeControl.N2, "power",
                Progress.Ending.SUCCEEDED, Instant.now().plusSeconds(60L * minutes)))));

        assertThat(shell.sh("stonith_admin --tolerance 300s --fence n2").exit()).isEqualTo(exit);
    }

    @Test
    void saysThatThereIsNoClusterOrNoQuorum() {
        shell.control.disagree();
        assertThat(shell.sh("attrd_updater -n x -U 1").exit()).isEqualTo(106);

        shell.close();
        assertThat(shell.sh("crm_node -n").exit()).isEqualTo(102);
    }
}
