package org.quorate.crmsh.commands.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.commands.session.ShellFixture;
import org.quorate.crmsh.commands.session.ShellOptions;

/** Tests the changes that resource, node and maintenance commands make in a cluster and in a CIB file. */
class ChangingCommandsTest {

    private ShellFixture crm;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        crm = new ShellFixture(folder);
    }

    @AfterEach
    void stop() throws IOException {
        crm.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resource stop db | dbs db meta promotable=true target-role=Stopped
            resource unmanage all | group www ip web meta is-managed=false
            resource param ip set state --json | state=--json
            maintenance on | maintenance-mode=true
            maintenance on www | group www ip web meta maintenance=true
            resource move web n2 P1W | cli-prefer-www www rule #uname eq n2 and date lt 2
            resource move db n2 --at 2999-01-01T02:00+01:00 | Promoted #uname eq n2 and date gt 2999-01-01T01
            resource ban ip n1 1h --at 2999-01-01T02:00Z | and date lt 2999-01-01T03:00:00Z
            """)
    void changes(String line, String wanted) {
        crm.ok(line);

        assertThat(crm.shown()).contains(wanted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resource move www n2 --at 2001-01-01T00:00 | is in the past
            resource move www n2 --at soon | is not a time
            resource move www --at +1h | needs the node
            resource move www arb --at +1h | is an arbiter
            resource move spare n2 --at +1h | has a ban on n2
            resource move www n2 P99999Y | is not a lifetime
            resource stop www nothing | there is no resource
            site ticket revoke T | there is no ticket
            """)
    void refusesAndChangesNothing(String line, String why) {
        assertThat(crm.refused(line)).contains(why);

        assertThat(crm.daemon.requests()).allMatch(request -> request.line().startsWith("GET"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            2:00 | 2030-01-02T01:00:00Z
            13:00 | 2030-01-01T12:00:00Z
            +10min | 2030-01-01T11:10:00Z
            +P1MT1H | 2030-02-01T12:00:00Z
            2030-07-01 02:00 | 2030-07-01T00:00:00Z
            """)
    void aStartTimeIsLocal(String word, String wanted) {
        var now = ZonedDateTime.parse("2030-01-01T12:00+01:00[Europe/Berlin]");

        assertThat(MoveTimes.text(MoveTimes.start(now, word))).isEqualTo(wanted);
    }

    @Test
    void onlyASuccessfulMoveReplacesAScheduledOne() {
        crm.ok("resource move www n2 --at +1h");
        crm.answers.put("/v1/resource/move", "{\"ended\":\"failed\"}");
        crm.refused("resource move www n2");
        assertThat(crm.shown()).contains("cli-prefer-www");

        crm.answers.clear();
        crm.ok("resource move www n2");
        assertThat(crm.shown()).doesNotContain("cli-prefer-www");
    }

    @Test
    void deletesACapacityOfANode() {
        assertThat(crm.ok("node utilization n1 delete cpu\nnode utilization n1 show")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ask,start,false", "never,start,true", "ask,stop,true", "always,stop,false"})
    void aGroupOverridesItsMembersAsTheSavedOptionSays(String mode, String command, boolean isKept) {
        crm.ok("options manage-children " + mode);

        crm.ok("resource stop ip\nresource " + command + " www");

        assertThat(crm.ok("resource meta ip show").contains("Stopped")).isEqualTo(isKept);
    }

    @Test
    void forceRemovesAConflictingAttributeOnlyInAFile() throws IOException {
        crm.flags.add(ShellOptions.Flag.FORCE);
        var lines = "resource unmanage ip\nresource maintenance ip\nresource meta ip show";
        assertThat(crm.ok(lines)).isEqualTo("is-managed=false\nmaintenance=true");

        crm.useFile("primitive ip ocf:test:Plain");
        assertThat(crm.ok(lines)).isEqualTo("maintenance=true");
    }

    @Test
    void worksOnAFileAsPacemakersToolsDo() throws IOException {
        var file = crm.useFile("node n1\nprimitive ip ocf:test:Plain");

        assertThat(crm.ok("node show\nresource status ip\nstatus"))
                .startsWith("n1: member(offline)\nresource ip is NOT running\nCluster Summary");
        crm.ok("resource ban ip n1\nresource move ip n1 force\nnode ready n1");
        assertThat(file).content().contains("cli-prefer-ip", "role=\"Started\"", "nodes-n1-maintenance")
                .doesNotContain("cli-ban");
        crm.ok("resource unmove ip");
        assertThat(file).content().doesNotContain("cli-prefer");
        assertThat(crm.daemon.requests()).noneMatch(request -> request.line().startsWith("POST"));
    }
}
