package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.commands.session.ShellFixture;

/** The forms of {@code status}, and the other reading commands as text and JSON. */
class ReadingCommandsTest {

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
            status bynode | On n1;  ip  Started
            status bynode inactive | Inactive;  spare
            status brief | 3 of 4 active
            status failcounts | ip on n2: fail-count=2
            status detail | n1: ping=1
            status ops | ip on n1: start, exit 0
            status full | at 1970-01-01T00:01:00Z, took 12ms
            status simple | CLUSTER OK: 3 of 3 nodes online
            site ticket grant T;site ticket standby T;status tickets | T is granted, in standby
            resource locate dbs | db is running on: n1
            resource status dbs | clone of db
            verify scores | web allocation score on n1: 101
            corosync status qdevice | arb: online
            sbd status | n1: watchdog
            ra info cluster | no-quorum-policy
            -h rsrc migrate | move <rsc>
            cnfg shw www | group www ip web
            options output uppercase;configure show www | GROUP www ip web
            configure;st;cd /node;cd /;ls | corosync
            """)
    void shows(String lines, String wanted) {
        assertThat(crm.ok(lines.replace(';', '\n'))).contains(wanted.replace(';', '\n'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            resource status www | "members":["ip","web"]
            resource locate ip | {"resource":"ip","nodes":["n1"]}
            resource why ip | "score":"101"
            resource constraints spare | "location":"cli-ban-spare-on-n2"
            resource operations www n1 | "operation":"start_0"
            resource scores | "web":{"n1":"101"}
            resource failcount www show n2 | {"count":2}
            resource param ip show | {"state":"x"}
            node show arb | "kind":"arbiter"
            node utilization n1 show cpu | {"cpu":"4"}
            cluster status | "dc":"n1"
            cluster health | "healthy":true
            corosync status | "quorate":true
            ra list ocf | ["Plain"]
            ra info ocf:test:Plain | "name":"state"
            options show wait | {"wait":"no"}
            """)
    void printsJson(String line, String wanted) {
        assertThat(ShellFixture.json(crm.ok(line + " --json")).value().line()).contains(wanted);
    }

    @ParameterizedTest
    @CsvSource({"/v1/outlook, failovers", "/v1/verify, configuration"})
    void healthDoesNotVouchForWhatItCouldNotCheck(String path, String subject) {
        crm.unanswered.add(path);

        assertThat(ShellFixture.json(crm.ok("cluster health --json")).value().line())
                .contains("\"healthy\":false", "\"unchecked\":[\"" + subject);
    }

    @Test
    void healthFailsWithALostNodeAndAStoppedResource() {
        crm.status = crm.status.replace("\"member\"}", "\"lost\"}").replace("Stopped", "Started");

        crm.refused("cluster health");

        assertThat(String.join("\n", crm.screen.out)).contains("node n2 is offline",
                "spare is failed or stopped", "one more voter ends the quorum");
    }

    @Test
    void aBatchNumbersItsErrorsAndSavesNoOption() throws IOException {
        var file = Files.writeString(crm.folder.resolve("batch"),
                "# first\noptions wait yes\nresource stop \\\n nothing\nnode up\nconfigure primitive\n");

        crm.run(shell -> shell.runFile(file.toString()));

        assertThat(crm.screen.err).satisfiesExactly(
                line -> assertThat(line).startsWith("error: line 3: there is no resource"),
                line -> assertThat(line).startsWith("error: line 6").containsOnlyOnce("line 6"));
        assertThat(crm.ok("options show wait")).isEqualTo("wait = no");
    }
}
