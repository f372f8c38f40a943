package org.quorate.crmsh.commands.cluster;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.hosts.NodeSettings;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.language.TextDiff;
import org.quorate.model.text.OptionParser;

/** {@code cluster run}, {@code copy}, {@code diff}, {@code enable} and {@code disable}. */
final class RemoteCommands {

    private final Session session;

    RemoteCommands(Session session) {
        this.session = session;
    }

    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("run", "<command> [<node> ...]", Arity.atLeast(1), this::run),
                ShellCommand.of("copy", "<file> [<node> ...]", Arity.atLeast(1), this::copy),
                ShellCommand.of("diff", "<file> [--checksum] [<node> ...]", Arity.atLeast(1), this::diff)
                        .withJson(),
                ShellCommand.of("enable", "[--all|<node> ...]", Arity.ANY,
                        words -> systemctl("enable", words)),
                ShellCommand.of("disable", "[--all|<node> ...]", Arity.ANY,
                        words -> systemctl("disable", words)));
    }

    private void run(Arguments arguments) {
        var hosts = new Hosts(session);
        hosts.report(hosts.runOnAll(hosts.nodes(arguments.from(1)), arguments.text(0)));
    }

    private void systemctl(String verb, Arguments arguments) {
        var options = arguments.options(new OptionParser().flag("all"));
        var hosts = new Hosts(session);
        var nodes = ClusterServices.namesNodes(options)
                ? hosts.nodes(options.words())
                : List.of(hosts.self());
        hosts.report(hosts.runOnAll(nodes, Hosts.line("systemctl", verb, "quorated")));
    }

    private void copy(Arguments arguments) {
        var path = absolute(arguments.text(0));
        var own = absolute(session.place().settings().toString());
        var data = NodeSettings.read(own).values().getOrDefault("data", "data");
        if (Stream.of(own.toString(), data, "node.pem", "node-key.pem", "keyring").map(own::resolveSibling)
                .anyMatch(each -> each.startsWith(path) || path.startsWith(each))) {
            throw Refusal.because(path + " holds this node's identity or log, which no other node may have");
        }
        var hosts = new Hosts(session);
        var others = hosts.nodes(arguments.from(1)).stream().filter(node -> !node.equals(hosts.self()))
                .toList();
        var folder = String.valueOf(path.getParent());
        var archive = hosts
                .run(hosts.self(), Hosts.line("tar", "-C", folder, "-cf", "-", "./" + path.getFileName()))
                .orRefuse();
        hosts.report(hosts.runOnAll(others,
                Hosts.line("mkdir", "-p", folder) + " && " + Hosts.line("tar", "-C", folder, "-xpf", "-"),
                archive.bytes()));
    }

    /** Compares with the first node. One named node is compared with this one. */
    private void diff(Arguments arguments) {
        var options = arguments.options(new OptionParser().flag("checksum"));
        var words = options.words();
        if (words.isEmpty()) {
            throw Refusal.usage("diff: the file is missing");
        }
        var hosts = new Hosts(session);
        var nodes = new LinkedHashSet<>(hosts.nodes(words.subList(1, words.size())));
        if (words.size() <= 2) {
            nodes.addFirst(hosts.self());
        }
        var results = hosts.runOnAll(List.copyOf(nodes), Hosts.line(
                options.has("checksum") ? "sha256sum" : "cat", absolute(words.getFirst()).toString()));
        Hosts.refuseFailures(results);
        var first = results.getFirst();
        var lines = new ArrayList<String>();
        for (var result : results) {
            if (options.has("checksum")) {
                lines.add(result.host() + ": " + result.text().strip());
            } else if (!Arrays.equals(first.bytes(), result.bytes())) {
                lines.addAll(List.of("--- " + first.host(), "+++ " + result.host()));
                lines.addAll(TextDiff.lines(first.text(), result.text()));
            }
        }
        if (arguments.wantsJson()) {
            session.say("diff", Json.texts(lines));
        } else {
            lines.forEach(session::say);
        }
    }

    private static Path absolute(String file) {
        return Path.of(file).toAbsolutePath().normalize();
    }
}
