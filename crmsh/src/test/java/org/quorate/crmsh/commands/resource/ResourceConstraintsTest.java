package org.quorate.crmsh.commands.resource;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Lexer;
import org.quorate.language.Printer;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;

/** Uses a web server in a group and a promotable database. One resource has a failcount. */
class ResourceConstraintsTest {

    private static final String CONFIGURATION = """
            primitive ip ocf:quorate:Dummy
            primitive web ocf:quorate:Dummy
            group site ip web
            primitive log ocf:heartbeat:Dummy
            primitive db ocf:quorate:Stateful
            clone dbs db meta promotable=true
            location cli-ban-site-on-n2 site -inf: n2
            colocation site-with-db inf: site dbs:Promoted
            """;
    private static final String STATUS = """
            {"v":1,"quorum":{"quorate":true},"nodes":[{"node":"n1"},{"node":"n2"}],"resources":[
             {"primitive":"ip","in":"site","running":[{"node":"n1","role":"Started"}],
              "failed":[{"node":"n1","operation":"start_0","count":2},
                        {"node":"n1","operation":"monitor_10000","count":1}]},
             {"primitive":"web","in":"site","running":[{"node":"n1","role":"Started"}]},
             {"primitive":"db","in":"dbs","running":[{"node":"n1","role":"Unpromoted"},
                                                     {"node":"n2","role":"Promoted"}]}]}""";

    private final Transcript screen = new Transcript();
    private FakeDaemon daemon;

    @BeforeEach
    void start() throws IOException {
        daemon = FakeDaemon.start(request -> FakeDaemon.Answer.ok(switch (request.line()) {
            case "GET /v1/status" -> STATUS;
            case "POST /v1/agent/command" -> "{\"v\":1,\"exit\":0,\"out\":\"<crm_mon/>\\n\",\"error\":\"\"}";
            case "GET /v1/cib" -> "{\"v\":1,\"version\":7,\"configuration\":" + new String(
                    ConfigurationJson.json(configuration()).bytes(), StandardCharsets.UTF_8) + "}";
            default -> "{\"v\":1,\"version\":8}";
        }));
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    private static org.quorate.model.Configuration configuration() {
        return CrmLanguage.parse(CONFIGURATION, AgentKnowledge.NONE).configuration();
    }

    private ExitStatus crm(String line) {
        var shell = new Shell(new Session(screen, ShellOptions.NONE,
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/var/log/q.log"))));
        return shell.run(Lexer.lex(line).lines().getFirst());
    }

    private static JsonAt body(String text) {
        return JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The constraints and roles that result from applying the posted edits. */
    private List<String> after() {
        var edits = daemon.posted("/v1/edit").stream()
                .flatMap(text -> ConfigurationJson.edits(body(text).field("edits")).stream())
                .<ConfigurationEdit>map(edit -> edit).toList();
        var edited = (EditResult.Edited) ConfigurationEdits.apply(configuration(), edits);
        return new Printer(AgentKnowledge.NONE)
                .entries(edited.configuration(), Printer.Arrangement.SORTED).stream()
                .filter(entry -> Stream.of("location", "clone", "primitive", "node")
                        .anyMatch(entry.keyword()::equals))
                .map(entry -> entry.text().replaceAll("\\s+\\\\?\\s*", " ").strip()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "resource ban web n1|location cli-ban-site-on-n1 site role=Started -inf: n1",
            "resource ban site force|location cli-ban-site-on-n1 site role=Started -inf: n1",
            "resource ban db|location cli-ban-dbs-on-n2 dbs role=Started -inf: n2",
            "resource utilization web set cpu=2|primitive web ocf:quorate:Dummy utilization cpu=2",
            "node utilization n1 set cpu 8|node n1 utilization cpu=8",
            "resource demote db|clone dbs db meta promotable=true target-role=Unpromoted",
            "resource promote dbs|clone dbs db meta promotable=true target-role=Promoted"})
    void changesTheConfigurationAsCrmshDoes(String line, String wanted) {
        assertThat(crm(line)).as("%s", screen.err).isEqualTo(ExitStatus.DONE);

        assertThat(after()).contains(wanted);
    }

    @Test
    void traceSetsAnOperationParameterAndUntraceRemovesIt() {
        assertThat(crm("resource trace log")).as("%s", screen.err).isEqualTo(ExitStatus.DONE);
        assertThat(after())
                .anyMatch(text -> text.matches("primitive log Dummy"
                        + "( op (start|stop) interval=0 [^=]*trace_\\S+ trace_\\S+){2}"));

        assertThat(crm("resource untrace log")).isNotEqualTo(ExitStatus.DONE);
        assertThat(screen.err.getLast()).contains("nothing of log is traced");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "configure show related:site|group site ip web;location cli-ban-site-on-n2 site -inf: n2;"
                    + "colocation site-with-db inf: site dbs:Promoted",
            "configure show related:Stateful|primitive db ocf:quorate:Stateful",
            "configure get_property no-quorum-policy|stop",
            "configure save site -|group site ip web", "status xml|<crm_mon/>"})
    void showsTheSelectedObjects(String line, String wanted) {
        assertThat(crm(line)).as("%s", screen.err).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).containsExactlyInAnyOrder(wanted.split(";"));
    }

    @Test
    void showsAnObjectAsXmlWithItsMembers() {
        assertThat(crm("configure show xml site")).isEqualTo(ExitStatus.DONE);

        assertThat(String.join("", screen.out)).contains("<group id=\"site\">", "id=\"ip\"", "id=\"web\"")
                .doesNotContain("id=\"db\"", "rsc_location");
    }

    @Test
    void aBanCanExpire() {
        assertThat(crm("resource ban web PT1H")).isEqualTo(ExitStatus.DONE);

        assertThat(after()).anyMatch(text -> text.matches("location cli-ban-site-on-n1 site rule -inf:"
                + " #uname eq n1 and date lt \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ"));
    }

    @Test
    void clearDeletesTheBanOnTheContainer() {
        assertThat(crm("resource clear web")).isEqualTo(ExitStatus.DONE);

        assertThat(after()).noneMatch(text -> text.contains("cli-ban"));
        assertThat(daemon.posted("/v1/resource/clear")).hasSize(1);
    }

    @Test
    void showsConstraintsAndFailures() {
        crm("resource constraints ip");
        assertThat(screen.out).containsExactlyInAnyOrder("location cli-ban-site-on-n2 site -inf: n2",
                "colocation site-with-db inf: site dbs:Promoted");

        screen.out.clear();
        crm("resource failcount ip show n1");
        assertThat(screen.out).containsExactly("scope=status  name=fail-count-ip value=3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"resource ban webb|there is no resource 'webb'; did you mean 'web'?",
            "resource ban web n3|there is no node 'n3'; did you mean 'n1'?",
            "resource ban web n1 soon|'soon' is not a lifetime, such as PT5M, P1D or 5min",
            "resource promote web|web is not a promotable clone, nor in one",
            "resource failcount ip set n1 -3|'-3' is not a fail count"})
    void reportsTheErrorAndChangesNothing(String line, String why) {
        assertThat(crm(line)).isNotEqualTo(ExitStatus.DONE);

        assertThat(screen.err).singleElement().asString().contains(why);
        assertThat(daemon.posted("/v1/edit")).isEmpty();
    }
}
