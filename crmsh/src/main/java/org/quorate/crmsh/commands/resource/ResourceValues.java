package org.quorate.crmsh.commands.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.quorate.crmsh.commands.ra.AgentChecks;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.ValueCommand;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.NvSet;
import org.quorate.model.Parameter;
import org.quorate.model.Resource;
import org.quorate.model.Secrets;
import org.quorate.model.edit.ConfigurationEdit;

/** {@code resource meta}, {@code param} and {@code utilization}: one value of one resource. */
public final class ResourceValues {

    private final Session session;

    ResourceValues(Session session) {
        this.session = session;
    }

    void meta(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var resource = KnownNames.resource(Workspace.read(session).configuration(), arguments.text(0));
        switch (command.verb()) {
            case "show" -> command.show(ValueCommand.merged(resource.meta()));
            case "set" -> edit(new ConfigurationEdit.SetMeta(resource.id(), command.newValue().name(),
                    command.newValue().value()));
            // In a file the emptied set stays, as crm_resource leaves it.
            default -> edit(session.isOnFile()
                    ? new ConfigurationEdit.PutResource(
                            resource.withMeta(without(resource.meta(), command.name())))
                    : new ConfigurationEdit.UnsetMeta(resource.id(), command.name()));
        }
        report(command, resource.meta(), "meta_attributes");
    }

    void param(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var resource = KnownNames.resource(Workspace.read(session).configuration(), arguments.text(0));
        var sets = switch (resource) {
            case Resource.Primitive primitive -> primitive.params();
            case Resource.Derived derived -> derived.params();
            case Resource.Template(var definition) -> definition.params();
            case Resource.Group _,Resource.Clone _,Resource.Bundle _,Resource.Tag _ -> throw Refusal
                    .because(resource.id() + " is not a primitive; parameters are those of its members");
        };
        switch (command.verb()) {
            case "show" -> command.show(ValueCommand.merged(sets));
            case "set" ->
                change(new Parameter(resource, command.newValue().name()).set(command.newValue().value()));
            default -> change(new Parameter(resource, command.name()).removed());
        }
        report(command, sets, "instance_attributes");
    }

    void utilization(Arguments arguments) {
        var command = new ValueCommand(session, arguments);
        var primitive = KnownNames.primitive(Workspace.read(session).configuration(), arguments.text(0));
        if (command.verb().equals("show")) {
            command.show(ValueCommand.merged(primitive.utilization()));
            return;
        }
        edit(new ConfigurationEdit.PutResource(new Resource.Primitive(primitive.id(), primitive.agent(),
                primitive.params(), primitive.meta(), primitive.operations(),
                changedUtilization(command, primitive.utilization()), primitive.extras())));
    }

    /** The utilization sets of a resource or node after {@code set} or {@code delete}. */
    public static List<NvSet> changedUtilization(ValueCommand command, List<NvSet> sets) {
        if (command.verb().equals("delete")) {
            var _ = command.valueIn(ValueCommand.merged(sets));
            return without(sets, command.name()).stream().filter(set -> !set.isRedundant()).toList();
        }
        var wanted = command.newNumber();
        var changed = new ArrayList<>(sets.isEmpty() ? List.of(NvSet.of(Map.of())) : sets);
        changed.set(0, changed.getFirst().with(wanted.name(), wanted.value()));
        return List.copyOf(changed);
    }

    private static List<NvSet> without(List<NvSet> sets, String name) {
        return sets.stream().map(set -> set.without(name)).toList();
    }

    /** On a file, prints the same confirmation as crm_resource. */
    private void report(ValueCommand command, List<NvSet> before, String kind) {
        if (!session.isOnFile() || command.verb().equals("show")) {
            return;
        }
        var id = command.arguments().text(0);
        var name = command.verb().equals("set") ? command.newValue().name() : command.name();
        var holder = before.stream().filter(set -> set.values().containsKey(name)).findFirst();
        var set = holder.or(() -> before.stream().findFirst()).map(NvSet::id).filter(own -> !own.isEmpty())
                .orElse(id + "-" + kind);
        var option = "'" + id + "' option: id=" + set + "-" + name;
        if (command.verb().equals("set")) {
            session.say("Set " + option + " set=" + set + " name=" + name + " value="
                    + (Secrets.isSecret(name) ? Secrets.MASK : command.newValue().value()));
        } else if (holder.isPresent()) {
            session.say("Deleted " + option + " name=" + name);
        }
    }

    private void change(Resource changed) {
        if (changed instanceof Resource.Primitive primitive
                && !session.isOnFile() && !session.options().has(ShellOptions.Flag.FORCE)) {
            var problems = new AgentChecks(session.agents()).problems(primitive);
            if (!problems.isEmpty()) {
                throw Refusal.of(problems);
            }
        }
        edit(new ConfigurationEdit.PutResource(changed));
    }

    private void edit(ConfigurationEdit edit) {
        session.edit(List.of(edit));
        session.waitIfAsked();
    }
}
