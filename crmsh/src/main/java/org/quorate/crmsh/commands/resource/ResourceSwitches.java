package org.quorate.crmsh.commands.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.NewValue;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.ValueCommand;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Resource;
import org.quorate.model.Score;
import org.quorate.model.edit.ConfigurationEdit;

/**
 * The commands that set {@code target-role}, {@code is-managed} or {@code maintenance}. As in crmsh, the
 * attribute goes on the outermost resource, except that a member of a group keeps its own.
 */
final class ResourceSwitches {

    static final String TARGET_ROLE = "target-role";
    static final String MANAGED = "is-managed";
    static final String MAINTENANCE = "maintenance";
    private static final Map<String, String> CONFLICTS = Map.of(MANAGED, MAINTENANCE, MAINTENANCE, MANAGED);

    private final Session session;

    ResourceSwitches(Session session) {
        this.session = session;
    }

    void maintenance(Arguments arguments) {
        var word = arguments.maybe(1).orElse("on");
        var value = switch (word.toLowerCase(Locale.ROOT)) {
            case "on", "true", "yes" -> "true";
            case "off", "false", "no" -> "false";
            default -> throw Refusal.usage("maintenance: expected on or off, got '" + word + "'");
        };
        set(List.of(arguments.text(0)), MAINTENANCE, value);
    }

    /** Sets the highest role that the instances of a promotable clone may have. */
    void role(Arguments arguments, String role) {
        var configuration = Workspace.read(session).configuration();
        var id = KnownNames.resource(configuration, arguments.text(0)).id();
        var top = configuration.topOf(id);
        if (!(configuration.resource(top).orElseThrow() instanceof Resource.Clone clone
                && clone.isPromotable())) {
            throw Refusal.because(id + " is not a promotable clone, nor in one");
        }
        if (role.equals("Promoted")) {
            DataLossConsent.ask(session, configuration, top);
        }
        set(List.of(top.value()), TARGET_ROLE, role);
    }

    void set(List<String> ids, String name, String value) {
        var configuration = Workspace.read(session).configuration();
        var targets = KnownNames.resources(configuration, ids).stream()
                .map(id -> configuration.groupOf(id).isPresent() ? id : configuration.topOf(id)).distinct()
                .toList();
        var edits = new ArrayList<ConfigurationEdit>();
        if (session.isOnFile()) {
            configuration.resources().stream().filter(
                    each -> targets.contains(each.id()) || targets.contains(configuration.topOf(each.id())))
                    .forEach(each -> edits.add(new ConfigurationEdit.PutResource(withoutEmptySets(each))));
        }
        for (var target : targets) {
            edits.addAll(resolveConflict(configuration.resource(target).orElseThrow(), name, value));
            edits.add(new ConfigurationEdit.SetMeta(target, name, value));
            configuration.resources().stream().filter(
                    each -> !targets.contains(each.id()) && configuration.topOf(each.id()).equals(target))
                    .forEach(
                            child -> edits.addAll(override(configuration, child, new NewValue(name, value))));
        }
        session.edit(edits);
        session.waitIfAsked();
    }

    /** Removes a child's own value, which would win over its container's. */
    private List<ConfigurationEdit> override(Configuration configuration, Resource child, NewValue wanted) {
        boolean isInGroup = configuration.groupOf(child.id()).isPresent();
        return Stream.of(wanted.name(), CONFLICTS.getOrDefault(wanted.name(), ""))
                .filter(name -> !value(child, name).isEmpty())
                .filter(name -> (!isInGroup && name.equals(wanted.name()))
                        || mayOverride(child, name, wanted))
                .<ConfigurationEdit>map(name -> new ConfigurationEdit.UnsetMeta(child.id(), name)).toList();
    }

    private boolean mayOverride(Resource member, String name, NewValue wanted) {
        var mode = session.preferences().get(Preference.MANAGE_CHILDREN);
        if (!mode.equals("ask")) {
            return mode.equals("always");
        }
        var own = value(member, name);
        if (wanted.value().equals("Started") && own.equalsIgnoreCase("Stopped")) {
            session.say(member.id() + " was stopped individually; it is started with its group");
            return true;
        }
        return agrees(member.id() + " has its own " + name + "=" + own + ". Remove it?");
    }

    private List<ConfigurationEdit> resolveConflict(Resource resource, String name, String value) {
        var other = CONFLICTS.getOrDefault(name, "");
        if (value(resource, other).isEmpty() || !agrees("'" + name + "' conflicts with '" + other
                + "'. Remove '" + other + "' from " + resource.id() + "?")) {
            return List.of();
        }
        var first = resource.meta().getFirst();
        if (session.isOnFile() && resource.meta().size() == 1 && first.id().isEmpty()
                && first.values().size() == 1) {
            // crmsh replaces the emptied set while its id is still taken, so the new set gets the next id.
            return List.of(new ConfigurationEdit.PutResource(withoutEmptySets(resource).withMeta(List.of(
                    new NvSet(resource.id() + "-meta_attributes-0", Score.ZERO, List.of(),
                            new TreeMap<>(Map.of(name, value)))))));
        }
        return List.of(new ConfigurationEdit.UnsetMeta(resource.id(), other));
    }

    /** A script never removes other attributes from a running cluster, not even with {@code -F}. */
    private boolean agrees(String question) {
        return session.options().has(ShellOptions.Flag.PROMPT)
                ? session.confirms(question)
                : session.isOnFile() && session.options().has(ShellOptions.Flag.FORCE);
    }

    private static String value(Resource resource, String name) {
        return ValueCommand.merged(resource.meta()).getOrDefault(name, "");
    }

    private static Resource withoutEmptySets(Resource resource) {
        var tidied = resource.withMeta(resource.meta().stream().filter(set -> !set.isRedundant()).toList());
        return tidied instanceof Resource.Primitive primitive
                ? primitive.withParams(primitive.params().stream().filter(set -> !set.isRedundant()).toList())
                : tidied;
    }
}
