package org.quorate.crmsh.commands.ra;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.agent.AgentMetadata;
import org.quorate.codec.Json;
import org.quorate.crmsh.agents.LocalAgents;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.display.Wrapping;
import org.quorate.language.AgentResolver;
import org.quorate.language.AgentResolver.Resolution;
import org.quorate.model.AgentName;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Suggestion;

/** {@code crm ra}: the agents of this machine, with or without a cluster. */
public final class AgentLevel implements Level {

    private static final String SERVICE = "service";
    /** The class {@code service} runs an init script if there is one, otherwise a systemd unit. */
    private static final List<String> SERVICES = List.of("lsb", "systemd");

    private final Session session;
    private final Supplier<LocalAgents> agents;
    private final List<ShellCommand> commands;

    public AgentLevel(Session session) {
        this.session = session;
        this.agents = session::localAgents;
        var trials = new AgentTrials(session, this::metadata);
        commands = List.of(
                ShellCommand.of("classes", "", Arity.NONE, this::classes).withJson(),
                ShellCommand.of("list", "<class> [<provider>]", Arity.of(1, 2), this::list).withJson(),
                ShellCommand.of("info", "[<class>:[<provider>:]]<type>", Arity.of(1, 3), this::info)
                        .alias("meta")
                        .withJson(),
                ShellCommand.of("providers", "<type> [<class>]", Arity.of(1, 2), this::providers).withJson(),
                ShellCommand.of("validate", "<agent> [<param>=<value> ...]", Arity.atLeast(1),
                        trials::validate),
                ShellCommand.of("test", "<agent> [<param>=<value> ...] [meta <name>=<value> ...]",
                        Arity.atLeast(1), trials::test),
                ShellCommand.of("lsb-check", "<script>", Arity.of(1, 1), trials::checkScript));
    }

    @Override
    public String name() {
        return "ra";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    /** The installed agent types, by class and provider. */
    private SortedMap<String, SortedMap<String, List<String>>> installed() {
        var all = new TreeMap<String, SortedMap<String, List<String>>>();
        for (var agent : agents.get().agents()) {
            add(all, agent.standard(), agent);
            if (SERVICES.contains(agent.standard())) {
                add(all, SERVICE, agent);
            }
        }
        return all;
    }

    private static void add(SortedMap<String, SortedMap<String, List<String>>> all, String standard,
            AgentName agent) {
        all.computeIfAbsent(standard, _ -> new TreeMap<>())
                .merge(agent.provider(), List.of(agent.type()), AgentLevel::union);
    }

    private static List<String> union(List<String> some, List<String> more) {
        var types = new TreeSet<>(some);
        types.addAll(more);
        return List.copyOf(types);
    }

    private void classes(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("classes",
                    Json.list(installed().entrySet(),
                            entry -> Json
                                    .object().put("class",
                                            entry.getKey())
                                    .put("providers", Json.texts(entry.getValue().keySet().stream()
                                            .filter(name -> !name.isEmpty()).toList()))
                                    .done()));
            return;
        }
        installed().forEach((standard, providers) -> session.say(standard.equals("ocf")
                ? standard + " / " + String.join(" ", providers.keySet())
                : standard));
    }

    private void list(Arguments arguments) {
        var installed = installed();
        var standard = arguments.text(0);
        var providers = installed.get(standard);
        if (providers == null) {
            throw Refusal.because(AgentResolver.STANDARDS.contains(standard)
                    ? "this machine has no agents of class " + standard
                    : "there is no class '" + standard + "'"
                            + Suggestion.hint(standard, AgentResolver.STANDARDS));
        }
        var provider = arguments.maybe(1);
        if (provider.isPresent() && !providers.containsKey(provider.get())) {
            throw Refusal.because("class " + standard + " has no provider '" + provider.get() + "' here"
                    + Suggestion.hint(provider.get(), providers.keySet()));
        }
        var types = providers.entrySet().stream()
                .filter(entry -> provider.isEmpty() || entry.getKey().equals(provider.get()))
                .flatMap(entry -> entry.getValue().stream()).collect(Collectors.toCollection(TreeSet::new));
        if (arguments.wantsJson()) {
            session.say("agents", Json.texts(types));
            return;
        }
        var traits = session.screen().traits();
        (traits.isTerminal() ? Wrapping.columns(types, traits.width()) : types).forEach(session::say);
    }

    private void providers(Arguments arguments) {
        var type = arguments.text(0);
        var standard = arguments.maybe(1).orElse("ocf");
        var known = agents.get().agents();
        var found = known.stream()
                .filter(agent -> agent.type().equals(type) && agent.standard().equals(standard))
                .map(AgentName::provider).filter(provider -> !provider.isEmpty()).toList();
        if (found.isEmpty()) {
            throw Refusal.because("no provider of class " + standard + " has an agent '" + type + "' here"
                    + Suggestion.hint(type, known.stream().filter(agent -> agent.standard().equals(standard))
                            .map(AgentName::type).toList()));
        }
        if (arguments.wantsJson()) {
            session.say("providers", Json.texts(found));
        } else {
            session.say(String.join(" ", found));
        }
    }

    /** Also accepts crmsh's older argument order: type, class, provider. */
    private void info(Arguments arguments) {
        var words = arguments.texts();
        var name = words.size() == 1
                ? words.getFirst()
                : words.get(1) + ":" + (words.size() == 3 ? words.get(2) + ":" : "") + words.getFirst();
        switch (name) {
            case "cluster", "pengine", "crmd", "cib", "pacemaker-schedulerd", "pacemaker-controld" ->
                describe(OptionCatalog.PROPERTIES, arguments);
            case "stonithd", "pacemaker-fenced" -> describe(OptionCatalog.FENCE_DEVICE, arguments);
            default -> {
                if (arguments.wantsJson()) {
                    session.say(Json.mapped(metadata(name)));
                } else {
                    AgentText.lines(metadata(name)).forEach(session::say);
                }
            }
        }
    }

    /** crmsh shows the cluster's own options as if Pacemaker's daemons were agents. */
    private void describe(OptionCatalog catalog, Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("parameters",
                    Json.list(catalog.options(),
                            option -> Json.object().put("name", option.name())
                                    .put("type", option.kind().word()).put("default", option.defaultValue())
                                    .put("short", option.meaning()).done()));
            return;
        }
        for (var option : catalog.options()) {
            session.say(option.name() + " (" + option.kind().word() + ", [" + option.defaultValue() + "])");
            Wrapping.wrap("    ", option.meaning(), session.screen().traits().width()).forEach(session::say);
        }
    }

    /** Returns the agent's metadata; refuses if there is none. */
    private AgentMetadata metadata(String word) {
        var local = agents.get();
        var name = switch (new AgentResolver(local).resolve(word)) {
            case Resolution.Agent(var found) -> found;
            case Resolution.Unknown(var why) -> throw Refusal.because(why);
        };
        return switch (local.lookup(name)) {
            case Lookup.Found(var metadata) -> metadata;
            case Lookup.Unknown(var why) -> throw Refusal.because(why);
            case Lookup.Unreadable(var why) -> throw Refusal.because(why);
        };
    }
}
