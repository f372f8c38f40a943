package org.quorate.crmsh.commands;

import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.language.Lexer;
import org.quorate.model.edit.ConfigurationEdit;

/** The base of tests that run a shell against a daemon with canned replies. */
abstract class ShellOnFakeDaemon {

    private static final String STATUS = """
            {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1",\
            "dc":"n1","settled":true,
             "quorum":{"quorate":true},"nodes":[{"node":"n1","presence":"member"},{"node":"n2",\
             "incarnation":4,"presence":"lost"}],
             "resources":[{"group":"g","members":["a"]},{"primitive":"a","in":"g","agent":"ocf:quorate:Dummy",
             "running":[{"node":"n1","role":"Started"}]},{"primitive":"b","agent":"ocf:quorate:Dummy"}]}""";
    private static final String METADATA = """
            {"v":1,"name":"ocf:quorate:Dummy","parameters":[{"name":"state"},{"name":"delay"}],
             "actions":[{"name":"start","timeout":"20s"},{"name":"monitor","timeout":"20s",\
             "interval":"10s"}]}""";

    final Transcript screen = new Transcript();
    final AtomicLong version = new AtomicLong(7);
    String configuration = "primitive a ocf:quorate:Dummy params state=x\ngroup g a\n";
    FakeDaemon.Answer editAnswer = FakeDaemon.Answer.ok("{\"v\":1,\"version\":8}");
    FakeDaemon daemon = start();

    private FakeDaemon start() {
        try {
            return FakeDaemon.start(this::answer);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private FakeDaemon.Answer answer(FakeDaemon.Request request) {
        var call = request.line().replaceFirst("\\?.*", "");
        return switch (call) {
            case "GET /v1/status" -> FakeDaemon.Answer.ok(
                    daemon.posted("/v1/edit").isEmpty() ? STATUS : statusAfterEdit);
            case "GET /v1/cib" -> FakeDaemon.Answer.ok("{\"v\":1,\"version\":" + version
                    + ",\"configuration\":"
                    + json(configuration) + "}");
            case "GET /v1/agents" -> FakeDaemon.Answer.ok("{\"v\":1,\"agents\":[\"ocf:quorate:Dummy\"]}");
            case "GET /v1/agents/ocf:quorate:Dummy" -> FakeDaemon.Answer.ok(METADATA);
            case "GET /v1/wait" -> FakeDaemon.Answer.ok("{\"v\":1,\"ended\":\"holds\"}");
            case "POST /v1/edit" -> editAnswer;
            case "POST /v1/verify" -> FakeDaemon.Answer.ok("{\"v\":1,\"problems\":[{\"path\":\"primitive a\","
                    + "\"message\":\"bad\"}],\"warnings\":[{\"path\":\"\",\"message\":\"odd\"}]}");
            case "POST /v1/resource/move" -> FakeDaemon.Answer.ok(
                    "{\"v\":1,\"ended\":\"moved\",\"says\":[\"g runs on n2\"],\"took\":\"412ms\"}");
            case "POST /v1/resource/restart" -> FakeDaemon.Answer.ok(
                    "{\"v\":1,\"ended\":\"waiting\",\"says\":[\"stop a on n1 is running\"]}");
            case "GET /v1/why" ->
                FakeDaemon.Answer.ok("{\"v\":1,\"says\":[\"it would be alone there\"]}");
            case "POST /v1/node/attributes", "POST /v1/node/confirm-dead", "POST /v1/resource/clear" ->
                FakeDaemon.Answer.ok("{\"v\":1,\"index\":1}");
            default -> new FakeDaemon.Answer(404, "{\"v\":1,\"problems\":[]}");
        };
    }

    private static String json(String text) {
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE).configuration();
        return new String(ConfigurationJson.json(parsed).bytes(), java.nio.charset.StandardCharsets.UTF_8);
    }

    /** The status that the daemon reports after the first commit. */
    String statusAfterEdit = STATUS;

    @BeforeEach
    void empty() {
        screen.out.clear();
    }

    @AfterEach
    void stop() throws IOException {
        daemon.close();
    }

    Shell shell(ShellOptions.Flag... flags) {
        var set = flags.length == 0 ? Set.<ShellOptions.Flag>of() : EnumSet.copyOf(List.of(flags));
        var options = new ShellOptions(set, ShellOptions.LIMIT, "", null, null);
        return new Shell(new Session(screen, options,
                new DaemonPlace(Path.of("/none"), daemon.socket(), Path.of("/var/log/q.log"))));
    }

    /** Runs a line as a one-shot command. */
    ExitStatus oneShot(String line, ShellOptions.Flag... flags) {
        var shell = shell(flags);
        var status = shell.run(Lexer.lex(line).lines().getFirst());
        return status.and(shell.leave());
    }

    List<ConfigurationEdit> edits(int index) {
        var body = JsonAt.root(Json.read(daemon.posted("/v1/edit").get(index)
                .getBytes(java.nio.charset.StandardCharsets.UTF_8)));
        return ConfigurationJson.edits(body.field("edits"));
    }
}
