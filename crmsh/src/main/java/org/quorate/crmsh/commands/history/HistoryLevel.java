package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.quorate.codec.HistoryJson;
import org.quorate.codec.HistoryReplies.PastCommits;
import org.quorate.codec.HistoryReplies.PastIncident;
import org.quorate.codec.HistoryReplies.PastIncidents;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.LogExcerpt;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.model.Problem;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.Suggestion;

/** {@code crm history}: the cluster's past decisions and their results. */
public final class HistoryLevel implements Level {

    private static final OptionParser FILTERS = new OptionParser().value("since").value("until")
            .value("resource").value("node");

    private final Session session;
    private final HistoryScope scope;
    private final List<ShellCommand> commands = new ArrayList<>();

    public HistoryLevel(Session session, Subshell subshell) {
        this.session = session;
        scope = new HistoryScope(session);
        commands.addAll(List.of(
                ShellCommand.of("events",
                        "[--since <time>] [--until <time>] [--resource <rsc>] [--node <node>] [--json]",
                        Arity.ANY, this::events),
                ShellCommand.of("resource", "<rsc> [<rsc> ...]", Arity.atLeast(1),
                        words -> show(words,
                                chosen(scope.from(), scope.until(), words.texts(), List.of())))
                        .withJson(),
                ShellCommand.of("node", "<node> [<node> ...]", Arity.atLeast(1),
                        words -> show(words,
                                chosen(scope.from(), scope.until(), List.of(), words.texts())))
                        .withJson(),
                ShellCommand.of("incident", "[<number>]", Arity.of(0, 1), this::incident).withJson(),
                ShellCommand.of("incidents", "", Arity.NONE,
                        this::listIncidents).withJson(),
                ShellCommand.of("log", "[<node> ...]", Arity.ANY, this::log).withJson(),
                ShellCommand.of("info", "", Arity.NONE, this::info).withJson(),
                new HistorySessions(session, scope).command()));
        commands.addAll(scope.commands());
        commands.addAll(new PastTransitions(session, scope).commands());
        commands.addAll(new PastInputs(session, scope, subshell).commands());
    }

    @Override
    public String name() {
        return "history";
    }

    @Override
    public List<ShellCommand> commands() {
        return List.copyOf(commands);
    }

    private void events(Arguments arguments) {
        var given = arguments.options(FILTERS);
        if (!given.words().isEmpty()) {
            throw Refusal.usage("events: expected an option, got '" + given.words().getFirst() + "'");
        }
        show(arguments,
                chosen(given.text("since").map(PastQueries::time).orElse(scope.from()),
                        given.text("until").map(PastQueries::time).orElse(scope.until()),
                        given.all("resource"), given.all("node")));
    }

    private void show(Arguments arguments, List<HistoryEvent> events) {
        if (arguments.wantsJson()) {
            session.say("events", Json.list(events, HistoryJson::json));
        } else {
            scope.print(events);
        }
    }

    private void listIncidents(Arguments arguments) {
        if (arguments.wantsJson()) {
            session.say("incidents", Json.mapped(incidents()));
        } else {
            scope.print(incidents().stream().map(new HistoryText(TimeWords.local())::summary));
        }
    }

    private List<HistoryEvent> chosen(Instant since, Instant until, List<String> resources,
            List<String> nodes) {
        HistoryScope.checkFrame(since, until);
        var events = scope.events("&since=" + since + "&until=" + until
                + PastQueries.query("resource", resources.isEmpty() ? resources : matching(resources))
                + PastQueries.query("node", nodes));
        if (events.stream().allMatch(event -> event.kind() == HistoryEvent.Kind.GAP)) {
            scope.known(nodes);
            session.screen().errorLine("no such events are recorded in this time frame");
        }
        return events;
    }

    private List<String> resources() {
        return PastQueries.configuration(scope.present("cib")).resources().stream()
                .map(resource -> resource.id().value()).toList();
    }

    /** The current and deleted resources that match these names or {@code *} patterns. */
    private List<String> matching(List<String> names) {
        var known = new TreeSet<>(resources());
        scope.get("changes").as(PastCommits.class).changes()
                .forEach(each -> known.addAll(each.objects()));
        var ids = new ArrayList<String>();
        for (var name : names) {
            var pattern = Pattern.quote(name.split(":", 2)[0]).replace("*", "\\E.*\\Q");
            var found = known.stream().filter(Pattern.compile(pattern).asMatchPredicate()).toList();
            if (found.isEmpty()) {
                throw Refusal.because("there is no resource '" + name + "'" + Suggestion.hint(name, known));
            }
            ids.addAll(name.contains(":") ? List.of(name) : found);
        }
        return ids;
    }

    private List<PastIncident> incidents() {
        return scope.get("incidents?" + scope.frame()).as(PastIncidents.class).incidents();
    }

    private void incident(Arguments arguments) {
        var number = arguments.maybe(0)
                .map(word -> PastQueries.number(word, "an incident; see: crm history incidents"))
                .or(() -> incidents().reversed().stream().findFirst().map(PastIncident::number));
        if (number.isEmpty() && arguments.wantsJson()) {
            session.say("incidents", Json.texts(List.of()));
            return;
        }
        if (number.isEmpty()) {
            scope.print(scope.events(scope.frame() + "&kind=gap"));
            session.say("no incident is recorded");
            return;
        }
        var found = scope.get("incidents?number=" + number.get()).as(PastIncidents.class).incidents();
        if (found.isEmpty() || number.get() == 0) {
            throw Refusal.because("there is no incident " + number.get() + "; see: crm history incidents");
        }
        if (arguments.wantsJson()) {
            session.say("incidents", Json.mapped(found));
        } else {
            new HistoryText(TimeWords.local()).page(found.getFirst()).forEach(session::sayConfiguration);
        }
    }

    private record LogLine(Instant at, String text) {}

    private void log(Arguments arguments) {
        var lines = new ArrayList<LogLine>();
        var missing = new ArrayList<Problem>();
        var nodes = arguments.size() == 0 ? scope.nodes() : scope.known(arguments.texts());
        for (var node : nodes) {
            try {
                var at = Instant.EPOCH;
                for (var line : logOf(node).lines().toList()) {
                    at = LogExcerpt.time(line).orElse(at);
                    lines.add(new LogLine(at, node + " " + line));
                }
            } catch (IOException e) {
                missing.add(new Problem("log of " + node, String.valueOf(e.getMessage())));
            }
        }
        if (missing.size() == nodes.size()) {
            throw Refusal.of(missing);
        }
        var sorted = lines.stream().sorted(Comparator.comparing(LogLine::at)).map(LogLine::text);
        if (arguments.wantsJson()) {
            session.sayLines(arguments, "lines", sorted.toList());
        } else {
            scope.print(sorted);
        }
        session.warn(missing);
    }

    private String logOf(String node) throws IOException {
        if (scope.report().isPresent()) {
            var log = scope.report().get().files().get("nodes/" + node + "/" + NodeFiles.LOG);
            if (log == null) {
                throw new IOException("it is not in the report");
            }
            return LogExcerpt.of(log, scope.from(), scope.until());
        }
        var files = new NodeFiles(session,
                ReportOptions.read(List.of("-f", scope.from().toString(), "-t", scope.until().toString())));
        var found = node.equals(scope.status().source().node()) ? files.local() : files.of(node);
        if (!found.files().containsKey(NodeFiles.LOG)) {
            throw new IOException(String.join("; ", found.missing()));
        }
        return found.files().getOrDefault(NodeFiles.LOG, "");
    }

    private void info(Arguments arguments) {
        var events = scope.events(scope.frame());
        var facts = new LinkedHashMap<String, String>();
        facts.put("Source", scope.source() + ", as " + scope.status().source().node() + " recorded it");
        facts.put("Period", range(events.stream().map(event -> TimeWords.local().text(event.at())).toList()));
        facts.put("Nodes", String.join(" ", scope.nodes()));
        facts.put("Resources", String.join(" ", resources()));
        facts.put("Transitions",
                range(events.stream().filter(event -> event.kind() == HistoryEvent.Kind.TRANSITION)
                        .map(HistoryEvent::transition).toList()));
        facts.put("Incidents", range(incidents().stream().map(PastIncident::number).toList()));
        facts.put("Versions",
                range(scope.get("changes").as(PastCommits.class).changes().reversed().stream()
                        .map(ConfigurationVersion::version).toList()));
        if (arguments.wantsJson()) {
            var fields = Json.object();
            facts.forEach((name, value) -> fields.put(name.toLowerCase(Locale.ROOT), value));
            session.say(fields.done());
            return;
        }
        facts.forEach((name, value) -> session.say(name + ": " + value));
        scope.print(events.stream().filter(event -> event.kind() == HistoryEvent.Kind.GAP).toList());
    }

    private static String range(List<?> all) {
        return all.isEmpty() ? "none" : all.getFirst() + (all.size() == 1 ? "" : " to " + all.getLast());
    }
}
