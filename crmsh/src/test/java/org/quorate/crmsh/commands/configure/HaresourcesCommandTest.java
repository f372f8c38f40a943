package org.quorate.crmsh.commands.configure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.language.Lexer;

/** Tests the import by simulating the configuration that it prints. */
class HaresourcesCommandTest {

    private static final String WEB = "VM1 127.0.0.9/8/lo httpd\n";

    /** The DRBD agent gives both replicas the same promotion score while they are in sync. */
    private static final String DRBD_SCORES = """
            location copy-1 drbd-r0-clone role=Promoted 10000: VM1
            location copy-2 drbd-r0-clone role=Promoted 10000: VM2
            """;

    private final Transcript screen = new Transcript();

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws IOException {
        for (var script : List.of("httpd", "mysqld")) {
            var file = folder.resolve("etc/init.d").resolve(script);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "#!/bin/sh\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    private ExitStatus crm(ShellOptions options, String... words) {
        return crm(Path.of("/none"), options, words);
    }

    private ExitStatus crm(Path socket, ShellOptions options, String... words) {
        screen.out.clear();
        screen.err.clear();
        var folders = new Folders(folder.resolve("ocf"), folder.resolve("ours"), folder.resolve("helpers"),
                folder.resolve("sbin"), folder.resolve("unused"), folder.resolve("unused"),
                folder.resolve("etc"));
        try (var session = new Session(screen, options,
                DaemonPlace.find(Optional.empty(), Optional.of(socket), Map.of()),
                () -> LocalAgents.in(folders))) {
            return new Shell(session).run(Lexer.words(List.of(words)));
        }
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    /**
     * Imports the files and simulates a start with both nodes. Returns the path of the resulting CIB.
     *
     * @param more statements to add to the imported configuration
     */
    private String importAndStart(String haresources, String haCf, String more) throws IOException {
        assertThat(crm(ShellOptions.NONE, "import", "haresources", file("haresources", haresources),
                file("ha.cf", haCf))).isEqualTo(ExitStatus.DONE);
        var configuration = String.join("\n", screen.out) + "\nproperty fencing-enabled=false\n"
                + more;
        var started = folder.resolve("started.xml").toString();
        assertThat(crm(ShellOptions.NONE, "simulate", "--input", file("taken.crm", configuration), "--save",
                started)).isEqualTo(ExitStatus.DONE);
        return started;
    }

    @ParameterizedTest
    @CsvSource({"on, VM1", "off, VM2", "OFF, VM2", "legacy, VM1"})
    void aGroupFailsBackAsSetInHaCf(String failback, String expected) throws IOException {
        var started = importAndStart(WEB, "node VM1 VM2\nauto_failback " + failback + "\n", "");
        assertThat(screen.out).contains("  httpd                Started on VM1");

        var moved = folder.resolve("moved.xml").toString();
        crm(ShellOptions.NONE, "simulate", "--input", started, "--node-standby", "VM1", "--save", moved);
        assertThat(screen.out).contains("  httpd                Started on VM2");
        crm(ShellOptions.NONE, "simulate", "--input", moved, "--node-online", "VM1");

        assertThat(screen.out).contains("  httpd                Started on " + expected);
    }

    @ParameterizedTest
    @CsvSource({"on, VM1", "off, VM2"})
    void aDatabaseRunsWhereItsDiskIsPromoted(String failback, String expected) throws IOException {
        var started = importAndStart(
                "VM1 127.0.0.9 drbddisk::r0 Filesystem::/dev/drbd0::/drbd::ext4 mysqld\n",
                "node VM1 VM2\nauto_failback " + failback + "\n", DRBD_SCORES);
        assertThat(screen.out).contains("  mysqld               Started on VM1");

        var moved = folder.resolve("moved.xml").toString();
        crm(ShellOptions.NONE, "simulate", "--input", started, "--node-standby", "VM1", "--save", moved);
        assertThat(screen.out).contains("  drbd-r0              Promoted on VM2",
                "  mysqld               Started on VM2");
        crm(ShellOptions.NONE, "simulate", "--input", moved, "--node-online", "VM1");

        assertThat(screen.out).contains("  mysqld               Started on " + expected);
    }

    @Test
    void aGroupGoesWhereMoreHostsAnswer() throws IOException {
        crm(ShellOptions.NONE, "import", "haresources", file("haresources", WEB), file("ha.cf",
                "node VM1 VM2\nping_group gates 10.0.0.1 10.0.0.2\nrespawn root /usr/lib/ipfail\n"));
        var configuration = String.join("\n", screen.out)
                .replace("node VM1", "node VM1 attributes pingd=10000")
                .replace("node VM2", "node VM2 attributes pingd=20000");

        crm(ShellOptions.NONE, "simulate", "--input",
                file("taken.crm", configuration + "\nproperty fencing-enabled=false\n"));

        assertThat(screen.out).contains("  httpd                Started on VM2");
    }

    @Test
    void readsWindowsTextFiles() throws IOException {
        crm(ShellOptions.NONE, "import", "haresources", file("haresources", WEB));
        var expected = List.copyOf(screen.out);

        crm(ShellOptions.NONE, "import", "haresources",
                file("haresources", "\ufeff" + WEB.replace("\n", "\r\n").replace(" ", "\t")));

        assertThat(screen.out).isEqualTo(expected);
    }

    @Test
    void commitsTheImportedConfiguration() throws IOException {
        try (var daemon = FakeDaemon.start(_ -> FakeDaemon.Answer.ok("{\"v\":1,\"agents\":[]}"))) {
            assertThat(crm(daemon.socket(), ShellOptions.NONE, "import", "haresources",
                    file("haresources", WEB), "--load")).isEqualTo(ExitStatus.DONE);

            assertThat(screen.out).isEmpty();
            assertThat(daemon.posted("/v1/edit")).singleElement().asString().contains("heartbeat:httpd");
        }
    }

    @Test
    void printsNothingOfAFileWithMistakesUnlessForced() throws IOException {
        var haresources = file("haresources", WEB + "VM2 10.0.0.256\nVM2\n");

        assertThat(crm(ShellOptions.NONE, "import", "haresources", haresources))
                .isEqualTo(ExitStatus.REFUSED);
        assertThat(screen.out).isEmpty();
        assertThat(screen.err).filteredOn(line -> line.startsWith("error: ")).containsExactly(
                "error: " + haresources + ", line 2: '10.0.0.256' is not an address: 256 is above 255",
                "error: " + haresources + ", line 3: 'VM2' has no resource: a line is NODE RESOURCE ...");

        var forced = new ShellOptions(Set.of(ShellOptions.Flag.FORCE), ShellOptions.LIMIT, "", null, null);
        assertThat(crm(forced, "import", "haresources", haresources)).isEqualTo(ExitStatus.DONE);
        assertThat(String.join("\n", screen.out)).contains("httpd").doesNotContain("256");
        assertThat(screen.err).filteredOn(line -> !line.startsWith("# ")).hasSize(3)
                .allMatch(line -> line.startsWith("warning: "));
    }
}
