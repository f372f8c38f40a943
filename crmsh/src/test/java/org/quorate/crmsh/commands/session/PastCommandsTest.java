package org.quorate.crmsh.commands.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.HistoryJson;
import org.quorate.codec.Json;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.history.ConfigurationVersion;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.state.ConfigurationChange;

/** Tests the history commands against a daemon that has versions 2 to 4 and one failure. */
class PastCommandsTest {

    private static final String DB = "primitive db ocf:x:y params password=hunter22 pin=90817 port=";
    private static final List<String> VERSIONS = List.of(DB + "1", DB + "2", DB + "2 meta priority=7");
    private static final String STATUS = """
            {"at":"2026-01-01T00:10:00Z","node":"n1","quorum":{"quorate":true},
             "nodes":[{"node":"n1","presence":"member"},{"node":"n2","presence":"member"}]}""";
    private static final String EVENTS = """
            {"omitted":0,"events":[
             {"index":5,"at":"2026-01-01T00:01:00Z","kind":"failure","node":"n1","resources":["db"],
              "exit":"6","operation":"monitor","text":"monitor failed","output":"hunter22 is wrong"},
             {"index":6,"at":"2026-01-01T00:01:01Z","kind":"transition","transition":3,
              "text":"transition 3"}]}""";

    private final Transcript screen = new Transcript();
    private final FakeDaemon daemon = FakeDaemon.start(PastCommandsTest::answer);
    private final Path folder;

    PastCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        Files.writeString(folder.resolve("log"), """
                2025-01-01T00:00:00.000Z INFO too old
                2026-01-01T00:01:00.000Z WARN hunter22 and 90817 at https://me:tiger@host
                """);
        ssh("echo \"$@\" >" + folder + "/asked; echo '{\"files\":{\"quorated.log\":\"far hunter22\"}}'");
    }

    private void ssh(String script) throws IOException {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("ssh"), "#!/bin/sh\n" + script + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    @AfterEach
    void close() throws IOException {
        daemon.close();
    }

    private static FakeDaemon.Answer answer(FakeDaemon.Request request) {
        var target = request.line().split(" ", -1)[1];
        return switch (target.replaceFirst("\\?.*", "").substring("/v1/".length())) {
            case "status", "history/status" -> FakeDaemon.Answer.ok(STATUS);
            case "cib" -> version(4);
            case "history/cib" -> version(2);
            case "history/version" -> version(Integer.parseInt(target.replaceFirst(".*=", "")));
            case "history/changes" -> FakeDaemon.Answer.ok(Json.object()
                    .put("changes", Json.list(List.of(4, 3, 2, 1), PastCommandsTest::change)).done().line());
            case "history/node-states" -> FakeDaemon.Answer.ok("{\"xml\":\"<status/>\"}");
            case "history/events" -> FakeDaemon.Answer.ok(EVENTS);
            default -> new FakeDaemon.Answer(target.startsWith("/v1/agents") ? 404 : 200, "{\"version\":5}");
        };
    }

    private static Json change(int number) {
        return HistoryJson.json(new ConfigurationVersion(number, Instant.parse("2026-01-01T00:00:00Z"),
                new ConfigurationChange.Origin("user" + number, "n1", "crm"), "step " + number,
                number > 2 ? List.of("db") : List.of(), number > 1));
    }

    private static FakeDaemon.Answer version(int number) {
        if (number < 2) {
            return new FakeDaemon.Answer(404, "{\"problems\":[{\"path\":\"\",\"message\":\"no content\"}]}");
        }
        var configuration = CrmLanguage.parse(VERSIONS.get(number - 2), AgentKnowledge.NONE).configuration();
        return FakeDaemon.Answer.ok(Json.object().put("version", number)
                .put("configuration", ConfigurationJson.json(configuration)).done().line());
    }

    /** Returns the exit code followed by all output. A semicolon ends a line, and ~ is the test's folder. */
    private String crm(String lines) {
        screen.out.clear();
        screen.err.clear();
        var place = new DaemonPlace(folder.resolve("conf"), daemon.socket(), folder.resolve("log"));
        var environment = Map.of("PATH", folder.toString(), "XDG_STATE_HOME", folder.toString());
        try (var session = new Session(screen, ShellOptions.NONE, place,
                () -> LocalAgents.ofThisMachine(folder), environment)) {
            var status = new Shell(session).runAll(lines.replace(';', '\n').replace("~", folder.toString()));
            return status.code() + " " + String.join("\n", screen.out) + String.join("\n", screen.err);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            changes list                        | 0 | step 1  (no content)
            changes show 3                      | 0 | port=1
            changes diff 2 4                    | 0 | meta priority=7
            changes show 9                      | 1 | it has 1 to 4
            changes undo 1                      | 1 | cannot undo 1: no content
            changes undo last                   | 2 | not the number of a version
            changes blame dbb                   | 1 | did you mean
            at 5 min ago conf show db           | 0 | port=1
            at 5m resource stop db              | 2 | cannot be run in the past
            at teatime status                   | 2 | is not a time
            history events --sinse 1h           | 2 | --since
            history events --since              | 2 | the value of --since is missing
            history events --json               | 0 | "events":[{"index":5
            history resource dbb                | 1 | did you mean
            history limit 1h 2h                 | 2 | before it begins
            history exclude (                   | 2 | not a regular expression
            history wdiff 3 live                | 0 | [-port=1-] {+port=2+}
            history diff pe-input-3 live html   | 0 | <ins>+
            history graph 3                     | 0 | digraph
            history peinputs 2:4                | 0 | pe-input-3
            history transition -1               | 1 | no transition -1
            history transition save 3 x;cib use x;configure show | 0 | port=1
            history log n2                      | 0 | n2 far
            history source ~/log                | 1 | cannot be read as a report
            history session load none           | 1 | no history session
            report -n n9 ~/r                    | 1 | there is no node
            report -dZ ~                        | 1 | is not a report
            report ~/r;report ~/r               | 1 | replace it with -Z
            """)
    void answersAndChangesNothing(String line, String exit, String part) {
        assertThat(crm(line)).startsWith(exit).contains(part);
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }

    @Test
    void blamesEachLineAndMarksUnknownOrigins() {
        assertThat(crm("changes blame db")).containsPattern("\\? +primitive db")
                .containsPattern("3  user3@n1 +params").containsPattern("4  user4@n1 +meta");
    }

    @Test
    void undoKeepsALaterChangeOfTheSameResource() {
        assertThat(crm("changes undo 3")).startsWith("0");

        assertThat(daemon.posted("/v1/edit")).singleElement().asString().contains("\"port\":\"1\"",
                "\"priority\":\"7\"", "undo 3: step 3", "\"baseVersion\":4");
    }

    @Test
    void aSessionOutlivesTheShell() {
        crm("history;exclude monitor;session save s");

        assertThat(crm("history;session load s;events")).contains("transition 3").doesNotContain("monitor");
    }

    @Test
    void aReportHasEveryNodeAndNoSecretAndTarReadsIt() throws IOException {
        assertThat(crm("report -f 2025-12-30 -p pin -u admin -X Port=2222 ~/r")).startsWith("0");

        var tar = new ProcessBuilder("tar", "-xzOf", folder + "/r.tar.gz").redirectErrorStream(true).start();
        assertThat(new String(tar.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("far ******", "port=2", "WARN", "Incident 5")
                .doesNotContain("hunter22", "=90817", " 90817", "\"90817", "tiger", "too old", "tar:");
        assertThat(Files.readString(folder.resolve("asked"))).contains("-oPort=2222", "admin@n2");
    }

    @ParameterizedTest
    @CsvSource({"-v, r.tar.gz", "-d, r"})
    void aReportIsASourceOfHistory(String option, String name) throws IOException {
        ssh("echo no route >&2; exit 255");
        assertThat(crm("report -f 2025-12-30 " + option + " ~/r")).startsWith("0").contains("no route");

        assertThat(crm("history;source ~/" + name + ";incident;show 3;log n1")).startsWith("0")
                .contains("****** is wrong", "Correct the parameters of db", "port=1", "n1 2026-01-01");
    }
}
