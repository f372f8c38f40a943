package org.quorate.crmsh.commands.cluster;

import java.util.List;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.hosts.NodeSettings;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.status.NodeLine;

/** {@code crm corosync}: the state of membership. The other commands name what replaces corosync. */
public final class CorosyncLevel implements Level {

    private final Session session;
    private final List<ShellCommand> commands;

    public CorosyncLevel(Session session) {
        this.session = session;
        var settings = session.place().settings();
        var edit = "there is no corosync.conf. Addresses and links are in " + settings
                + " (then: crm cluster restart); the token timeout is:"
                + " crm configure property failure-detection=TIME; two_node is on by itself in a new cluster "
                + "of two";
        var copy = "there is nothing to copy: the cluster replicates its voters and configuration;"
                + " see: crm cluster add";
        commands = List.of(
                ShellCommand.of("status", "[ring|quorum|qdevice|qnetd|cpg]", Arity.of(0, 1), this::status)
                        .withJson(),
                ShellCommand.replaced("show", edit), ShellCommand.replaced("get", edit),
                ShellCommand.replaced("set", edit),
                ShellCommand.replaced("edit", edit),
                ShellCommand.replaced("push", copy), ShellCommand.replaced("pull", copy),
                ShellCommand.replaced("diff", "compare the settings with: crm cluster diff " + settings),
                ShellCommand.replaced("reload", "use crm cluster restart; resources keep running"),
                ShellCommand.replaced("log",
                        "membership is logged in " + session.place().log()
                                + "; see also: crm history events"),
                ShellCommand.replaced("link",
                        "links are the heartbeat addresses of the peer lines in " + settings
                                + "; show them with: crm corosync status ring;"
                                + " change them with: crm cluster replace"));
    }

    @Override
    public String name() {
        return "corosync";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private void status(Arguments arguments) {
        var part = arguments.size() == 0
                ? ""
                : arguments.choice(0, "ring", "quorum", "qdevice", "qnetd", "cpg");
        var status = session.clusterStatus();
        var quorum = status.quorum();
        if (arguments.wantsJson()) {
            session.say("quorum", Json.mapped(quorum));
            return;
        }
        var nodes = status.nodes();
        if (part.isEmpty() || part.equals("ring")) {
            var settings = NodeSettings.read(session.place().settings());
            for (var voter : quorum.voters()) {
                session.say(ClusterLevel.voterLine(voter));
                settings.heartbeats(voter.node()).forEach(link -> session.say("  link " + link));
            }
        }
        if (part.isEmpty() || part.equals("quorum")) {
            session.say("Quorate:        " + (quorum.isQuorate() ? "Yes" : "No"));
            session.say("Expected votes: " + quorum.voters().size());
            session.say("Total votes:    " + status.votes());
            session.say("Quorum:         " + quorum.majority());
        } else if (part.equals("cpg")) {
            list(nodes.stream().filter(NodeLine::isMember).toList(), "no node is a member");
        } else if (!part.equals("ring")) {
            list(nodes.stream().filter(NodeLine::isArbiter).toList(),
                    "there is no arbiter, which does the job of qdevice; see: crm help cluster add");
        }
    }

    private void list(List<NodeLine> nodes, String ifNone) {
        if (nodes.isEmpty()) {
            throw Refusal.because(ifNone);
        }
        nodes.forEach(node -> session.say(node.name() + ": " + NodeLevel.state(node)));
    }
}
