package org.quorate.crmsh.commands.cluster;

import java.util.List;
import java.util.TreeMap;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.model.text.EnumWords;
import org.quorate.status.NodeLine;

/** {@code crm sbd}: how nodes fence themselves. The other commands name what replaces SBD. */
public final class SbdLevel implements Level {

    static final String ADVICE = "there is no SBD daemon. 'watchdog = auto' in quorated.conf resets a node "
            + "that hangs, and 'crm cluster witness add DISK' puts SBD's disk to use";

    private final Session session;
    private final List<ShellCommand> commands;

    public SbdLevel(Session session) {
        this.session = session;
        commands = List.of(ShellCommand.of("status", "", Arity.NONE, this::status).withJson(),
                ShellCommand.replaced("configure",
                        ADVICE + "; the timeouts follow the property failure-detection"),
                ShellCommand.replaced("device",
                        "a shared disk is a witness here: crm cluster witness add DISK"),
                ShellCommand.replaced("purge",
                        "set 'watchdog = none' in quorated.conf, then: crm cluster restart"));
    }

    @Override
    public String name() {
        return "sbd";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    void status(Arguments arguments) {
        var isolation = new TreeMap<String, String>();
        session.clusterStatus().nodes().forEach(node -> isolation.put(node.name(),
                node.life().flatMap(NodeLine.Life::isolation).map(EnumWords::word).orElse("unknown")));
        if (arguments.wantsJson()) {
            session.say("isolation", Json.texts(isolation));
            return;
        }
        isolation.forEach((node, kind) -> session.say(node + ": " + kind + switch (kind) {
            case "watchdog" -> " (the machine is reset if it hangs)";
            case "guardian" -> " (resources are killed when the lease ends; no watchdog)";
            default -> "";
        }));
    }
}
