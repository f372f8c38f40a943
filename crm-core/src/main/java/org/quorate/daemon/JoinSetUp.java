package org.quorate.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.codec.CodecException;
import org.quorate.codec.SavedFile;
import org.quorate.codec.SettingValue;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.model.text.OptionParser;

/**
 * {@code quorated setup --join}: makes the keys, certificate, voter identity and settings for one more node
 * of a running cluster. It runs where the cluster was set up.
 */
final class JoinSetUp {

    static final String HELP = """

            quorated setup --join NODE --number N --out DIR node|arbiter LOG-ADDRESS HEARTBEAT-ADDRESS...

              Makes DIR/NODE for one more voter of the cluster whose folders, with ca/, lie in DIR; the
              command is shown by 'crm cluster add' and 'crm cluster replace'. Takes --run and --log too.
            """;

    private final PrintStream out;
    private final PrintStream err;
    private final List<String> problems = new ArrayList<>();
    private final List<String> place = new ArrayList<>();
    private String name = "";
    private String target = "";
    private String run = SetUp.DEFAULT_RUN;
    private String log = SetUp.DEFAULT_LOG;
    private int number = 1;

    JoinSetUp(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    int run(List<String> args) {
        read(args);
        if (!NodeName.isValid(name)) {
            problems.add("'" + name + "' is not a node name");
        }
        if (target.isEmpty()) {
            problems.add("--out DIR is missing: the folder in which the cluster was set up");
        }
        checkPlace();
        if (!problems.isEmpty()) {
            problems.forEach(problem -> err.println("quorated setup: " + problem));
            err.println("Try 'quorated setup --help'.");
            return Quorated.USAGE;
        }
        try {
            make(new NodeName(name));
            return 0;
        } catch (IOException | CodecException e) {
            err.println("quorated setup: " + e.getMessage());
            return Quorated.REFUSED;
        }
    }

    private void read(List<String> args) {
        var given = new OptionParser().value("join").value("number").value("out").value("run").value("log")
                .parseLeniently(args);
        problems.addAll(given.problems());
        place.addAll(given.words());
        name = given.text("join").orElse("");
        target = given.text("out").orElse("");
        run = given.text("run").orElse(SetUp.DEFAULT_RUN);
        log = given.text("log").orElse(SetUp.DEFAULT_LOG);
        var text = given.text("number").orElse("1");
        if (text.matches("[1-9]\\d{0,5}")) {
            number = Integer.parseInt(text);
        } else {
            problems.add("--number " + text + " is not the number of a voter");
        }
    }

    private void checkPlace() {
        if (place.size() < 3 || !List.of("node", "arbiter").contains(place.getFirst())) {
            problems.add("expected: node|arbiter LOG-ADDRESS HEARTBEAT-ADDRESS...");
            return;
        }
        var addresses = new ArrayList<HostPort>();
        for (var address : place.subList(1, place.size())) {
            var read = SetUpCheck.read(address, 0);
            read.place().filter(at -> at.port() > 0).ifPresentOrElse(addresses::add, () -> problems
                    .add(read.problem().isEmpty() ? "'" + address + "' has no port" : read.problem()));
        }
        if (NodeName.isValid(name) && addresses.size() == place.size() - 1) {
            problems.addAll(SetUpCheck.problems(new TreeMap<>(Map.of(new NodeName(name),
                    new SetUpCheck.Place(addresses.getFirst(), addresses.subList(1, addresses.size()))))));
        }
    }

    private void make(NodeName node) throws IOException {
        var folder = Path.of(target);
        var other = otherNode(folder, node).orElseThrow(() -> new IOException("in " + folder
                + " there is no folder of a node of the cluster, with cluster.key and quorated.conf"));
        var setup = new ClusterSetup(folder);
        var settings = settings(node,
                withCurrentPeers(Files.readAllLines(setup.folder(other).resolve("quorated.conf")), folder));
        if (settings.stream().filter(JoinSetUp::isPeer).map(JoinSetUp::addresses).distinct().count() > 1) {
            throw new IOException("the nodes in " + setup.folder(other).resolve("quorated.conf")
                    + " have another number of links; copy a running node's peer lines there");
        }
        setup.join(node, number, other);
        Files.write(setup.folder(node).resolve("quorated.conf"), settings);
        out.println("voter " + number + " of node " + node + ": " + setup.folder(node));
        out.println("Copy it to " + node + " as /etc/quorate, then there: crm cluster start");
    }

    /** {@code crm cluster init} leaves its folder beside a node's settings, which follow the voters. */
    private static List<String> withCurrentPeers(List<String> lines, Path folder) throws IOException {
        var live = folder.toAbsolutePath().normalize().resolveSibling("quorated.conf");
        if (!folder.toAbsolutePath().normalize().endsWith("setup") || !Files.isReadable(live)) {
            return lines;
        }
        return Stream.concat(lines.stream().filter(line -> !isPeer(line)),
                SavedFile.of(Files.readAllBytes(live)).settings().stream().filter(JoinSetUp::isPeer))
                .toList();
    }

    private static boolean isPeer(String line) {
        return line.strip().startsWith("peer.");
    }

    private static int addresses(String peer) {
        return SettingValue.plain(peer.substring(peer.indexOf('=') + 1).strip()).split("\\s+", -1).length - 1;
    }

    private static Optional<NodeName> otherNode(Path folder, NodeName except) throws IOException {
        try (var folders = Files.list(folder)) {
            return folders.filter(each -> Files.isReadable(each.resolve("cluster.key"))
                    && Files.isReadable(each.resolve("quorated.conf")))
                    .map(each -> String.valueOf(each.getFileName())).sorted().filter(NodeName::isValid)
                    .map(NodeName::new).filter(each -> !each.equals(except)).findFirst();
        }
    }

    /** Copies another node's settings and replaces the node-specific ones. */
    private List<String> settings(NodeName node, List<String> ofOther) {
        var lines = new ArrayList<String>();
        for (var line : ofOther) {
            var key = line.contains("=") ? line.substring(0, line.indexOf('=')).strip() : "";
            switch (key) {
                case "node" -> lines.add("node = " + node);
                case "run" -> lines.add("run = " + run.replace("%n", node.value()));
                case "log" -> lines.add("log = " + log.replace("%n", node.value()));
                default -> {
                    if (!key.equals("peer." + node)) {
                        lines.add(line);
                    }
                }
            }
        }
        lines.add("peer." + node + " = " + String.join(" ", place));
        return lines;
    }
}
