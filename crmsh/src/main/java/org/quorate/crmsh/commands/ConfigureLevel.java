package org.quorate.crmsh.commands;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.quorate.cib.Cib;
import org.quorate.cib.ConfigurationReader;
import org.quorate.cib.OldSchema;
import org.quorate.codec.CibXml;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.SavedFile;
import org.quorate.crmsh.client.Reply;
import org.quorate.crmsh.commands.Command.Arity;
import org.quorate.crmsh.language.CrmLanguage;
import org.quorate.crmsh.language.Parsed;
import org.quorate.crmsh.language.Places;
import org.quorate.crmsh.language.Printer;
import org.quorate.crmsh.language.Printer.Arrangement;
import org.quorate.crmsh.language.SectionNames;
import org.quorate.crmsh.lint.Lint;
import org.quorate.model.Configuration;
import org.quorate.model.ConfigurationEdit;
import org.quorate.model.ConfigurationEdit.Section;
import org.quorate.model.ConfigurationEdits;
import org.quorate.model.Difference;
import org.quorate.model.EditResult;
import org.quorate.model.OptionCatalog;
import org.quorate.model.Problem;
import org.quorate.model.Secrets;
import org.quorate.model.Suggestion;
import org.quorate.model.Validation;

/**
 * {@code crm configure}: changes are collected, and take effect with {@code commit}; a single command given
 * on the command line is committed at once.
 */
public final class ConfigureLevel implements Level {

    /** How often a question is asked anew that was not understood. */
    private static final int QUESTIONS = 3;

    private static final FileAttribute<?> OWNER_ONLY = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private static final List<String> STATEMENTS = List.of("node", "primitive", "rsc_template", "group",
            "clone", "ms", "bundle", "tag", "location", "colocation", "order", "rsc_ticket",
            "fencing_topology", "property", "rsc_defaults", "op_defaults", "xml", "monitor", "alert", "role",
            "user", "acl_target", "acl_group");

    private final Session session;
    private final List<Command> commands;
    private Optional<Workspace> workspace = Optional.empty();
    /** Whoever loads a file wants it to run; who types a definition is told what became of it. */
    private boolean isLoaded;

    ConfigureLevel(Session session) {
        this.session = session;
        var all = new ArrayList<Command>();
        for (var statement : STATEMENTS) {
            all.add(Command.of(statement, "...", Arity.atLeast(1), this::statement)
                    .alias(aliases(statement)));
        }
        all.addAll(List.of(
                Command.of("show",
                        "[changed | [xml] [<id or glob> | type:<type> | tag:<tag> | related:<id> | ...]]",
                        Arity.ANY,
                        this::show),
                Command.of("edit", "[<id> ...]", Arity.ANY, this::edit),
                Command.of("delete", "[--force] <id> [<id> ...]", Arity.atLeast(1), this::statement)
                        .alias("rm"),
                Command.of("unset", "property|rsc_defaults|op_defaults <name> [<name> ...]", Arity.atLeast(2),
                        this::unset),
                Command.of("get_property", "<name> [<name> ...]", Arity.atLeast(1), this::property),
                Command.of("load", "[xml] update|replace|push <file>", Arity.of(2, 3), this::load),
                Command.of("save", "[xml] [<id> ...] <file>", Arity.atLeast(1), this::save),
                Command.of("verify", "", Arity.NONE, _ -> verify()),
                Command.of("commit", "[force]", Arity.of(0, 1), this::commit),
                Command.of("diff", "", Arity.NONE, _ -> diff()),
                Command.of("refresh", "", Arity.NONE, _ -> workspace = Optional.empty())));
        all.addAll(new ObjectCommands(session, this::workspace).commands());
        commands = List.copyOf(all);
    }

    private static String[] aliases(String statement) {
        return switch (statement) {
            case "colocation" -> new String[]{"collocation"};
            case "primitive" -> new String[]{"resource"};
            case "ms" -> new String[]{"master"};
            default -> new String[0];
        };
    }

    @Override
    public String name() {
        return "configure";
    }

    @Override
    public List<Command> commands() {
        return commands;
    }

    private Workspace workspace() {
        if (workspace.isEmpty()) {
            workspace = Optional.of(Workspace.open(session));
        }
        return workspace.get();
    }

    /** The configuration with what is not committed yet. */
    Configuration now() {
        return workspace.map(Workspace::now).orElseGet(() -> Workspace.read(session).configuration());
    }

    private Printer printer() {
        return new Printer(session.agents());
    }

    // ----- changing

    private void statement(Arguments arguments) {
        var words = new ArrayList<>(arguments.line());
        var keyword = arguments.command();
        words.set(0, new org.quorate.crmsh.language.Token(statementName(keyword.text()), keyword.line(),
                keyword.column()));
        var parsed = checked(
                withAgentProblems(CrmLanguage.parseTyped(words, session.agents(), () -> workspace().now())),
                ExitStatus.USAGE);
        if (!words.getFirst().text().equals("monitor")) {
            refuseExisting(parsed);
        }
        stage(parsed.edits());
    }

    /** Who mistyped an operation and the agent is told of both at once. */
    private Parsed withAgentProblems(Parsed parsed) {
        if (parsed.problems().isEmpty() || session.options().has(Options.Flag.FORCE)) {
            return parsed;
        }
        var all = new ArrayList<>(parsed.problems());
        all.addAll(new AgentChecks(session.agents()).problems(parsed.edits()));
        return new Parsed(parsed.nodes(), parsed.edits(), all);
    }

    /** The statement behind an alias or an abbreviation. */
    private String statementName(String word) {
        for (var command : commands) {
            if (command.aliases().contains(word)) {
                return command.name();
            }
        }
        var names = commands.stream().map(Command::name).toList();
        return Names.match(word, names) instanceof Names.Match.One(var name) ? name : word;
    }

    private static Parsed checked(Parsed parsed, ExitStatus status) {
        if (!parsed.problems().isEmpty()) {
            throw status == ExitStatus.USAGE && parsed.problems().size() == 1
                    ? Refusal.usage(parsed.problems().getFirst().toString())
                    : Refusal.of(parsed.problems());
        }
        return parsed;
    }

    /** What is typed creates; changing what exists by a new definition would silently drop the rest of it. */
    private void refuseExisting(Parsed parsed) {
        for (var edit : parsed.edits()) {
            var id = switch (edit) {
                case ConfigurationEdit.PutResource(var resource) -> Optional.of(resource.id());
                case ConfigurationEdit.PutConstraint(var constraint) -> Optional.of(constraint.id());
                default -> Optional.<org.quorate.model.ResourceId>empty();
            };
            if (id.isPresent() && (workspace().now().resource(id.get()).isPresent()
                    || workspace().now().constraint(id.get()).isPresent())) {
                throw Refusal.because(
                        "'" + id.get() + "' exists already; change it with: configure edit " + id.get()
                                + ", or delete it first");
            }
        }
    }

    private void stage(List<ConfigurationEdit> edits) {
        if (!session.options().has(Options.Flag.FORCE)) {
            var problems = new ArrayList<>(new AgentChecks(session.agents()).problems(edits));
            if (!problems.isEmpty()) {
                if (ConfigurationEdits.apply(workspace().now(),
                        edits) instanceof EditResult.Edited(var configuration)) {
                    problems.addAll(Validation.problems(configuration));
                }
                throw Refusal.of(problems);
            }
        }
        workspace().stage(edits);
    }

    private void unset(Arguments arguments) {
        var word = arguments.text(0);
        for (var section : Section.values()) {
            if (SectionNames.keyword(section).equals(word)) {
                workspace().stage(List.of(new ConfigurationEdit.UnsetValues(section, arguments.from(1))));
                return;
            }
        }
        throw Refusal.usage("unset: '" + word + "' is not property, rsc_defaults or op_defaults"
                + Suggestion.hint(word, List.of("property", "rsc_defaults", "op_defaults")));
    }

    private void load(Arguments arguments) {
        boolean isXml = arguments.text(0).equals("xml");
        if (isXml && arguments.size() != 3) {
            throw Refusal.usage("load: expected xml update|replace <file>");
        }
        // What crmsh pushes it compares first, and so does replace.
        var method = arguments.text(isXml ? 1 : 0).replaceFirst("^push$", "replace");
        if (!method.equals("update") && !method.equals("replace")) {
            throw Refusal.usage("load: expected update or replace, got '" + method + "'"
                    + Suggestion.hint(method, List.of("update", "replace")));
        }
        var file = arguments.text(isXml ? 2 : 1);
        var saved = session.readFile(file);
        var text = saved.text();
        var parsed = isXml || saved.kind() == SavedFile.Kind.XML
                ? xml(file, saved)
                : CrmLanguage.parse(text, session.agents(),
                        () -> method.equals("update") ? workspace().now() : Configuration.EMPTY);
        var base = workspace().now();
        var wanted = method.equals("update")
                ? parsed.edits()
                : Difference.between(base, Workspace.replacing(base, parsed.configuration()));
        var problems = new ArrayList<>(parsed.problems());
        if (!session.options().has(Options.Flag.FORCE)) {
            problems.addAll(meaningProblems(Places.of(text), parsed, wanted));
        }
        if (!problems.isEmpty()) {
            throw Refusal.of(Places.inOrder(problems));
        }
        workspace().stage(wanted);
        isLoaded = true;
    }

    /** What a CIB, or its configuration alone, says. */
    static Parsed xml(String file, SavedFile saved) {
        try {
            var read = CibXml.readElement(saved.bytes());
            var element = read.is("cib") ? OldSchema.upgraded(new Cib(read)).root() : read;
            var inside = element.is("configuration")
                    ? element
                    : element.child("configuration").orElseThrow(() -> Refusal.because(file
                            + ": a <cib> with a <configuration> is meant, not <" + element.name() + ">"));
            return Parsed.of(ConfigurationReader.configuration(inside));
        } catch (CodecException e) {
            throw Refusal.because(file + ": " + (e.where().isEmpty() ? "" : e.where() + ": ") + e.what());
        }
    }

    /** What is wrong with what a text means, but not what only follows from statements not understood. */
    private List<Problem> meaningProblems(Places places, Parsed parsed, List<ConfigurationEdit> wanted) {
        var problems = new ArrayList<>(new AgentChecks(session.agents()).problems(parsed.edits()));
        if (ConfigurationEdits.apply(workspace().now(), wanted) instanceof EditResult.Edited(var result)) {
            problems.addAll(Validation.problems(result));
        }
        return problems.stream().filter(problem -> parsed.problems().isEmpty()
                || !places.define(Places.blamed(problem))).map(places::locate).toList();
    }

    // ----- looking

    private void show(Arguments arguments) {
        if (arguments.texts().equals(List.of("changed"))) {
            diff();
            return;
        }
        var chosen = ChosenObjects.of(workspace().now(), arguments.texts());
        chosen.parts(printer(), Arrangement.SORTED).forEach(part -> session.sayOf(part.stripTrailing()));
        chosen.refuseUnknown(printer());
    }

    private void property(Arguments arguments) {
        for (var name : arguments.texts()) {
            if (!name.equals("-t") && !name.equals("--true")) {
                OptionCatalog.PROPERTIES.unknown(name)
                        .filter(_ -> workspace().now().property(name).isEmpty()).ifPresent(why -> {
                            throw Refusal.because(why);
                        });
                session.say(OptionCatalog.property(workspace().now(), name));
            }
        }
    }

    private void diff() {
        TextDiff.lines(text(workspace().base(), Arrangement.SORTED),
                text(workspace().now(), Arrangement.SORTED))
                .forEach(session::sayOf);
    }

    private String text(Configuration configuration, Arrangement arrangement) {
        return printer().print(configuration, arrangement);
    }

    private void save(Arguments arguments) {
        var words = arguments.texts();
        var file = words.getLast();
        var chosen = ChosenObjects.of(workspace().now(), words.subList(0, words.size() - 1));
        chosen.refuseUnknown(printer());
        var text = String.join("\n", chosen.parts(printer(), Arrangement.AS_DEFINED)).stripTrailing() + "\n";
        if (file.equals("-")) {
            session.say(text.stripTrailing());
            return;
        }
        try {
            if (!Secrets.inText(text).equals(text) && !Files.exists(Path.of(file))) {
                Files.createFile(Path.of(file), OWNER_ONLY);
            }
            Files.writeString(Path.of(file), text);
        } catch (IOException | java.nio.file.InvalidPathException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }

    // ----- the end of a change

    void verify() {
        var asked = session.tryAsk("/v1/verify", changes().put("everywhere", true));
        // A daemon of the first release knows no such field.
        var reply = asked instanceof Reply.Refused
                ? session.ask("/v1/verify", changes())
                : session.accept(asked);
        var problems = problems(reply, "problems");
        session.warn(problems(reply, "warnings"));
        session.warn(Lint.findings(workspace().now(), LintCommand.MACHINE));
        if (!problems.isEmpty()) {
            throw Refusal.of(problems);
        }
    }

    private Json.Fields changes() {
        return workspace().isChanged()
                ? Json.object().put("edits", ConfigurationJson.editsJson(workspace().edits()))
                        .putUnlessEmpty("force", Json.of(session.options().has(Options.Flag.FORCE)))
                : Json.object();
    }

    private static List<Problem> problems(JsonAt reply, String field) {
        return reply.maybe(field).map(ConfigurationJson::readProblems).orElse(List.of());
    }

    private void commit(Arguments arguments) {
        if (arguments.size() > 0 && !arguments.text(0).equals("force")) {
            throw Refusal.usage("commit: unknown word '" + arguments.text(0) + "'"
                    + Suggestion.hint(arguments.text(0), List.of("force")));
        }
        if (!workspace().isChanged()) {
            session.say("apparently there is nothing to commit");
            return;
        }
        if (session.isAtPrompt() && arguments.size() == 0) {
            var reply = session.ask("/v1/verify", changes());
            var problems = problems(reply, "problems");
            var warnings = new ArrayList<>(problems(reply, "warnings"));
            warnings.addAll(mistakes());
            if (!problems.isEmpty()) {
                throw Refusal.of(problems);
            }
            session.warn(warnings);
            boolean isNoticed = CommitPlan.tell(session, workspace());
            if ((isNoticed || !warnings.isEmpty()) && !session.confirms("Do you still want to commit?")) {
                throw Refusal.because("not committed");
            }
        } else {
            session.warn(mistakes());
            CommitPlan.tell(session, workspace());
        }
        commitNow(arguments.size() > 0);
    }

    /** Those that the collected changes bring. */
    private List<Problem> mistakes() {
        return Lint.added(workspace().base(), workspace().now(), LintCommand.MACHINE);
    }

    private void commitNow(boolean isForced) {
        workspace().commit(isForced || session.options().has(Options.Flag.FORCE));
        workspace = Optional.empty();
        if (isLoaded) {
            isLoaded = false;
            session.waitIfAsked();
        } else {
            session.warn(session.waitAndSee());
        }
    }

    @Override
    public boolean leave() {
        if (workspace.isEmpty() || !workspace.get().isChanged()) {
            workspace = Optional.empty();
            return true;
        }
        if (session.isAtPrompt()) {
            return leaveAttended();
        }
        finish();
        return true;
    }

    @Override
    public void finish() {
        try {
            if (workspace.filter(Workspace::isChanged).isPresent()) {
                session.warn(mistakes());
                CommitPlan.tell(session, workspace());
                commitNow(false);
            }
        } finally {
            workspace = Optional.empty();
        }
    }

    private boolean leaveAttended() {
        diff();
        CommitPlan.tell(session, workspace());
        for (int i = 0; i < QUESTIONS; i++) {
            var answer = session.screen()
                    .ask("These changes are not committed. Commit them? (yes/no/cancel) ")
                    .orElse("cancel").strip().toLowerCase(Locale.ROOT);
            switch (answer) {
                case "y", "yes" -> {
                    commitNow(false);
                    return true;
                }
                case "n", "no" -> {
                    workspace = Optional.empty();
                    return true;
                }
                case "c", "cancel", "" -> {
                    return false;
                }
                default -> session.screen().errorLine("'" + answer
                        + "' is no answer; yes commits, no throws the changes away, cancel keeps them here");
            }
        }
        return false;
    }

    // ----- the editor

    private void edit(Arguments arguments) {
        if (!session.screen().traits().hasKeyboard()) {
            throw Refusal.because("edit needs a terminal; use: configure load update FILE");
        }
        var before = workspace().now();
        var selection = new Selection(arguments.texts(), before);
        var entries = printer().entries(before, Arrangement.AS_DEFINED);
        selection.refuseUnknown(entries);
        var chosen = new StringBuilder();
        var others = new StringBuilder();
        entries.forEach(
                entry -> (selection.takes(entry) ? chosen : others).append(entry.text()).append('\n'));
        var text = chosen.toString();
        while (true) {
            var edited = new Editor(session).edit(text);
            if (edited.equals(chosen.toString())) {
                return;
            }
            try {
                var wanted = checked(CrmLanguage.parse(edited, session.agents()), ExitStatus.REFUSED);
                var unchosen = CrmLanguage.parse(others + edited, session.agents());
                checked(unchosen, ExitStatus.REFUSED);
                stage(selection.isAll()
                        ? Difference.between(before, wanted.configuration())
                        : Difference.between(before, unchosen.configuration()));
                return;
            } catch (Refusal refusal) {
                refusal.lines().forEach(line -> session.screen().errorLine("error: " + line));
                if (!session.screen().ask("Edit again? (y/n) ").map(answer -> answer.startsWith("y"))
                        .orElse(false)) {
                    throw Refusal.because("nothing changed");
                }
                text = edited;
            }
        }
    }
}
