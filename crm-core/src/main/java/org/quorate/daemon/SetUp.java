package org.quorate.daemon;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.membership.HostPort;
import org.quorate.membership.NodeName;
import org.quorate.membership.setup.ClusterSetup;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.Printable;

/**
 * {@code quorated setup}: makes keys, certificates, voter identities and settings for every node of a new
 * cluster.
 */
final class SetUp {

    static final String DEFAULT_RUN = "/run/quorate";
    static final String DEFAULT_LOG = "/var/log/quorate/quorated.log";

    private static final int DEFAULT_PORT = 7480;
    private static final int MOST_PORT = 65_534;

    private static final String HELP = """
            quorated setup --cluster NAME --out DIR NODE=HOST[,HOST2...]... [--arbiter NODE=HOST[,...]]

              Makes DIR/NODE for every node: settings (quorated.conf), cluster key, certificates, and the data
              folder with the identity of its voter. Copy each to its machine, as /etc/quorate. \
              Keep DIR/ca off
              the nodes. Each further host of a node adds a heartbeat link.

              --port N       TCP port of the log, default 7480; heartbeats take UDP port N+1
              --run DIR      run folder (on tmpfs), default /run/quorate; may hold %n for the node's name
              --log FILE     the daemon's log, default /var/log/quorate/quorated.log; may hold %n
              --insecure     no TLS and a key that everyone knows: for tests
            """;

    private final PrintStream out;
    private final PrintStream err;
    private final List<String> problems = new ArrayList<>();
    private final SortedMap<NodeName, String> peers = new TreeMap<>();
    private final SortedMap<NodeName, SetUpCheck.Place> places = new TreeMap<>();
    private String cluster = "";
    private String target = "";
    private String run = DEFAULT_RUN;
    private String log = DEFAULT_LOG;
    private String security = "tls";
    private int port = DEFAULT_PORT;

    SetUp(PrintStream out, PrintStream err) {
        this.out = out;
        this.err = err;
    }

    int run(List<String> args) {
        if (args.contains("--help")) {
            out.print(HELP + JoinSetUp.HELP);
            return 0;
        }
        if (args.stream().anyMatch(arg -> arg.matches("--join(=.*)?"))) {
            return new JoinSetUp(out, err).run(args);
        }
        read(args);
        if (cluster.isEmpty()) {
            problems.add("--cluster NAME is missing");
        }
        if (target.isEmpty()) {
            problems.add("--out DIR is missing");
        }
        if (peers.isEmpty() && problems.isEmpty()) {
            problems.add("no node given: NODE=HOST, for example n1=10.0.0.1");
        }
        for (var text : List.of(cluster, target, run, log)) {
            if (!Printable.line(text).equals(text)) {
                problems.add("'" + Printable.line(text) + "' has a character that cannot be shown");
            }
        }
        problems.addAll(SetUpCheck.problems(places));
        if (problems.isEmpty() && peers.values().stream().allMatch(peer -> peer.startsWith("arbiter"))) {
            problems.add("an arbiter runs no service: give at least one node");
        }
        if (!problems.isEmpty()) {
            problems.forEach(problem -> err.println("quorated setup: " + problem));
            err.println("Try 'quorated setup --help'.");
            return Quorated.USAGE;
        }
        return make();
    }

    private void read(List<String> args) {
        var given = new OptionParser().flag("insecure").value("cluster").value("out").value("run")
                .value("log").value("port").value("arbiter").parseLeniently(args);
        problems.addAll(given.problems());
        cluster = given.text("cluster").orElse("");
        target = given.text("out").orElse("");
        run = given.text("run").orElse(DEFAULT_RUN);
        log = given.text("log").orElse(DEFAULT_LOG);
        security = given.has("insecure") ? "insecure" : "tls";
        given.text("port").ifPresent(this::port);
        given.words().forEach(host -> peer("node", host));
        given.all("arbiter").forEach(host -> peer("arbiter", host));
    }

    private void port(String value) {
        if (value.matches("\\d{1,5}") && Integer.parseInt(value) >= 1
                && Integer.parseInt(value) <= MOST_PORT) {
            port = Integer.parseInt(value);
        } else {
            problems.add("--port " + value + " is not a number from 1 to " + MOST_PORT);
        }
    }

    /** A host may name its own port: {@code 127.0.0.1:7500}. */
    private void peer(String role, String text) {
        var equals = text.indexOf('=');
        var name = equals < 0 ? text : text.substring(0, equals);
        if (equals < 0 || !NodeName.isValid(name) || equals + 1 == text.length()) {
            problems.add("'" + text + "' is not NODE=HOST");
            return;
        }
        var links = new ArrayList<HostPort>();
        for (var host : text.substring(equals + 1).split(",", -1)) {
            var read = SetUpCheck.read(host, port);
            read.place().ifPresentOrElse(links::add,
                    () -> problems.add("node " + name + ": " + read.problem()));
        }
        if (links.isEmpty()) {
            return;
        }
        var heartbeats = links.stream().map(link -> new HostPort(link.host(), link.port() + 1)).toList();
        var line = new StringBuilder(role).append(' ').append(links.getFirst());
        heartbeats.forEach(link -> line.append(' ').append(link));
        if (peers.put(new NodeName(name), line.toString()) != null) {
            problems.add("node " + name + " is given twice");
        }
        places.put(new NodeName(name), new SetUpCheck.Place(links.getFirst(), heartbeats));
    }

    private int make() {
        var folder = Path.of(target);
        var setup = new ClusterSetup(folder);
        try {
            var id = setup.make(new java.util.TreeSet<>(peers.keySet()));
            for (var node : peers.keySet()) {
                Files.writeString(setup.folder(node).resolve("quorated.conf"), settings(node));
            }
            out.println("cluster " + cluster + " (" + id + "): " + peers.keySet() + " under " + folder);
            SetUpCheck
                    .note(peers.size(), peers.values().stream().anyMatch(peer -> peer.startsWith("arbiter")))
                    .ifPresent(note -> err.println("quorated setup: note: " + note));
            out.println(
                    "Copy " + folder + "/NODE to each node as /etc/quorate, then there: crm cluster start");
            return 0;
        } catch (IOException e) {
            err.println("quorated setup: " + e.getMessage());
            return Quorated.REFUSED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Quorated.REFUSED;
        }
    }

    private String settings(NodeName node) {
        var text = new StringBuilder("""
                # Settings of quorated on this node. All else is in the cluster: crm configure show.
                # Paths are relative to the folder of this file.
                """);
        text.append("cluster = ").append(cluster).append('\n').append("node = ").append(node).append('\n');
        text.append("data = data\n");
        text.append("run = ").append(run.replace("%n", node.value())).append('\n');
        text.append("log = ").append(log.replace("%n", node.value())).append('\n');
        text.append("security = ").append(security).append('\n');
        text.append("\n# peer.NAME = node|arbiter LOG-ADDRESS HEARTBEAT-ADDRESS...\n");
        peers.forEach(
                (name, peer) -> text.append("peer.").append(name).append(" = ").append(peer).append('\n'));
        return text.toString();
    }
}
