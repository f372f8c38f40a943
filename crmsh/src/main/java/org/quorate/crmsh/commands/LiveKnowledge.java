package org.quorate.crmsh.commands;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.quorate.agent.AgentMetadata;
import org.quorate.codec.CodecException;
import org.quorate.crmsh.client.ShadowCibs;
import org.quorate.crmsh.commands.configure.ConfigureLevel;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.completion.Knowledge;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.AgentResolver;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.OptionKind;
import org.quorate.model.edit.ConfigurationEdit.Section;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Printable;
import org.quorate.status.ClusterStatus;
import org.quorate.status.ResourceLine;

/** Supplies completion data from the daemon. The data is empty if the daemon does not reply quickly. */
public final class LiveKnowledge implements Knowledge {

    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final int MOST_FILES = 10_000;
    private static final long FRESH_NANOS = Duration.ofSeconds(2).toNanos();

    private final Session session;
    private final Shell shell;
    private Optional<ClusterStatus> status = Optional.empty();
    private long asked;

    public LiveKnowledge(Session session, Shell shell) {
        this.session = session;
        this.shell = shell;
    }

    @Override
    public SortedMap<String, String> commands(String level) {
        var names = new TreeMap<String, String>();
        if (level.isEmpty()) {
            levels().forEach(name -> names.put(name, ""));
        }
        (level.isEmpty() ? shell.root() : shell.level(level)).commands().stream()
                .filter(command -> command.advice().isEmpty())
                .forEach(command -> names.put(command.name(), ""));
        new Manual().sections(level).forEach(section -> names.replace(section.name(), "", section.summary()));
        return names;
    }

    @Override
    public String fullName(String level, String word) {
        return shell.resolve(level, word).orElse(word);
    }

    @Override
    public String usage(String level, String command) {
        return new Manual().usage(level, command).orElse("");
    }

    @Override
    public List<String> shadows() {
        try {
            return ShadowCibs.of(System.getenv()).names();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Override
    public List<String> files(String beginning) {
        var folder = beginning.substring(0, beginning.lastIndexOf('/') + 1);
        try (var files = Files.list(Path.of(folder))) {
            return files.limit(MOST_FILES).filter(file -> (folder + file.getFileName()).startsWith(beginning))
                    .map(file -> folder + file.getFileName() + (Files.isDirectory(file) ? "/" : ""))
                    .filter(name -> Printable.line(name).equals(name)).sorted().toList();
        } catch (IOException | UncheckedIOException | InvalidPathException e) {
            return List.of();
        }
    }

    @Override
    public List<String> levels() {
        return List.copyOf(RootLevel.LEVELS);
    }

    /** The name of this node; empty without a daemon. */
    public Optional<String> node() {
        return status().map(status -> status.source().node()).filter(name -> !name.isEmpty());
    }

    private Optional<ClusterStatus> status() {
        if (status.isEmpty() || System.nanoTime() - asked > FRESH_NANOS) {
            status = orElse(Optional.empty(), () -> session.status(LIMIT));
            asked = System.nanoTime();
        }
        return status;
    }

    /** Returns the fallback if a reply is malformed or a refusal. */
    private static <T> T orElse(T otherwise, Supplier<T> read) {
        try {
            return read.get();
        } catch (CodecException | Refusal e) {
            return otherwise;
        }
    }

    @Override
    public List<String> nodes() {
        return orElse(List.of(), () -> status()
                .map(ClusterStatus::nodeNames)
                .orElseGet(() -> configuration().nodes().stream().map(node -> node.name().value()).toList()));
    }

    @Override
    public SortedMap<String, List<String>> resources() {
        var all = new TreeMap<String, List<String>>();
        return orElse(all, () -> {
            if (status().isEmpty()) {
                configuration().resources().forEach(resource -> all.put(resource.id().value(), List.of()));
            }
            var resources = status().map(ClusterStatus::resources).orElse(List.of());
            for (var resource : resources) {
                var nodes = resource.nodes();
                if (resource.isPrimitive()) {
                    all.put(resource.id(), nodes);
                }
                var group = resource.container().isEmpty() && resource.shape() instanceof ResourceLine.Group
                        ? resource.id()
                        : resource.container();
                if (!group.isEmpty()) {
                    all.merge(group, nodes, LiveKnowledge::union);
                }
            }
            return all;
        });
    }

    private static List<String> union(List<String> one, List<String> other) {
        var all = new ArrayList<>(one);
        other.stream().filter(node -> !one.contains(node)).forEach(all::add);
        return all;
    }

    @Override
    public Configuration configuration() {
        return orElse(Configuration.EMPTY, () -> ((ConfigureLevel) shell.level("configure")).now());
    }

    @Override
    public List<AgentName> agents() {
        return List.copyOf(known().agents());
    }

    /** The daemon's agents, or the locally installed ones if there is no daemon. */
    private AgentKnowledge known() {
        return session.agents().agents().isEmpty()
                ? orElse(AgentKnowledge.NONE, session::localAgents)
                : session.agents();
    }

    @Override
    public Optional<AgentMetadata> metadata(String agent) {
        var known = known();
        return new AgentResolver(known)
                .resolve(agent) instanceof AgentResolver.Resolution.Agent(var name)
                        ? known.metadata(name)
                        : Optional.empty();
    }

    @Override
    public List<Option> options(Section section) {
        return switch (section) {
            case PROPERTIES -> options(OptionCatalog.PROPERTIES);
            case RSC_DEFAULTS -> metaAttributes();
            case OP_DEFAULTS -> options(OptionCatalog.OPERATION);
        };
    }

    @Override
    public List<Option> metaAttributes() {
        return options(OptionCatalog.META);
    }

    private static List<Option> options(OptionCatalog catalog) {
        return catalog.options().stream()
                .map(option -> new Option(option.name(), option.meaning(), values(option.kind()))).toList();
    }

    private static List<String> values(OptionKind kind) {
        if (kind instanceof OptionKind.Choice(var words)) {
            return words;
        }
        return kind instanceof OptionKind.Truth ? List.of("true", "false") : List.of();
    }
}
