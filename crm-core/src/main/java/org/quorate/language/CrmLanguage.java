package org.quorate.language;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.model.Configuration;
import org.quorate.model.Extras;
import org.quorate.model.Layout;
import org.quorate.model.Limits;
import org.quorate.model.NodeEntry;
import org.quorate.model.NvSet;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Problem;
import org.quorate.model.Resource;
import org.quorate.model.ResourceId;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Layouts;
import org.quorate.model.text.Suggestion;

/**
 * Parses the crm configure language into edits. It reports every problem with its line and column.
 * {@link Printer} does the reverse.
 */
public final class CrmLanguage {

    /** The keywords of the supported statements. */
    public static final Set<String> STATEMENTS = Set.copyOf(List.of("node", "primitive", "rsc_template",
            "group", "clone", "ms", "master", "bundle", "tag", "location", "colocation", "collocation",
            "order", "rsc_ticket", "fencing_topology", "property", "rsc_defaults", "op_defaults", "xml",
            "delete", "user", "role", "acl_target", "acl_group", "alert", "monitor"));

    /** Where a text comes from. */
    public enum Source {
        /** A file or an editor. No defaults are added. */
        TEXT,
        /** A typed command. Bare numbers mean seconds, and the agent's advertised operations are added. */
        TYPED
    }

    private static final String DESCRIPTION = "description=";

    private final Source source;
    private final AgentKnowledge agents;
    private final List<NodeEntry> nodes = new ArrayList<>();
    private final List<ConfigurationEdit> edits = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();
    private final Set<ResourceId> defined = new HashSet<>();

    private final Additions additions;
    private final Supplier<Configuration> base;

    /** The comments of the statement that is being read. */
    private List<String> comments = List.of();
    private boolean hasReferences;

    /** Several statements may fill one set of options. The set gets the comments of all. */
    private final Map<String, List<String>> commentsOfSets = new HashMap<>();

    private CrmLanguage(Source source, AgentKnowledge agents, Supplier<Configuration> base) {
        additions = new Additions(base, edits);
        this.source = source;
        this.base = base;
        this.agents = agents;
    }

    /** Reads a whole text of statements. */
    public static Parsed parse(String text, AgentKnowledge agents) {
        return parse(text, agents, () -> Configuration.EMPTY);
    }

    /**
     * Reads a text that updates a configuration. The configuration is fetched only if a statement needs it.
     */
    public static Parsed parse(String text, AgentKnowledge agents, Supplier<Configuration> base) {
        var language = new CrmLanguage(Source.TEXT, agents, base);
        for (var portions = Lexer.portions(text); portions.hasNext()
                && language.problems.size() <= Limits.ERRORS;) {
            language.statements(portions.next());
        }
        return language.parsed();
    }

    /** Parses one printed object without resolving its references. */
    static Parsed parseAlone(String text) {
        var language = new CrmLanguage(Source.TEXT, AgentKnowledge.NONE, () -> Configuration.EMPTY);
        language.statements(Lexer.lex(text));
        return new Parsed(language.nodes, language.edits, language.problems);
    }

    /** Parses the statements. A comment belongs to the statement that follows or encloses it. */
    private void statements(Lexer.Lexed lexed) {
        problems.addAll(lexed.problems());
        int from = 0;
        for (var words : Script.definitions(lexed.lines())) {
            comments = List.copyOf(lexed.comments().subMap(from, words.getLast().line()).values());
            from = words.getLast().line();
            statement(words);
            if (problems.size() >= Limits.ERRORS) {
                problems.add(words.getLast().problem("the rest is not read, "
                        + "after " + Limits.ERRORS + " errors"));
                return;
            }
        }
    }

    /** Parses one typed statement, which must have at least one word. */
    public static Parsed parseTyped(List<Token> statement, AgentKnowledge agents,
            Supplier<Configuration> base) {
        var language = new CrmLanguage(Source.TYPED, agents, base);
        language.statement(statement);
        return language.parsed();
    }

    private Parsed parsed() {
        var addressed = Targets.ofOptions(edits, base);
        return new Parsed(nodes,
                hasReferences && problems.isEmpty() ? Targets.ofReferences(addressed, base.get()) : addressed,
                problems);
    }

    private Layouts commented() {
        return Layouts.ofObjects((_, layout) -> layout.withComments(comments));
    }

    private void add(ConfigurationEdit edit) {
        edits.add(comments.isEmpty() ? edit : commented().in(edit));
    }

    private void keep(OpaqueElement object) {
        additions.keep(object.withLayout(Layout.NONE.withComments(comments)));
    }

    private Resource completed(Resource resource) {
        return source == Source.TYPED && resource instanceof Resource.Clone clone
                ? new TypedDefaults(agents).completeClone(clone, base.get())
                : resource;
    }

    private void statement(List<Token> words) {
        var cursor = new Cursor(words, problems);
        var keyword = cursor.keyword();
        hasReferences |= words.stream()
                .anyMatch(word -> word.text().startsWith("$id-ref=") || word.text().startsWith("@"));
        switch (keyword.text().toLowerCase(Locale.ROOT)) {
            case "node" -> new NodeParser(cursor).read().map(commented()::in).ifPresent(this::node);
            case "primitive", "rsc_template" -> resource(keyword,
                    new PrimitiveParser(cursor, source, agents).read());
            case "group", "clone", "ms", "master" ->
                resource(keyword, new ContainerParser(cursor, source).read().map(this::completed));
            case "bundle" -> resource(keyword, new BundleParser(cursor, source).read());
            case "tag" -> resource(keyword, tag(cursor));
            case "location", "colocation", "collocation", "order", "rsc_ticket" ->
                new ConstraintParser(cursor, source).read().ifPresent(constraint -> {
                    define(keyword, constraint.id());
                    add(new ConfigurationEdit.PutConstraint(constraint));
                });
            case "fencing_topology" -> fencing(cursor);
            case "xml" -> xml(keyword, XmlStatement.read(cursor));
            case "property" -> options(cursor, ConfigurationEdit.Section.PROPERTIES);
            case "rsc_defaults" -> options(cursor, ConfigurationEdit.Section.RSC_DEFAULTS);
            case "op_defaults" -> options(cursor, ConfigurationEdit.Section.OP_DEFAULTS);
            case "delete" -> delete(cursor);
            case "monitor" -> additions.monitor(cursor);
            case "alert" -> AlertSyntax.read(cursor).ifPresent(this::keep);
            case "role", "user", "acl_target", "acl_group" ->
                RightsSyntax.read(cursor).ifPresent(this::keep);
            case String word -> cursor.problem(keyword, "unknown statement '" + word + "'"
                    + Suggestion.hint(word, STATEMENTS));
        }
    }

    /** In a file the keyword alone means an empty topology. Typed alone, it is more likely a mistake. */
    private void fencing(Cursor cursor) {
        if (source == Source.TYPED && cursor.atEnd()) {
            cursor.expected("a fence device, or a node and a colon");
        }
        add(new ConfigurationEdit.SetFencing(new FencingParser(cursor, nodes).read()));
    }

    private void define(Token keyword, ResourceId id) {
        if (!defined.add(id)) {
            problems.add(keyword.problem("'" + id + "' is defined twice"));
        }
    }

    private void resource(Token keyword, Optional<? extends Resource> read) {
        read.ifPresent(resource -> {
            define(keyword, resource.id());
            add(new ConfigurationEdit.PutResource(resource));
        });
    }

    private void xml(Token keyword, Configuration said) {
        said.resources().forEach(resource -> define(keyword, resource.id()));
        said.constraints().forEach(constraint -> define(keyword, constraint.id()));
        nodes.addAll(said.nodes());
        var objects = new ArrayList<>(XmlStatement.edits(said.withExtras(Extras.NONE)));
        if (!objects.isEmpty()) {
            // The outermost object comes last, and takes the comments.
            var outermost = objects.removeLast();
            edits.addAll(objects);
            add(outermost);
        }
        said.extras().elements().forEach(additions::keep);
    }

    private Optional<Resource.Tag> tag(Cursor cursor) {
        if (!cursor.atEnd() && Scores.isScore(cursor.peek())) {
            cursor.dropColon();
        }
        var id = cursor.takeId("an id");
        var objects = cursor.rest().stream().map(Token::text).toList();
        if (id.isPresent() && objects.isEmpty()) {
            cursor.expected("the id of an object");
        }
        cursor.skipRest();
        return id.map(name -> new Resource.Tag(name, objects, Extras.NONE));
    }

    /**
     * Adds a node statement. A bare name makes no edit, because nodes join a cluster by themselves; see
     * {@link Parsed#onFile}.
     */
    private void node(NodeEntry node) {
        nodes.add(node);
        var values = node.attributes().values();
        boolean isBare = values.isEmpty() && node.utilization().isEmpty() && node.extras().isEmpty();
        if (node.equals(new NodeEntry(node.name(), NvSet.of(values)))) {
            values.forEach((name, value) -> edits
                    .add(new ConfigurationEdit.SetNodeAttribute(node.name(), name, value)));
        } else if (!isBare || base.get().node(node.name()).isPresent()) {
            edits.add(new ConfigurationEdit.PutNode(node));
        }
    }

    /** Adds {@code description="..."} to the extras if it comes next. */
    static Extras description(Cursor cursor, Extras extras) {
        return !cursor.atEnd() && cursor.peek().text().startsWith(DESCRIPTION)
                ? extras.with("description", cursor.take().text().substring(DESCRIPTION.length()))
                : extras;
    }

    private void options(Cursor cursor, ConfigurationEdit.Section section) {
        var id = cursor.takeNewId();
        var parser = new SetParser(cursor, Set.of());
        var set = source == Source.TYPED ? parser.readValues() : parser.read();
        if (set.isRedundant()) {
            // crmsh prints only the id of an empty set.
            if (id.isEmpty()) {
                cursor.expected("NAME=VALUE");
            }
            return;
        }
        var finalId = id.equals(section.usualId()) ? "" : id;
        if (!comments.isEmpty() && set.rules().isEmpty()) {
            comments = commentsOfSets.merge(section + " " + finalId, comments,
                    (earlier, own) -> Stream.concat(earlier.stream(), own.stream()).toList());
        }
        add(new ConfigurationEdit.SetValues(section,
                new NvSet(finalId, set.score(), set.rules(), set.values(), set.pairIds(), set.extras())));
    }

    private void delete(Cursor cursor) {
        cursor.takeIf("--force");
        var ids = new ArrayList<ResourceId>();
        do {
            cursor.takeId("the id of a resource or constraint").filter(id -> !additions.delete(id))
                    .ifPresent(ids::add);
        } while (!cursor.atEnd());
        if (!ids.isEmpty()) {
            add(new ConfigurationEdit.Delete(ids));
        }
    }
}
