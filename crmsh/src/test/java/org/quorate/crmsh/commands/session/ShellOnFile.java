package org.quorate.crmsh.commands.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.cib.ConfigurationCib;
import org.quorate.codec.CibXml;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.Shell;
import org.quorate.crmsh.commands.Transcript;
import org.quorate.executor.folders.ExecutorSettings.Folders;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;

/** Shells on one CIB file. Its agents, shadow CIBs and preferences all live in one temporary folder. */
public final class ShellOnFile implements AutoCloseable {

    private static final String DUMMY = """
            #!/bin/sh
            case $1 in
            meta-data) echo '<resource-agent name="Dummy" version="1"><version>1.1</version><parameters>
            <parameter name="fake"><content type="string"/></parameter></parameters><actions>
            <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
            <action name="monitor" timeout="20s" interval="10s"/><action name="meta-data" timeout="5s"/>
            <action name="validate-all" timeout="5s"/></actions></resource-agent>';;
            validate-all) [ "$OCF_RESKEY_fake" != bad ] || { echo ocf-exit-reason:bad fake >&2; exit 6; };;
            start) touch "$0.runs";;
            stop) rm -f "$0.runs";;
            monitor) [ -e "$0.runs" ] || exit 7;;
            *) exit 3;;
            esac
            """;

    public final Transcript screen = new Transcript();
    public final Map<String, String> environment = new HashMap<>();
    public final Path file;
    private final Path folder;
    private final List<Session> sessions = new ArrayList<>();

    public ShellOnFile(Path folder, String configuration) throws IOException {
        this.folder = Files.createDirectories(folder);
        var parsed = CrmLanguage.parse(configuration, AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        file = Files.writeString(folder.resolve("cib.xml"),
                CibXml.write(ConfigurationCib.cib(parsed.configuration())));
        List.of("CIB_shadow_dir", "XDG_CONFIG_HOME", "XDG_STATE_HOME", "HOME")
                .forEach(name -> environment.put(name, folder.toString()));
        environment.put("CIB_file", file.toString());
    }

    public static LocalAgents agents(Path folder) {
        var none = folder.resolve("none");
        return LocalAgents.in(new Folders(folder.resolve("ocf"), none, none, none, none, none, none));
    }

    public void installDummies() throws IOException {
        for (var provider : List.of("heartbeat", "pacemaker")) {
            var agent = Files.createDirectories(folder.resolve("ocf/resource.d/" + provider))
                    .resolve("Dummy");
            Files.setPosixFilePermissions(Files.writeString(agent, DUMMY),
                    PosixFilePermissions.fromString("rwx------"));
        }
    }

    public Shell open(ShellOptions.Flag... flags) {
        var none = Optional.of(folder.resolve("none"));
        var options = new ShellOptions(Set.of(flags), ShellOptions.LIMIT, "", null, null);
        sessions.add(new Session(screen, options.withPreferences(UserPreferences.of(environment)),
                DaemonPlace.find(none, none, environment), () -> agents(folder), environment));
        return new Shell(sessions.getLast());
    }

    /** Runs a script in a new shell. */
    public ExitStatus run(String script, ShellOptions.Flag... flags) {
        screen.out.clear();
        screen.err.clear();
        var shell = open(flags);
        return shell.runAll(script).and(shell.leave());
    }

    /** Runs a script that must succeed, and returns its output with each object on one line. */
    public String output(String script) {
        assertThat(run(script)).as("%s", screen.err).isEqualTo(ExitStatus.DONE);
        return String.join("\n", screen.out).replace(" \\\n\t", " ");
    }

    public String errors() {
        return String.join("\n", screen.err);
    }

    @Override
    public void close() {
        sessions.forEach(Session::close);
    }
}
