package org.quorate.agent.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.model.AgentName;

/** Uses real output of DRBD 8.4.11 and of the agents in drbd-utils 9.22 and resource-agents. */
class FailuresTest {

    private static String drbd(String output, String definition) {
        return DrbdFailures.of(output, new DrbdFacts("n1", "disk", "mysql", definition, "")).orElse("");
    }

    private static String files(String output) {
        var call = new AgentCall("files", AgentName.ocf("heartbeat", "Filesystem"), AgentAction.START,
                new TreeMap<>(Map.of("device", "/dev/drbd0", "directory", "/srv/mysql", "fstype", "ext4")),
                new TreeMap<>(Map.of("on_node", "n2")), Duration.ofSeconds(60));
        return FilesystemFailures.of(output, call).orElse("");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ocf-exit-reason:DRBD kernel (module) not available? | 'modprobe drbd'
            ERROR: mysql: Command stderr: open(/dev/ubda) failed: Device or resource busy | 'lsblk /dev/ubda;
            ERROR: mysql: Command stderr: open(/dev/nosuch) failed: No such file or directory | 'lsblk'
            ERROR: mysql: Command stderr: No valid meta data found | 'drbdadm create-md mysql'
            0: State change failed: (-12) Device is held open by someone | 'fuser -vm $(drbdadm sh-dev mysql)'
            0: State change failed: (-2) Need access to UpToDate data | 'drbdadm primary --force mysql'
            0: State change failed: (-1) Multiple primaries not allowed by config | 'drbdadm secondary mysql'
            """, quoteCharacter = '"')
    void aKnownFailureNamesTheNodeAndWhatToType(String output, String command) {
        assertThat(drbd(output + "\nCommand terminated with exit code 17\n", DrbdWarningsTest.DEFINITION))
                .contains("n1", command);
    }

    @Test
    void otherFailuresKeepTheirReason() {
        assertThat(drbd("ocf-exit-reason:No resource name specified!", "")).isEmpty();
        assertThat(files("ocf-exit-reason:Please specify the directory")).isEmpty();
    }

    @Test
    void advisesCopyingAMissingDefinition() {
        var output = "ocf-exit-reason:DRBD resource mysql not found in configuration file /etc/drbd.conf.";

        assertThat(drbd(output, "'mysql' not defined in your config (for this host).")).contains(
                "n1 has no definition of DRBD mysql", "'scp /etc/drbd.d/mysql.res n1:/etc/drbd.d/mysql.res'",
                "'crm resource cleanup disk n1'");
    }

    @Test
    void aLineThatCannotBeReadIsNamed() {
        var output = "ocf-exit-reason:DRBD resource mysql not found in configuration file /etc/drbd.conf.";
        var definition = "drbd.d/mysql.res:3: Parse error: ';' expected,\n\tbut got 'ping-int' (TK 289)\n";

        assertThat(drbd(output, definition))
                .startsWith("DRBD's files on n1 cannot be read: drbd.d/mysql.res:3:"
                        + " Parse error: ';' expected, but got 'ping-int' (TK 289). Fix that line");
    }

    @Test
    void aMountOfAnUnpromotedDiskSuggestsConstraints() {
        assertThat(files("mount: /srv/mysql: mount(2) system call failed: Wrong medium type."))
                .startsWith("/dev/drbd0 is not promoted on n2").endsWith("'crm resource cleanup files n2'");
    }

    @Test
    void advisesInspectingADeviceWithoutAFileSystem() {
        assertThat(
                files("mount: /srv/mysql: wrong fs type, bad option, bad superblock on /dev/drbd0, missing"))
                .contains("no valid file system ext4 on /dev/drbd0", "'blkid /dev/drbd0; fsck -n "
                        + "/dev/drbd0'");
    }
}
