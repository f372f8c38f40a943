package org.quorate.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.quorate.daemon.process.Program;
import org.quorate.daemon.process.RunLock;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.SettingsFile;
import org.quorate.membership.LogStartFailed;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.membership.setup.VoterMarker;
import org.quorate.model.text.OptionParser;

/**
 * Implements {@code quorated rejoin} for a node whose data folder is lost or damaged. It moves the folder
 * aside and creates an empty one, with which the node returns as a new voter. The node's keys and settings
 * must still exist.
 */
final class Rejoin {

    private static final String HELP = """
            quorated rejoin --number N [--settings FILE]

              Lets this node, whose data folder is lost or damaged, return as voter number N of its cluster.
              'crm cluster replace NODE', typed on a running node, shows this command with the number.
              The old contents of the data folder are moved aside and never used again.
            """;

    private final PrintStream out;
    private final PrintStream err;
    private Path file = SettingsFile.DEFAULT;
    private int number;

    Rejoin(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    int run(List<String> args) {
        var given = new OptionParser().value("number").value("settings").flag("help").parseLeniently(args);
        if (given.has("help")) {
            out.print(HELP);
            return 0;
        }
        if (!given.problems().isEmpty()) {
            return usage(given.problems().getFirst());
        }
        if (!given.words().isEmpty()) {
            return usage("expected an option, got '" + given.words().getFirst() + "'");
        }
        file = given.text("settings").map(Path::of).orElse(file);
        number = given.text("number").filter(text -> text.matches("[1-9]\\d{0,5}")).map(Integer::parseInt)
                .orElse(0);
        if (number == 0) {
            return usage("--number N is missing; 'crm cluster replace NODE' on a running node shows it");
        }
        return switch (SettingsFile.read(file, Program.folder())) {
            case SettingsFile.Result.Wrong(var problems) -> {
                problems.forEach(problem -> err.println("quorated: " + problem));
                yield Quorated.REFUSED;
            }
            case SettingsFile.Result.Read(var settings, _) -> rejoin(settings);
        };
    }

    private int usage(String message) {
        err.println("quorated rejoin: " + message);
        err.println("Try 'quorated rejoin --help'.");
        return Quorated.USAGE;
    }

    private int rejoin(DaemonSettings settings) {
        try {
            refuseWhileItRuns(settings);
            var data = settings.folders().data().normalize();
            var before = marker(data);
            if (before.isPresent() && before.get().number() >= number) {
                return refused(
                        data + " already belongs to voter " + before.get().number()
                                + ", not to a voter before "
                                + number);
            }
            if (before.isPresent() && !before.get().node().equals(settings.node())) {
                return refused(
                        data + " belongs to node " + before.get().node() + ", not to " + settings.node());
            }
            var aside = data.resolveSibling(data.getFileName() + ".before-" + number);
            // The cluster is read from the marker or, if that is lost too, from the CA certificate.
            var cluster = before.isPresent()
                    ? before.get().cluster()
                    : ClusterSetup.clusterOf(file.toAbsolutePath().resolveSibling(""));
            var kept = ClusterSetup.rejoin(data, VoterMarker.joining(cluster, settings.node(), number),
                    aside);
            out.println("node " + settings.node() + " returns as voter " + number
                    + (Files.exists(kept) ? "; its old data is in " + kept : ""));
            out.println("Now: crm cluster start");
            return 0;
        } catch (IOException e) {
            return refused(String.valueOf(e.getMessage()));
        }
    }

    private int refused(String why) {
        err.println("quorated rejoin: " + why);
        return Quorated.REFUSED;
    }

    private static void refuseWhileItRuns(DaemonSettings settings) throws IOException {
        Files.createDirectories(settings.folders().run());
        var lock = RunLock.take(settings.folders().run())
                .orElseThrow(() -> new IOException("quorated runs on this node, and its data is in use: type"
                        + " 'crm cluster stop' first"));
        lock.channel().close();
    }

    private static Optional<VoterMarker> marker(Path data) {
        try {
            return Optional.of(VoterMarker.read(data));
        } catch (LogStartFailed e) {
            return Optional.empty();
        }
    }
}
