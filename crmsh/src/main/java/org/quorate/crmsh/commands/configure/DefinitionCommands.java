package org.quorate.crmsh.commands.configure;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.crmsh.commands.ra.AdvisingAgents;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Keywords;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.crmsh.editing.ConstraintMoves;
import org.quorate.language.CrmLanguage;
import org.quorate.language.SectionNames;
import org.quorate.language.Token;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.text.Suggestion;

/**
 * The commands of {@code configure} that create and delete objects. On a file or shadow CIB, constraints move
 * between a container and its members as in crmsh. On a cluster they do not: released scripts rely on that.
 */
final class DefinitionCommands {

    private static final List<String> STATEMENTS = List.of("node", "primitive", "rsc_template", "group",
            "clone", "ms", "bundle", "tag", "location", "colocation", "order", "rsc_ticket",
            "fencing_topology", "property", "rsc_defaults", "op_defaults", "xml", "monitor", "alert", "role",
            "user", "acl_target", "acl_group");
    private static final Map<String, String> ALIASES = Map.of("colocation", "collocation", "primitive",
            "resource", "ms", "master");

    private final Session session;
    private final Staging staging;

    DefinitionCommands(Session session, Staging staging) {
        this.session = session;
        this.staging = staging;
    }

    List<ShellCommand> commands() {
        var all = new ArrayList<ShellCommand>();
        for (var statement : STATEMENTS) {
            var command = ShellCommand.of(statement, "...", Arity.atLeast(1),
                    words -> define(statement, words));
            all.add(ALIASES.containsKey(statement) ? command.alias(ALIASES.get(statement)) : command);
        }
        all.add(ShellCommand.of("delete", "[--force] <id> [<id> ...]", Arity.atLeast(1), this::delete)
                .alias("rm"));
        all.add(ShellCommand.of("erase", "[nodes]", Arity.of(0, 1), this::erase));
        all.add(ShellCommand.of("unset", "property|rsc_defaults|op_defaults <name> [<name> ...]",
                Arity.atLeast(2),
                this::unset));
        return all;
    }

    private void define(String statement, Arguments arguments) {
        var edits = parse(statement, arguments);
        // Only the first edit defines an object. The others preserve ids that it refers to.
        var defining = statement.equals("xml") ? edits : edits.stream().limit(1).toList();
        if (!statement.equals("monitor")) {
            refuseExisting(staging.now(), defining);
        }
        staging.stage(edits);
        for (var edit : defining) {
            if (session.isOnFile() && edit instanceof ConfigurationEdit.PutResource(var resource)
                    && !resource.members().isEmpty()) {
                move(ConstraintMoves.toContainer(staging.now(), resource));
            }
        }
    }

    private List<ConfigurationEdit> parse(String statement, Arguments arguments) {
        var words = new ArrayList<>(arguments.words());
        words.addFirst(new Token(statement, arguments.command().line(), arguments.command().column()));
        var parsed = CrmLanguage.parseTyped(words, AdvisingAgents.of(session), staging::now);
        if (parsed.problems().isEmpty()) {
            return staging.forTarget(parsed).edits();
        }
        // A mistyped agent is reported together with a syntax error.
        var all = new ArrayList<>(parsed.problems());
        all.addAll(staging.agentProblems(parsed.edits()));
        throw all.size() == 1 ? Refusal.usage(all.getFirst().toString()) : Refusal.of(all);
    }

    /** A second definition of an object would silently drop the first. */
    static void refuseExisting(Configuration configuration, List<ConfigurationEdit> edits) {
        for (var edit : edits) {
            var id = switch (edit) {
                case ConfigurationEdit.PutResource(var resource) -> Optional.of(resource.id());
                case ConfigurationEdit.PutConstraint(var constraint) -> Optional.of(constraint.id());
                default -> Optional.<ResourceId>empty();
            };
            if (id.isPresent() && exists(configuration, id.get().value())) {
                throw Refusal.because("'" + id.get() + "' exists already; change it with: configure edit "
                        + id.get() + ", or delete it first");
            }
        }
    }

    /** Whether a resource or constraint has that id. */
    static boolean exists(Configuration configuration, String id) {
        return ResourceId.isKnown(id) && (configuration.resource(new ResourceId(id)).isPresent()
                || configuration.constraint(new ResourceId(id)).isPresent());
    }

    private void move(List<Constraint> constraints) {
        for (var constraint : constraints) {
            staging.workspace().stage(List.of(new ConfigurationEdit.PutConstraint(constraint)));
            session.screen().errorLine("note: " + constraint.id() + " now names "
                    + constraint.resources().stream().map(ResourceId::value)
                            .collect(Collectors.joining(", ")));
        }
    }

    private void delete(Arguments arguments) {
        var before = staging.now();
        var rest = before;
        var objects = new ArrayList<Token>();
        for (var word : arguments.words()) {
            var smaller = exists(before, word.text()) ? rest : withoutNodeOrSet(rest, word.text());
            if (smaller.equals(rest) && !List.of("--force", "-f").contains(word.text())) {
                objects.add(word);
            }
            rest = smaller;
        }
        var edits = new ArrayList<>(staging.workspace().difference(before, rest));
        if (!objects.isEmpty() || rest.equals(before)) {
            edits.addAll(parse("delete", new Arguments(arguments.command(), objects)));
        }
        staging.workspace().stage(edits);
        if (session.isOnFile()) {
            move(ConstraintMoves.toMembers(before, staging.now()).stream()
                    .filter(constraint -> !arguments.has(constraint.id().value())).toList());
        }
    }

    private Configuration withoutNodeOrSet(Configuration all, String id) {
        var nodes = all.nodes().stream().filter(node -> !node.name().value().equals(id)).toList();
        if (nodes.size() < all.nodes().size()) {
            refuseDeletingMembers();
        }
        return all.withNodes(nodes)
                .withProperties(without(Section.PROPERTIES, all.properties(), id))
                .withRscDefaults(without(Section.RSC_DEFAULTS, all.rscDefaults(), id))
                .withOpDefaults(without(Section.OP_DEFAULTS, all.opDefaults(), id));
    }

    private static List<NvSet> without(Section section, List<NvSet> sets, String id) {
        return sets.stream().filter(set -> !id.equals(set.id().isEmpty() ? section.usualId() : set.id()))
                .toList();
    }

    private void refuseDeletingMembers() {
        if (session.place().cib().isEmpty()) {
            throw Refusal.because("the nodes of a cluster are its members; use: crm cluster remove NODE");
        }
    }

    private void erase(Arguments arguments) {
        Keywords.check("erase", arguments.texts(), List.of("nodes"));
        var now = staging.now();
        if (arguments.has("nodes")) {
            refuseDeletingMembers();
            staging.workspace().stage(staging.workspace().difference(now, now.withNodes(List.of())));
            return;
        }
        var running = ObjectCommands.running(session);
        if (!running.isEmpty() && !staging.isForced()) {
            throw Refusal.because("erase: resources are running (" + String.join(", ", running)
                    + "); stop them first, or use: crm --force configure erase");
        }
        var left = Configuration.EMPTY;
        var detection = now.property("failure-detection").filter(_ -> !running.isEmpty());
        if (detection.isPresent()) {
            left = left.withProperties(List.of(NvSet.of(Map.of("failure-detection", detection.get()))));
            session.warn(List.of(new Problem("property failure-detection", "stays at " + detection.get()
                    + ", because the resources stop under it; erase again when they have stopped")));
        }
        staging.workspace().stage(staging.workspace().difference(now, Workspace.replacing(now, left)));
    }

    private void unset(Arguments arguments) {
        var word = arguments.text(0);
        for (var section : Section.values()) {
            if (SectionNames.keyword(section).equals(word)) {
                staging.stage(List.of(new ConfigurationEdit.UnsetValues(section, arguments.from(1))));
                return;
            }
        }
        throw Refusal.usage("unset: '" + word + "' is not property, rsc_defaults or op_defaults"
                + Suggestion.hint(word, List.of("property", "rsc_defaults", "op_defaults")));
    }
}
