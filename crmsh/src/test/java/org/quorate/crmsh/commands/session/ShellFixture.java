package org.quorate.crmsh.commands.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.codec.CibXml;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.client.FakeDaemon;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.model.Configuration;
import org.quorate.model.edit.ConfigurationEdits;
import org.quorate.model.edit.EditResult;

/**
 * A shell on node n1 of a fake cluster. The daemon applies edits to one configuration. Fake commands stand in
 * for ssh and for every program that would change a machine; they log their arguments.
 */
public final class ShellFixture implements AutoCloseable {

    private static final String CONFIGURATION = """
            node n1 attributes site=a utilization cpu=4
            node n2 attributes standby=off maintenance=false
            primitive ip ocf:test:Plain params state=x op monitor interval=10s
            primitive web ocf:test:Plain op monitor interval=10s
            group www ip web
            primitive db ocf:test:Plain op monitor interval=10s
            clone dbs db meta promotable=true
            primitive spare ocf:test:Plain meta target-role=Stopped op monitor interval=10s
            primitive power stonith:fence_test
            location cli-ban-spare-on-n2 spare -inf: n2
            tag all www dbs
            """;
    private static final String CIB = """
            <cib><configuration/><status><node_state id="n1" uname="n1"><lrm><lrm_resources>
            <lrm_resource id="ip"><lrm_rsc_op operation="start" interval="0" rc-code="0" exec-time="12"
             last-rc-change="60"/></lrm_resource></lrm_resources></lrm></node_state></status></cib>""";
    private static final String AGENT = """
            [ "$1" = meta-data ] || exec echo "$1 $OCF_RESOURCE_INSTANCE $OCF_RESKEY_state"
            echo '<resource-agent name="Plain"><parameters><parameter name="state"><content type="string"/>
            </parameter></parameters><actions/></resource-agent>'
            """;

    public final Transcript screen = new Transcript();
    public final FakeDaemon daemon;
    public final Path folder;
    public final Path settings;
    public final Map<String, String> environment = new HashMap<>();
    public final Set<ShellOptions.Flag> flags = EnumSet.noneOf(ShellOptions.Flag.class);
    public Duration limit = ShellOptions.LIMIT;
    /** Reply bodies by path, which override the default replies. */
    public final Map<String, String> answers = new HashMap<>();
    /** The paths whose calls break without a reply. */
    public final Set<String> unanswered = new HashSet<>();
    public volatile String status = """
            {"v":1,"revision":1,"at":"2026-01-01T00:10:00Z","cluster":"demo","node":"n1","dc":"n1",
             "settled":true,
             "quorum":{"quorate":true,"voters":[{"node":"n1","self":true},{"node":"n2"},{"node":"arb"}]},
             "nodes":[{"node":"n1","presence":"member","isolation":"watchdog","transient":{"ping":"1"}},
              {"node":"n2","presence":"member"},{"node":"arb","presence":"member","kind":"arbiter"}],
             "resources":[{"group":"www","members":["ip","web"]},{"clone":"dbs","member":"db"},
              {"primitive":"ip","agent":"a","in":"www","running":[{"node":"n1","role":"Started"}],
               "failed":[{"node":"n2","operation":"start_0","count":2}]},
              {"primitive":"web","agent":"a","in":"www","running":[{"node":"n1","role":"Started"}]},
              {"primitive":"db","agent":"a","in":"dbs","running":[{"node":"n1","role":"Promoted"}]},
              {"primitive":"spare","agent":"a","targetRole":"Stopped"}]}""";
    private volatile Configuration configuration = CrmLanguage.parse(CONFIGURATION, AgentKnowledge.NONE)
            .configuration();

    public ShellFixture(Path folder) throws IOException {
        this.folder = folder;
        this.daemon = FakeDaemon.start(this::reply);
        this.settings = folder.resolve("etc/quorated.conf");
        environment.putAll(Map.of("PATH", folder + "/bin:/usr/bin:/bin", "TEST", folder.toString(), "NODE",
                "n1", "QUORATE_BIN", folder + "/bin", "XDG_STATE_HOME", folder.toString(), "OCF_ROOT",
                folder + "/ocf"));
        Files.createFile(folder.resolve("calls"));
        script("bin/ssh", "while [ $# -gt 2 ]; do shift; done; NODE=$1 exec sh -c \"$2\"");
        script("bin/uname", "echo $NODE");
        script("bin/ip", "echo \"2: eth0    inet 192.0.2.${NODE#n}/24 scope global eth0\"");
        script("ocf/resource.d/test/Plain", AGENT);
        fake("systemctl", "");
        fake("tar", "");
        fake("quorated", "");
        fake("crm", "[ \"$4\" != add ] || echo '{\"awaited\":[{\"node\":\"n3\",\"kind\":\"node\","
                + "\"number\":3,\"log\":\"192.0.2.3:7480\",\"heartbeats\":[\"192.0.2.3:7481\"]}]}'");
    }

    /** A program that logs its node and arguments, then runs a script. */
    public void fake(String program, String then) throws IOException {
        script("bin/" + program, "echo \"$NODE: " + program + " $*\" >>\"$TEST/calls\"\n" + then);
    }

    private void script(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, "#!/bin/sh\n" + text + "\n"),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** No other daemon is reached, unless a test gives its answer. */
    private FakeDaemon.Answer reply(FakeDaemon.Request request) {
        if (unanswered.stream().anyMatch(request.line()::endsWith)) {
            return new FakeDaemon.Answer(0, "");
        }
        var path = "/v1/cluster/errand";
        return request.line().endsWith(path) && !answers.containsKey(path)
                ? new FakeDaemon.Answer(503, "{\"problems\":[]}")
                : FakeDaemon.Answer.ok(answer(request));
    }

    private String answer(FakeDaemon.Request request) {
        var path = request.line().replaceAll("^\\S+ |\\?.*", "");
        return answers.getOrDefault(path, switch (path) {
            case "/v1/status" -> status;
            case "/v1/cib" -> Json.object().put("version", 7)
                    .put("configuration", ConfigurationJson.json(configuration)).done().line();
            case "/v1/edit" -> edit(json(request.body()));
            case "/v1/history/events" -> """
                    {"omitted":0,"events":[{"index":1,"at":"2026-01-01T00:00:00Z","kind":"transition",
                     "transition":12,"text":"start ip on n1"}]}""";
            case "/v1/wait" -> "{\"ended\":\"holds\"}";
            case "/v1/why" -> "{\"nodes\":[{\"node\":\"n1\",\"score\":\"101\"}]}";
            case "/v1/resource/move" -> "{\"ended\":\"moved\",\"to\":\"n2\"}";
            case "/v1/resource/forget" -> "{\"ended\":\"settled\"}";
            case "/v1/cluster/stop", "/v1/cluster/restart" -> "{\"ended\":\"left\"}";
            case "/v1/resource/restart" -> "{\"ended\":\"restarted\"}";
            case "/v1/agent/command" ->
                Json.object().put("exit", 0).put("out", CIB).put("error", "").done().line();
            default -> "{\"problems\":[],\"warnings\":[]}";
        });
    }

    private String edit(JsonAt body) {
        var edits = ConfigurationJson.edits(body.field("edits"));
        var result = (EditResult.Edited) ConfigurationEdits.apply(configuration, edits);
        configuration = result.configuration();
        return "{\"version\":8}";
    }

    public static JsonAt json(String text) {
        return JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** From now on the shell works on a CIB file with this configuration. */
    public Path useFile(String text) throws IOException {
        var parsed = CrmLanguage.parse(text, AgentKnowledge.NONE).configuration();
        var cib = Element.of("cib", "epoch", "1", "validate-with", "pacemaker-3.9")
                .withChildren(List.of(ConfigurationCib.element(parsed), Element.of("status")));
        var file = Files.writeString(folder.resolve("cib.xml"), CibXml.write(cib));
        environment.put("CIB_file", file.toString());
        return file;
    }

    /** Runs one shell to its end. */
    public ExitStatus run(Function<Shell, ExitStatus> work) {
        screen.out.clear();
        screen.err.clear();
        var options = new ShellOptions(flags, limit, "", null, null,
                UserPreferences.in(folder.resolve("crm.conf")));
        var place = new DaemonPlace(settings, daemon.socket(), folder.resolve("log"),
                Optional.ofNullable(environment.get("CIB_file")).map(Path::of));
        var none = folder.resolve("none");
        var agents = new Folders(folder.resolve("ocf"), none, none, none, none, none);
        try (var session = new Session(screen, options, place, () -> LocalAgents.in(agents), environment)) {
            var shell = new Shell(session);
            return work.apply(shell).and(shell.leave());
        }
    }

    /** The output of lines that must succeed. */
    public String ok(String lines) {
        assertThat(run(shell -> shell.runAll(lines))).as("%s: %s", lines, screen.err)
                .isEqualTo(ExitStatus.DONE);
        return String.join("\n", screen.out);
    }

    /** The errors of lines that must fail. */
    public String refused(String lines) {
        assertThat(run(shell -> shell.runAll(lines))).as(lines).isNotEqualTo(ExitStatus.DONE);
        return String.join("\n", screen.err);
    }

    /** The printed configuration, one object to a line. */
    public String shown() {
        return ok("configure show").replaceAll(" \\\\\n\\s*", " ");
    }

    /** The calls that the fake programs logged, without the settings option. */
    public List<String> calls() throws IOException {
        return Files.readString(folder.resolve("calls")).replace(" --settings " + settings, "")
                .replace(folder.toString(), "").lines().toList();
    }

    @Override
    public void close() throws IOException {
        daemon.close();
    }
}
