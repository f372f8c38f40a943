package org.quorate.crmsh.commands.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.hosts.NodeSettings;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.PacemakerTools;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.FencingProof;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Printable;
import org.quorate.state.NodeStatus;
import org.quorate.status.NodeLine;

/** {@code crm node}: shows nodes, and takes them out of service and back. */
public final class NodeLevel implements Level {

    private final Session session;
    private final NodeAttributeCommands attributes;
    private final List<ShellCommand> commands;

    public NodeLevel(Session session) {
        this.session = session;
        this.attributes = new NodeAttributeCommands(session);
        commands = List.of(
                ShellCommand
                        .of("list", "[<node>]", Arity.of(0, 1), arguments -> print(arguments, this::headline))
                        .withJson(),
                ShellCommand
                        .of("show", "[<node>]", Arity.of(0, 1), arguments -> print(arguments, this::details))
                        .withJson(),
                ShellCommand.of("standby", "[--all|<node> ...] [reboot|forever]", Arity.ANY, this::standby),
                ShellCommand.of("online", "[--all|<node> ...]", Arity.ANY, this::online),
                ShellCommand.of("maintenance", "[<node>] [on|off]", Arity.of(0, 2), this::maintenance),
                ShellCommand.of("ready", "[<node>]", Arity.of(0, 1), arguments -> ready(arguments.texts())),
                ShellCommand.of("fence", "<node>", Arity.of(1, 1), this::fence),
                ShellCommand.of("confirm-dead", "<node>", Arity.of(1, 1), this::confirmDead)
                        .alias("clearstate"),
                ShellCommand.of("delete", "<node>", Arity.of(1, 1), new VoterCommands(session)::remove),
                ShellCommand.of("rename", "<node> <new name>", Arity.of(2, 2), NodeLevel::rename),
                ShellCommand.of("server", "[<node> ...]", Arity.ANY, this::server).withJson(),
                ShellCommand.of("attribute", "<node> show|set|delete [<name> [<value>]]", Arity.of(2, 4),
                        attributes::permanent).withJson(),
                ShellCommand.of("utilization", "<node> show|set|delete [<name> [<number>]]", Arity.of(2, 4),
                        attributes::utilization).withJson(),
                ShellCommand.of("status-attr", "<node> show|set|delete [<name> [<value>]]", Arity.of(2, 4),
                        attributes::ofStatus).withJson());
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private void print(Arguments arguments, Consumer<NodeLine> printer) {
        var status = arguments.wantsJson() ? session.clusterStatus() : session.status();
        arguments.texts().forEach(name -> KnownNames.node(status, name));
        var nodes = status.nodes().stream()
                .filter(node -> arguments.size() == 0 || arguments.has(node.name())).toList();
        if (arguments.wantsJson()) {
            session.say("nodes", Json.mapped(nodes));
        } else if (session.isOnFile()) {
            printFromFile(nodes.stream().map(NodeLine::name).toList());
        } else {
            nodes.forEach(printer);
        }
    }

    /** Prints nodes in crmsh's format: {@code n1(1): member(offline)}. */
    private void printFromFile(List<String> names) {
        var online = new PacemakerTools(session).nodeStates().stream()
                .filter(state -> !Set.of("offline", "0").contains(state.attribute("crmd", "0")))
                .map(state -> state.attribute("uname", "")).toList();
        for (var node : Workspace.read(session).configuration().nodes()) {
            var name = node.name().value();
            if (names.contains(name)) {
                session.say(name
                        + node.extras().attribute("id").filter(id -> !id.equals(name))
                                .map(id -> "(" + id + ")").orElse("")
                        + ": " + node.type() + (online.contains(name) ? "" : "(offline)"));
                node.attributes().values().forEach((key, value) -> session.say("\t" + key + "=" + value));
            }
        }
    }

    private void headline(NodeLine node) {
        session.say(node.name() + ": " + state(node));
    }

    static String state(NodeLine node) {
        var words = new ArrayList<String>();
        words.add(node.is(NodeStatus.Presence.MEMBER) ? "online" : node.presence());
        if (node.isStandby()) {
            words.add("standby");
        }
        if (node.isInMaintenance()) {
            words.add("maintenance");
        }
        if (node.isArbiter()) {
            words.add("arbiter");
        }
        var state = String.join(", ", words);
        return node.isLastKnown()
                ? (node.contact() == NodeLine.Contact.SILENT ? "not heard" : "heard")
                        + " (last known as " + state + ")"
                : state;
    }

    private void details(NodeLine node) {
        headline(node);
        node.life().ifPresent(life -> {
            life.since().ifPresent(since -> session
                    .say("\tsince " + since + ", incarnation " + life.incarnation()));
            life.isolation().ifPresent(kind -> session.say("\tisolation: " + EnumWords.word(kind)));
        });
        node.attributes().forEach((name, value) -> session.say("\t" + Printable.line(name + "=" + value)));
        node.transients().forEach(
                (name, value) -> session.say("\t" + Printable.line(name + "=" + value)
                        + " (until it leaves)"));
    }

    private static void rename(Arguments arguments) {
        throw Refusal.because("type this on " + arguments.text(0) + ": "
                + Hosts.line("crm", "cluster", "change-node", "--name", arguments.text(1)));
    }

    private void server(Arguments arguments) {
        var settings = NodeSettings.read(session.place().settings());
        session.sayLines(arguments, "servers",
                nodes(arguments.size() == 0 ? List.of("--all") : arguments.texts()).stream()
                        .map(node -> settings.host(node).orElse(node)).toList());
    }

    /** The named nodes, all for {@code --all}, or else this node. */
    private List<String> nodes(List<String> words) {
        var status = session.status();
        if (words.isEmpty()) {
            if (status.source().node().isEmpty()) {
                throw Refusal.usage("name the node: a CIB file has no local node");
            }
            return List.of(status.source().node());
        }
        if (words.equals(List.of("--all"))) {
            return status.nodeNames();
        }
        words.forEach(word -> KnownNames.node(status, word));
        return words;
    }

    private void standby(Arguments arguments) {
        var words = new ArrayList<>(arguments.texts());
        boolean isUntilReboot = words.remove("reboot");
        words.remove("forever");
        var nodes = nodes(words);
        if (isUntilReboot) {
            nodes.forEach(node -> attributes.setTransient(node, "standby", "on"));
        } else {
            attributes.set(nodes, "standby", "on");
        }
        session.waitIfAsked();
    }

    private void online(Arguments arguments) {
        var nodes = nodes(arguments.texts());
        var status = session.status();
        attributes.switchOff(nodes, "standby");
        for (var node : status.nodes()) {
            if (nodes.contains(node.name()) && node.transients().containsKey("standby")) {
                attributes.setTransient(node.name(), "standby", "");
            }
        }
        session.waitIfAsked();
    }

    private void maintenance(Arguments arguments) {
        var named = arguments.maybe(0).stream().toList();
        if (arguments.size() == 2
                && List.of("off", "false").contains(arguments.choice(1, "on", "off", "true", "false"))) {
            ready(named);
            return;
        }
        attributes.set(nodes(named), "maintenance", "true");
        session.waitIfAsked();
    }

    private void ready(List<String> named) {
        attributes.switchOff(nodes(named), "maintenance");
        session.waitIfAsked();
    }

    private void fence(Arguments arguments) {
        var node = arguments.text(0);
        KnownNames.node(session.status(), node);
        boolean hasDevice = Workspace.read(session).configuration().primitives().stream()
                .anyMatch(FencingProof::isGivenBy);
        if (!hasDevice) {
            throw Refusal.because("no fence device is configured that could reset " + node);
        }
        if (!session.confirms(
                "Reset " + node + " now? Its resources are killed and start elsewhere.")) {
            throw Refusal.because("nothing done");
        }
        attributes.setTransient(node, "terminate", "true");
        session.say(node + " is to be fenced; see: crm status");
        session.waitIfAsked();
    }

    private void confirmDead(Arguments arguments) {
        var node = arguments.text(0);
        var known = KnownNames.node(session.status(), node);
        if (!session.confirms("Is " + node + " switched off for certain? If it still runs, your data will be"
                + " damaged.")) {
            throw Refusal.because("nothing done");
        }
        var request = Json.object().put("node", node);
        known.life().ifPresent(life -> request.put("incarnation", life.incarnation()));
        session.api().post("/v1/node/confirm-dead", request);
        session.say(node + " is confirmed dead; its resources are recovered now");
        session.waitIfAsked();
    }
}
