package org.quorate.crmsh.commands.cluster;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.Element;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.resource.ResourceValues;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ValueCommand;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.status.NodeLine;

/** {@code node attribute}, {@code status-attr} and {@code utilization}. */
final class NodeAttributeCommands {

    private final Session session;

    NodeAttributeCommands(Session session) {
        this.session = session;
    }

    void permanent(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var status = known(arguments);
        var node = status.name();
        var set = session.isOnFile()
                ? attributeSet(entry(Workspace.read(session).configuration(), node))
                : NvSet.of(status.attributes());
        switch (command.verb()) {
            case "show" -> show(command, set.values());
            case "set" -> set(List.of(node), command.newValue().name(), command.newValue().value());
            default -> {
                session.edit(List
                        .of(new ConfigurationEdit.UnsetNodeAttribute(new NodeName(node), command.name())));
                if (session.isOnFile() && set.values().containsKey(command.name())) {
                    session.say("Deleted nodes attribute: id="
                            + set.id() + "-"
                            + command.name() + " name=" + command.name());
                }
            }
        }
        waitAfterChange(command);
    }

    void ofStatus(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var node = KnownNames.node(session.clusterStatus(), arguments.text(0));
        switch (command.verb()) {
            case "show" -> command.show(node.transients());
            case "set" ->
                setTransient(node.name(), command.newValue().name(), command.newValue().value());
            default -> setTransient(node.name(), command.name(), "");
        }
        waitAfterChange(command);
    }

    void utilization(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var read = Workspace.read(session);
        var entry = entry(read.configuration(), known(arguments).name());
        if (command.verb().equals("show")) {
            show(command, ValueCommand.merged(entry.utilization()));
            return;
        }
        var changed = new NodeEntry(entry.name(), entry.attributes(),
                ResourceValues.changedUtilization(command, entry.utilization()), entry.extras());
        // PutNode merges, so it cannot remove a value.
        session.edit(List.of(command.verb().equals("set")
                ? new ConfigurationEdit.PutNode(changed)
                : replacing(read.configuration(), each -> each.name().equals(entry.name()) ? changed : each)),
                read.version());
        session.waitIfAsked();
    }

    /** Sets a permanent attribute on several nodes in one commit. */
    void set(List<String> nodes, String name, String value) {
        if (!session.isOnFile()) {
            session.edit(nodes.stream()
                    .<ConfigurationEdit>map(
                            node -> new ConfigurationEdit.SetNodeAttribute(new NodeName(node), name, value))
                    .toList());
            return;
        }
        var read = Workspace.read(session);
        session.edit(List.of(replacing(read.configuration(),
                each -> nodes.contains(each.name().value())
                        ? each.withAttributes(attributeSet(each).with(name, value))
                        : each)),
                read.version());
    }

    /**
     * The node's attribute set with its id from the file, because the ids of new pairs derive from that id. A
     * new set gets the id that crm_attribute would choose.
     */
    private static NvSet attributeSet(NodeEntry node) {
        var written = ConfigurationCib.element(node);
        var id = written.child("instance_attributes").map(Element::id).orElse("nodes-" + written.id());
        var set = node.attributes();
        return new NvSet(id, set.score(), set.rules(), set.values(), set.pairIds(), set.extras());
    }

    /** Removes the attribute from a running cluster. In a file it becomes {@code off}, as with crmsh. */
    void switchOff(List<String> nodes, String name) {
        if (session.isOnFile()) {
            set(nodes, name, "off");
        } else {
            session.edit(nodes.stream()
                    .<ConfigurationEdit>map(
                            node -> new ConfigurationEdit.UnsetNodeAttribute(new NodeName(node), name))
                    .toList());
        }
    }

    /** An empty value removes the attribute. */
    void setTransient(String node, String name, String value) {
        session.api().post("/v1/node/attributes",
                Json.object().put("node", node).put("values", Json.texts(Map.of(name, value))));
    }

    private static ConfigurationEdit replacing(Configuration configuration, UnaryOperator<NodeEntry> change) {
        return new ConfigurationEdit.Replace(
                configuration.withNodes(configuration.nodes().stream().map(change).toList()));
    }

    private static NodeEntry entry(Configuration configuration, String node) {
        var name = new NodeName(node);
        return configuration.node(name).orElseGet(() -> new NodeEntry(name, NvSet.of(Map.of())));
    }

    private NodeLine known(Arguments arguments) {
        return KnownNames.node(session.status(), arguments.text(0));
    }

    private void show(ValueCommand command, Map<String, String> values) {
        if (session.isOnFile() && command.arguments().size() > 2 && !command.arguments().wantsJson()) {
            session.say("scope=nodes  name=" + command.name() + " value=" + command.valueIn(values));
        } else {
            command.show(values);
        }
    }

    private void waitAfterChange(ValueCommand command) {
        if (!command.verb().equals("show")) {
            session.waitIfAsked();
        }
    }
}
