package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.ShellCommand.Arity;
import org.quorate.model.Printable;
import org.quorate.model.Resource;

/** {@code crm node}: shows nodes, and takes them out of service and back. */
final class NodeLevel implements Level {

    private final Session session;
    private final NodeAttributeCommands attributes;
    private final List<ShellCommand> commands;

    NodeLevel(Session session) {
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
                ShellCommand.of("server", "[<node> ...]", Arity.ANY, this::server),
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

    private void print(Arguments arguments, Consumer<JsonAt> printer) {
        var status = arguments.wantsJson() ? session.clusterStatus() : session.get("/v1/status");
        arguments.texts().forEach(name -> KnownNames.node(status, name));
        var nodes = status.list("nodes", node -> node).stream()
                .filter(node -> arguments.size() == 0 || arguments.has(node.text("node"))).toList();
        if (arguments.wantsJson()) {
            session.say("nodes", Json.list(nodes, JsonAt::value));
        } else if (session.isOnFile()) {
            printFromFile(nodes.stream().map(node -> node.text("node")).toList());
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

    private void headline(JsonAt node) {
        session.say(node.text("node") + ": " + state(node));
    }

    static String state(JsonAt node) {
        var words = new ArrayList<String>();
        var presence = node.text("presence");
        words.add(presence.equals("member") ? "online" : presence);
        if (node.flag("standby", false)) {
            words.add("standby");
        }
        if (node.flag("maintenance", false)) {
            words.add("maintenance");
        }
        if (node.text("kind", "node").equals("arbiter")) {
            words.add("arbiter");
        }
        return String.join(", ", words);
    }

    private void details(JsonAt node) {
        headline(node);
        node.maybe("since").ifPresent(since -> session.say("\tsince " + since.text() + ", incarnation "
                + node.whole("incarnation", 0)));
        node.maybe("isolation").ifPresent(kind -> session.say("\tisolation: " + kind.text()));
        node.texts("attributes")
                .forEach((name, value) -> session.say("\t" + Printable.line(name + "=" + value)));
        node.texts("transient")
                .forEach((name, value) -> session.say("\t" + Printable.line(name + "=" + value)
                        + " (until it leaves)"));
    }

    private static void rename(Arguments arguments) {
        throw Refusal.because("a node's name is in its certificate, so it leaves and joins anew: crm cluster "
                + "stop on "
                + arguments.text(0) + "; then here crm cluster remove " + arguments.text(0) + " and crm "
                + "cluster add "
                + arguments.text(1) + " ADDRESSES, which prints the remaining steps");
    }

    private void server(Arguments arguments) {
        var settings = NodeSettings.read(session.place().settings());
        for (var node : nodes(arguments.size() == 0 ? List.of("--all") : arguments.texts())) {
            session.say(settings.host(node).orElse(node));
        }
    }

    /** The named nodes, all for {@code --all}, or else this node. */
    private List<String> nodes(List<String> words) {
        var status = session.get("/v1/status");
        if (words.isEmpty()) {
            return List.of(status.maybe("node")
                    .orElseThrow(() -> Refusal.usage("name the node: a CIB file has no local node")).text());
        }
        if (words.equals(List.of("--all"))) {
            return status.list("nodes", node -> node.text("node"));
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
        var status = session.get("/v1/status");
        attributes.switchOff(nodes, "standby");
        for (var node : status.list("nodes", item -> item)) {
            if (nodes.contains(node.text("node")) && node.texts("transient").containsKey("standby")) {
                attributes.setTransient(node.text("node"), "standby", "");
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
        KnownNames.node(session.get("/v1/status"), node);
        boolean hasDevice = Workspace.read(session).configuration().primitives().stream()
                .anyMatch(Resource.Primitive::isFenceDevice);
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
        var status = session.get("/v1/status");
        KnownNames.node(status, node);
        if (!session.confirms("Is " + node + " switched off for certain? If it still runs, your data will be"
                + " damaged.")) {
            throw Refusal.because("nothing done");
        }
        var request = Json.object().put("node", node);
        status.list("nodes", each -> each).stream().filter(each -> each.text("node").equals(node))
                .flatMap(each -> each.maybe("incarnation").stream())
                .forEach(life -> request.put("incarnation", life.whole()));
        session.api().post("/v1/node/confirm-dead", request);
        session.say(node + " is confirmed dead; its resources are recovered now");
        session.waitIfAsked();
    }
}
