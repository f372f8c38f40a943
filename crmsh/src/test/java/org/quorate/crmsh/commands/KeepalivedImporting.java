package org.quorate.crmsh.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** Imports the files of n1 and n2 with the shell, and simulates what it prints. */
public abstract class KeepalivedImporting {

    public static final String CHECK = """
            vrrp_script chk_web {
                script "killall -0 nginx"   # cheaper than pidof
                interval 2
                %s
            }
            """;

    public final Transcript screen = new Transcript();

    @TempDir
    public Path folder;

    public ExitStatus crm(String... words) {
        screen.out.clear();
        screen.err.clear();
        return new Shell(new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.of(Path.of("/none")), Map.of())))
                .run(Lexer.words(List.of(words)));
    }

    public String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    public static String instance(String state, int priority, String more) {
        return """
                ! Configuration File for keepalived
                vrrp_instance VI_1 {
                    state %s
                    interface eth0
                    virtual_router_id 51
                    priority %d
                    virtual_ipaddress {
                        10.0.0.9/24
                    }
                    %s
                }
                """.formatted(state, priority, more);
    }

    public void runImport(String first, String second) throws IOException {
        assertThat(
                crm("import", "keepalived", "n1=" + file("n1.conf", first), "n2=" + file("n2.conf", second)))
                .as("%s", screen.err).isEqualTo(ExitStatus.DONE);
    }

    /** Simulates the imported configuration, with the given node attributes as the results of its checks. */
    String simulateWith(String... attributes) throws IOException {
        var configuration = String.join("\n", screen.out) + "\nproperty fencing-enabled=false\n";
        for (var node : List.of("n1", "n2")) {
            var said = Arrays.stream(attributes).filter(each -> each.startsWith(node + " "))
                    .map(each -> each.substring(3)).toList();
            configuration = configuration.replace("node " + node + "\n",
                    "node " + node + " attributes link-eth0=1 " + String.join(" ", said) + "\n");
        }
        var state = folder.resolve("state.xml").toString();
        var words = new ArrayList<>(
                List.of("simulate", "--input", file("taken.crm", configuration), "--save", state));
        assertThat(crm(words.toArray(String[]::new))).as("%s\n%s", screen.err, configuration)
                .isEqualTo(ExitStatus.DONE);
        return state;
    }

    boolean isAt(String resource, String node) {
        return screen.out.stream().anyMatch(line -> line.strip().matches(resource + " +Started on " + node));
    }
}
