package org.quorate.crmsh.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.session.ExitStatus;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.language.Lexer;

/** The base of the {@code crm simulate} tests: sample configurations in a temporary folder. */
abstract class SimulateFixture {

    static final String CONFIGURATION = """
            node n1
            node n2
            primitive web ocf:quorate:Dummy op monitor interval=10s
            location l web 10: n1
            property fencing-enabled=false
            """;

    static final String DATABASE = """
            node alice
            node bob
            primitive drbd ocf:linbit:drbd params drbd_resource=r0 \\
                op monitor interval=15s role=Promoted op monitor interval=30s role=Unpromoted
            primitive fs Filesystem params device="/dev/drbd0" directory="/srv" fstype=xfs
            primitive db systemd:postgresql op monitor interval=20s
            primitive vip IPaddr2 params ip=192.0.2.10 op monitor interval=10s
            clone data drbd meta promotable=true promoted-max=1 clone-max=2 notify=true
            group service fs db vip
            colocation service-with-data inf: service data:Promoted
            order data-before-service Mandatory: data:promote service:start
            location data-likes-alice data role=Promoted 50: alice
            property fencing-enabled=false
            """;

    final Transcript screen = new Transcript();

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(file("cluster.crm"), CONFIGURATION);
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    ExitStatus simulate(String... words) {
        return simulate(Path.of("/none"), words);
    }

    ExitStatus simulate(Path socket, String... words) {
        screen.out.clear();
        var line = new ArrayList<>(List.of("simulate"));
        line.addAll(List.of(words));
        var shell = new Shell(new Session(screen, ShellOptions.NONE,
                DaemonPlace.find(Optional.empty(), Optional.of(socket), Map.of())));
        return shell.run(Lexer.words(line));
    }

    /** Simulates starting the configuration, and returns the path of the resulting CIB. */
    String started() {
        simulate("--input", file("cluster.crm").toString(), "--save", file("started.xml").toString());
        return file("started.xml").toString();
    }
}
