package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import org.quorate.cib.ConfigurationCib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.editing.ValuePath;
import org.quorate.model.Configuration;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Difference;
import org.quorate.model.edit.Renaming;
import org.quorate.model.text.Suggestion;
import org.quorate.status.ResourceLine;

/** The commands of {@code configure} that change an object in place: modgroup, rename and set. */
final class ObjectCommands {

    private final Session session;
    private final Staging staging;

    ObjectCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        return List.of(
                ShellCommand.of("modgroup", "<group> add <id> [after|before <id>] | remove <id>",
                        Arity.of(3, 5),
                        this::modgroup),
                ShellCommand.of("rename", "<old id> <new id>", Arity.of(2, 2), this::rename),
                ShellCommand.of("set", "<path> <value>", Arity.of(2, 2), this::set));
    }

    private void set(Arguments arguments) {
        var whole = ConfigurationCib.element(staging.now());
        var changed = Workspace.edited(ValuePath.set(whole, arguments.text(0), arguments.text(1)));
        staging.stageValid(Difference.between(ConfigurationReader.configuration(whole), changed),
                problem -> problem);
    }

    private void modgroup(Arguments arguments) {
        var configuration = staging.now();
        var group = group(configuration, arguments.text(0));
        var verb = arguments.text(1);
        var member = id(arguments.text(2));
        var members = new ArrayList<>(group.members());
        switch (verb) {
            case "add" -> add(configuration, members, member, arguments);
            case "remove" -> {
                if (!members.remove(member)) {
                    throw Refusal.because("modgroup: '" + member + "' is not a member of " + group.id()
                            + Suggestion.hint(member.value(), words(members)));
                }
                if (members.isEmpty()) {
                    throw Refusal.because("modgroup: '" + member + "' is the last member of " + group.id()
                            + "; delete the group instead");
                }
            }
            default -> throw Refusal.usage("modgroup: expected add or remove, got '" + verb + "'"
                    + Suggestion.hint(verb, List.of("add", "remove")));
        }
        staging.workspace().stage(List.of(new ConfigurationEdit.PutResource(group.withMembers(members))));
    }

    private static Resource.Group group(Configuration configuration, String name) {
        var groups = configuration.resources().stream().filter(Resource.Group.class::isInstance)
                .map(Resource.Group.class::cast).toList();
        return groups.stream().filter(group -> group.id().value().equals(name)).findFirst()
                .orElseThrow(() -> Refusal.because("modgroup: there is no group '" + name + "'"
                        + Suggestion.hint(name, groups.stream().map(group -> group.id().value()).toList())));
    }

    private static ResourceId id(String text) {
        if (!ResourceId.isValid(text)) {
            throw Refusal.usage("'" + text + "' is not an id");
        }
        return new ResourceId(text);
    }

    private static List<String> words(List<ResourceId> ids) {
        return ids.stream().map(ResourceId::value).toList();
    }

    private static void add(Configuration configuration, List<ResourceId> members, ResourceId member,
            Arguments arguments) {
        if (configuration.resource(member).isEmpty()) {
            throw Refusal.because("modgroup: there is no resource '" + member + "'"
                    + Suggestion.hint(member.value(), configuration.resources().stream()
                            .map(resource -> resource.id().value()).toList()));
        }
        if (members.contains(member)) {
            throw Refusal.because("modgroup: '" + member + "' is a member already");
        }
        if (arguments.size() == 3) {
            members.add(member);
            return;
        }
        var where = arguments.text(3);
        if (!List.of("after", "before").contains(where) || arguments.size() != 5) {
            throw Refusal.usage("modgroup: expected after <id> or before <id> after the new member");
        }
        int at = words(members).indexOf(arguments.text(4));
        if (at < 0) {
            throw Refusal.because("modgroup: '" + arguments.text(4) + "' is not a member of the group"
                    + Suggestion.hint(arguments.text(4), words(members)));
        }
        members.add(where.equals("after") ? at + 1 : at, member);
    }

    /** The cluster sees a deletion and a new resource, so it would stop a running one. */
    private void rename(Arguments arguments) {
        var configuration = staging.now();
        var from = id(arguments.text(0));
        var to = id(arguments.text(1));
        if (configuration.resource(from).isEmpty() && configuration.constraint(from).isEmpty()) {
            var known = new ArrayList<String>();
            configuration.resources().forEach(resource -> known.add(resource.id().value()));
            configuration.constraints().forEach(constraint -> known.add(constraint.id().value()));
            throw Refusal.because("rename: there is no object '" + from + "'"
                    + Suggestion.hint(from.value(), known));
        }
        if (configuration.resource(to).isPresent() || configuration.constraint(to).isPresent()) {
            throw Refusal.because("rename: '" + to + "' exists already");
        }
        if (configuration.primitive(from).isPresent() && running(session).contains(from.value())) {
            throw Refusal.because("rename: '" + from + "' is running; stop it first: crm resource stop "
                    + from);
        }
        staging.workspace().stage(
                Difference.between(configuration, Renaming.of(configuration, from, to)));
    }

    /** The ids of the primitives that are active on any node. */
    static List<String> running(Session session) {
        return session.status().primitives().stream().filter(resource -> !resource.running().isEmpty())
                .map(ResourceLine::id).toList();
    }
}
