package org.quorate.crmsh.commands.resource;

import java.util.List;
import java.util.Map;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit;

/** {@code crm maintenance}: maintenance mode of the whole cluster or of one resource. */
public final class MaintenanceLevel implements Level {

    private final Session session;
    private final List<ShellCommand> commands;

    public MaintenanceLevel(Session session) {
        this.session = session;
        commands = List.of(
                ShellCommand.of("on", "[<rsc>]", Arity.of(0, 1), arguments -> set(arguments, "true")),
                ShellCommand.of("off", "[<rsc>]", Arity.of(0, 1), arguments -> set(arguments, "false")),
                ShellCommand.of("action", "<rsc> <action> [ssh]", Arity.of(2, 3),
                        new ManualAction(session)::run));
    }

    @Override
    public String name() {
        return "maintenance";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private void set(Arguments arguments, String value) {
        if (arguments.size() > 0) {
            new ResourceSwitches(session).set(arguments.texts(), ResourceSwitches.MAINTENANCE, value);
            return;
        }
        session.edit(List.of(new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES,
                NvSet.of(Map.of("maintenance-mode", value)))));
        session.waitIfAsked();
    }
}
