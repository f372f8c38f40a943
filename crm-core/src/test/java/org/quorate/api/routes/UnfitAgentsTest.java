package org.quorate.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.api.FakeControl;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.ChangeReplies.Verified;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Configuration;
import org.quorate.state.Command;
import org.quorate.state.Story;
import org.quorate.state.apply.Apply;

/** What commits and the status say of agents that cannot do their job in this cluster. */
class UnfitAgentsTest {

    private static final String SBD = "primitive sbd stonith:fence_sbd\n";
    private static final String POWER = "primitive power stonith:fence_ipmilan params pcmk_host_list=";

    private final FakeControl control = new FakeControl();

    private static Configuration parsed(String text) {
        return CrmLanguage.parse(text, AgentKnowledge.NONE).configuration();
    }

    private Verified commit(String before, String after) {
        return new EditValidation(control).of(parsed(before), parsed(after), EditValidation.Risks.REFUSED);
    }

    private List<String> unsafeWith(String stored) {
        var edit = new Command.EditConfiguration(stored, Instant.EPOCH, Story.ORIGIN, "", -1,
                CrmLanguage.parse(stored, AgentKnowledge.NONE).edits());
        control.change(state -> Apply.apply(state, state.position().index() + 1, edit).state());
        return StatusMaking.of(control, Instant.EPOCH).remarks().unsafe();
    }

    @Test
    void theStatusNamesTheNodesThatOnlyAnUnreadDiskCovers() {
        assertThat(unsafeWith(SBD)).singleElement().asString()
                .startsWith("n1, n2 are unguarded: fence device sbd does not count, because fence_sbd only");
        assertThat(unsafeWith(POWER + "n1")).singleElement().asString().startsWith("n2 is unguarded");
        assertThat(unsafeWith(POWER + "n1,n2")).isEmpty();
    }

    @Test
    void aConfigurationWithSbdLoadsWithWarnings() {
        var findings = commit("", SBD + """
                primitive fs ocf:heartbeat:Filesystem
                primitive drbd ocf:linbit:drbd
                clone disk drbd meta promotable=true
                """);

        assertThat(findings.problems()).allMatch(problem -> problem.message().contains("there is no agent"));
        assertThat(findings.warnings()).asString().contains("primitive sbd: does not count as a fence device",
                "primitive fs: nothing makes sure", "primitive drbd: nothing makes sure");
    }

    @Test
    void aHeuristicInALevelWithAPowerSwitchNeedsNoWarning() {
        var devices = "primitive ping stonith:fence_heuristics_ping\n" + POWER + "n1,n2\n";

        assertThat(commit("", devices).warnings()).asString().contains("ping: does not count");
        assertThat(commit("", devices + "fencing_topology n1: ping,power").warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ocf:pacemaker:controld, needs Corosync", "systemd:dlm, needs Corosync",
            "stonith:fence_watchdog, watchdog = auto"})
    void anAgentThatCannotWorkHereIsRefusedWithOneError(String agent, String why) {
        assertThat(commit("", "primitive x " + agent).problems()).singleElement().asString().contains(why);
    }

    @Test
    void aStoredControldCanStillBeStopped() {
        var dlm = "primitive dlm ocf:pacemaker:controld";

        assertThat(commit(dlm, dlm + " meta target-role=Stopped").problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"heartbeat:redis, true", "heartbeat:pgsql, true", "mssql:ag, true", "linbit:drbd, false"})
    void aReplicaWithoutADeviceIsRefusedWithTheWayOutThatFitsIt(String agent, boolean isKillingEnough) {
        var refusal = commit("", "primitive db ocf:" + agent + "\nclone dbs db meta promotable=true")
                .problems().toString();

        assertThat(refusal).contains("nothing makes sure");
        assertThat(refusal.contains("isolation=kill")).isEqualTo(isKillingEnough);
    }

    @Test
    void aReplicaIsAcceptedWithAWarningOnceFencingIsTurnedOff() {
        var off = "property stonith-enabled=false\n";

        var findings = commit(off, off + "primitive db ocf:linbit:drbd\nclone dbs db meta promotable=true");

        assertThat(findings.problems()).allMatch(problem -> problem.message().contains("there is no agent"));
        assertThat(findings.warnings()).asString().contains("primitive db: nothing makes sure");
    }
}
