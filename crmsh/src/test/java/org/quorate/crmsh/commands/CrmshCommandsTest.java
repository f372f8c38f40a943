package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.ShellFixture;

/** Goes through all commands of crmsh: each is known, and each daily one has its effect. */
class CrmshCommandsTest {

    private ShellFixture crm;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        crm = new ShellFixture(folder);
    }

    @AfterEach
    void stop() throws IOException {
        crm.close();
    }

    private static List<List<String>> table(String name, String separator) throws IOException {
        try (var in = CrmshCommandsTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> Stream.of(line.split(separator)).map(String::strip).toList()).toList();
        }
    }

    private static List<String> all() throws IOException {
        return table("crmsh-commands.txt", ":").stream()
                .flatMap(row -> Stream.of(row.get(1).split(" ")).map(name -> row.getFirst() + " " + name))
                .toList();
    }

    static List<List<String>> daily() throws IOException {
        return table("daily-commands.txt", "\\|");
    }

    @Test
    void everyCommandAndAliasIsKnownByItsFullNameAndHasHelp() throws IOException {
        var commands = new ArrayList<>(all());
        assertThat(commands).hasSize(201);
        commands.addAll(List.of("resource list", "resource show", "resource migrate", "resource unmigrate",
                "resource unmove", "resource unban", "resource reprobe", "node list", "configure rm",
                "configure resource", "configure collocation", "configure simulate", "ra meta",
                "cluster delete"));

        crm.run(shell -> {
            assertThat(commands).map(command -> command.replace("*", "")).allSatisfy(command -> {
                var words = command.split(" ", -1);
                var level = words[0].equals("crm") ? shell.root() : shell.level(words[0]);
                assertThat(Stream.concat(new Vocabulary(level, shell.root()).names().stream(),
                        Stream.of("cib", "cibstatus", "template"))).contains(words[1]);
                assertThat(shell.runAll(command + " --help")).isEqualTo(ExitStatus.DONE);
            });
            return ExitStatus.DONE;
        });
    }

    @Test
    void anUnsupportedCommandFailsAndNamesItsReplacement() {
        assertThat(crm.refused("corosync set totem.token 5000")).contains("property failure-detection");
    }

    @Test
    void theManualCountsTheDailyCommandsThatMatchCrmsh() throws IOException {
        long same = daily().stream().filter(row -> row.size() == 3).count();

        assertThat(daily()).map(row -> row.getFirst() + "*")
                .isEqualTo(all().stream().filter(command -> command.endsWith("*")).toList());
        assertThat(Path.of("../docs/start/coming-from.md")).content()
                .contains(same + " of the " + daily().size() + " daily");
    }

    @ParameterizedTest
    @MethodSource("daily")
    void aDailyCommandHasItsEffect(List<String> row) throws IOException {
        Files.createDirectories(crm.folder.resolve("etc/setup/ca"));
        Files.writeString(crm.folder.resolve("more.crm"), "tag loaded ip\n");
        var before = row.getFirst().startsWith("cib")
                ? "cib new draft;configure tag drafted ip"
                : "options editor 'sed -i s/state=x/state=edited/'";
        var lines = (row.getFirst() + " " + row.get(1)).replace("DIR", crm.folder.toString());
        crm.screen.answering("y");

        var status = crm.run(shell -> {
            var prepared = shell.runAll(before.replace(';', '\n'));
            crm.screen.out.clear();
            return prepared.and(shell.runAll(lines.replace(';', '\n')));
        });

        assertThat(status).as("%s: %s", lines, crm.screen.err).isEqualTo(ExitStatus.DONE);
        // Ignore the commit message: it repeats the command, so a match there proves nothing.
        var requests = crm.daemon.requests().toString().replaceAll("\"message\":\"[^\"]*\"", "");
        var seen = (crm.screen.out.toString() + requests + crm.calls() + crm.shown())
                .replace(crm.folder.toString(), "DIR");
        var wanted = row.get(2);
        assertThat(seen.contains(wanted.replace("!", ""))).as("%s in %s", row, seen)
                .isEqualTo(!wanted.startsWith("!"));
    }
}
