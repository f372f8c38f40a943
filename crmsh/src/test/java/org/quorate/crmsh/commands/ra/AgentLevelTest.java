package org.quorate.crmsh.commands.ra;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.language.Lexer;

/** Tests {@code crm ra} on a machine without a daemon. */
class AgentLevelTest {

    /** A service that runs sleep and keeps its state in a file. A zombie process counts as dead. */
    private static final String SERVICE = """
            alive() { grep -sq '^State:[^Z]*$' "/proc/$(cat "$pid" 2>/dev/null || echo none)/status"; }
            begin() { alive || { sleep 1000 >/dev/null 2>&1 & echo $! >"$pid"; }; }
            end() { ! alive || kill "$(cat "$pid")"; while alive; do :; done; rm -f "$pid"; }
            """;
    private static final String METADATA = """
            meta-data) cat <<END
            <resource-agent name="Web" version="1.0"><version>1.1</version>
            <longdesc lang="en">Serves pages.
            </longdesc><shortdesc lang="en">A web server</shortdesc>
            <parameters><parameter name="port" required="1"><longdesc>Where it listens.</longdesc>
            <shortdesc>port</shortdesc><content type="integer"/></parameter>
            <parameter name="user"><shortdesc>as whom</shortdesc><content type="string" default="www"/>
            </parameter></parameters>
            <actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
            <action name="monitor" timeout="10s" interval="10s"/><action name="meta-data" timeout="5s"/>
            <action name="validate-all" timeout="5s"/></actions></resource-agent>
            END
            ;;
            validate-all) [ "$OCF_RESKEY_port" != 0 ] || { echo "ocf-exit-reason:no port 0" >&2; exit 6; };;
            """;

    @TempDir
    private Path folder;

    private final Transcript screen = new Transcript();
    private Session session;

    @BeforeEach
    void open() throws IOException {
        file("ocf/resource.d/heartbeat/Web", "case $1 in " + METADATA
                + "start) begin;; stop) end;; monitor) alive || exit 7;; *) exit 3;; esac");
        file("etc/init.d/web", "case $1 in start) begin;; stop) end;; status) alive || exit 3;; esac");
        session = session(Set.of());
    }

    private Session session(Set<ShellOptions.Flag> flags) {
        var folders = new Folders(folder.resolve("ocf"), folder.resolve("ours"), folder.resolve("helpers"),
                folder.resolve("sbin"), folder.resolve("unused"), folder.resolve("unused"),
                folder.resolve("etc"));
        return new Session(screen, new ShellOptions(flags, ShellOptions.LIMIT, "", null, null),
                DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of()),
                () -> LocalAgents.in(folders));
    }

    private void file(String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\npid=" + folder + "/service.pid\n" + SERVICE + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void close() {
        session.close();
        assertThat(folder.resolve("unused")).doesNotExist();
    }

    private ExitStatus run(String line) {
        return new Shell(session).run(Lexer.lex(line).lines().getFirst());
    }

    @Test
    void listsClassesProvidersAndTypes() {
        assertThat(run("ra classes")).isEqualTo(ExitStatus.DONE);
        assertThat(screen.out).contains("lsb", "ocf / heartbeat", "service");
        screen.out.clear();

        run("ra list ocf heartbeat");
        run("ra list lsb");
        run("ra providers Web");

        assertThat(screen.out).containsExactly("Web", "web", "heartbeat");
    }

    @Test
    void refusesUnknownNamesAndSuggestsTheNearest() {
        assertThat(run("ra list ocd")).isEqualTo(ExitStatus.REFUSED);
        run("ra list ocf hartbeat");
        run("ra providers Wep");
        run("ra info Wep");

        assertThat(screen.err).containsExactly("error: there is no class 'ocd'; did you mean 'ocf'?",
                "error: class ocf has no provider 'hartbeat' here; did you mean 'heartbeat'?",
                "error: no provider of class ocf has an agent 'Wep' here; did you mean 'Web'?",
                "error: there is no agent 'Wep' here; did you mean 'Web'?");
    }

    @Test
    void showsAgentMetadata() {
        run("ra info Web");
        var text = String.join("\n", screen.out);
        screen.out.clear();
        run("ra meta Web ocf heartbeat");

        assertThat(text).isEqualTo("""
                A web server (ocf:heartbeat:Web)

                Serves pages.

                Parameters (*: required, []: default):

                port* (integer): port
                    Where it listens.

                user (string, [www]): as whom

                Operations' defaults (advisory minimum):

                    start         timeout=20s
                    stop          timeout=20s
                    monitor       timeout=10s interval=10s
                    meta-data     timeout=5s
                    validate-all  timeout=5s""");
        assertThat(String.join("\n", screen.out)).isEqualTo(text);
    }

    @Test
    void validatesParameters() {
        assertThat(run("ra validate Web port=80")).isEqualTo(ExitStatus.DONE);
        assertThat(run("ra validate Web port=0")).isEqualTo(ExitStatus.REFUSED);
        run("ra validate Web prt=80 uzer=x");
        run("ra validate Web port");

        assertThat(screen.out).containsExactly("ocf:heartbeat:Web: the parameters are valid on this machine");
        assertThat(screen.err).contains(
                "error: ocf:heartbeat:Web: no port 0 (not configured; validate-all exited with 6)",
                "error: 'port' is not a parameter: write NAME=VALUE")
                .anyMatch(line -> line.contains("'prt'") && line.contains("did you mean 'port'"))
                .anyMatch(line -> line.contains("'uzer'"));
    }

    @Test
    void testsTheLifecycleOfAnAgent() {
        assertThat(run("ra test Web port=80")).as("%s", screen.err).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).contains("  ok     meta-data", "  ok     validate-all", "  ok     start again",
                "  ok     monitor when killed", "  ok     stop again", "  ok     monitor after stop");
        assertThat(screen.out.getLast()).startsWith("nothing is wrong in ");
        assertThat(folder.resolve("service.pid")).doesNotExist();
    }

    @Test
    void reportsAgentDefects() throws IOException {
        file("ocf/resource.d/heartbeat/Web", "case $1 in " + METADATA
                + "start) begin;; stop) alive || { echo 'not there' >&2; exit 1; }; end;;"
                + " monitor) alive || exit 7;; esac");

        assertThat(run("ra test Web port=80")).isEqualTo(ExitStatus.REFUSED);

        assertThat(screen.out).contains("  WRONG  stop when killed", "  WRONG  stop again");
        assertThat(String.join(" ", screen.out)).contains("it exited with 1 (not there)");
        assertThat(screen.err).singleElement().asString().endsWith(" steps failed");
    }

    @Test
    void findsNothingWrongWithAnInitScriptThatKeepsTheRules() {
        assertThat(run("ra lsb-check web")).as("%s", screen.err).isEqualTo(ExitStatus.DONE);

        assertThat(screen.out).contains("lsb:web", "  ok     status before start",
                "  ok     status when killed",
                "  ok     status after stop");
    }

    @Test
    void findsAStatusThatCannotFail() throws IOException {
        file("etc/init.d/web", "case $1 in start) begin;; stop) end;; status) echo fine;; esac");

        run("ra lsb-check web");
        assertThat(screen.out).contains("  WRONG  status before start").hasSizeGreaterThan(2)
                .noneMatch(line -> line.contains("  start"));
        screen.out.clear();
        session.close();
        session = session(Set.of(ShellOptions.Flag.FORCE));
        run("ra lsb-check web");

        assertThat(screen.out).contains("  WRONG  status when killed", "  WRONG  status after stop");
        assertThat(String.join(" ", screen.out).replaceAll(" +", " ")).contains("its status cannot fail");
    }

    @Test
    void killsProcessesLeftAfterStop() throws IOException {
        file("etc/init.d/web", "case $1 in start) begin;; stop) cp \"$pid\" \"$pid.kept\" 2>/dev/null;"
                + " rm -f \"$pid\";; status) alive || exit 3;; esac");

        run("ra lsb-check web");

        assertThat(screen.out).contains("  WRONG  nothing left");
        var status = Path.of("/proc", Files.readString(folder.resolve("service.pid.kept")).strip(), "status");
        assertThat(Files.exists(status) ? Files.readString(status) : "State:\tZ").contains("State:\tZ");
    }
}
