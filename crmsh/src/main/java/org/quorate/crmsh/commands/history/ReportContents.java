package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.agent.AgentMetadata;
import org.quorate.cib.ConfigurationCib;
import org.quorate.codec.CibXml;
import org.quorate.codec.HistoryReplies.PastCommits;
import org.quorate.codec.HistoryReplies.PastEvents;
import org.quorate.codec.HistoryReplies.PastIncident;
import org.quorate.codec.JsonAt;
import org.quorate.codec.Redaction;
import org.quorate.crmsh.client.CallResult;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.SavedReport;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.Incidents;
import org.quorate.membership.NodeName;
import org.quorate.model.Resource;
import org.quorate.model.Secrets;
import org.quorate.model.text.Suggestion;
import org.quorate.status.ClusterStatus;

/** Collects the files of a report. Unavailable data causes a warning and is listed in the description. */
public final class ReportContents {

    /** The number of most recent transitions, commits and incidents that are included in full. */
    private static final int MOST_IN_FULL = 20;
    private static final String STATUS = "/v1/status";
    private static final String CIB = "/v1/cib";
    private static final String EVENTS = "/v1/history/events";
    private static final String CHANGES = "/v1/history/changes";
    private static final String VERSION = "/v1/history/version?number=";

    private final Session session;
    private final ReportOptions options;
    private final HistoryText text = new HistoryText(new TimeWords(Instant.now(), ZoneOffset.UTC));
    private final SortedMap<String, JsonAt> replies = new TreeMap<>();
    private final SortedMap<String, String> files = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    public ReportContents(Session session, ReportOptions options) {
        this.session = session;
        this.options = options;
    }

    public SortedMap<String, String> collect() {
        var patterns = options.words("p").stream().map(PastQueries::pattern).toList();
        ask(STATUS, "");
        var self = status().map(status -> status.source().node()).orElse("local");
        var nodes = nodes(self);
        if (reply(STATUS).isPresent()) {
            askDaemon();
        }
        var marked = privateParameters();
        var redaction = new Redaction(name -> marked.contains(name)
                || patterns.stream().anyMatch(pattern -> pattern.matcher(name).lookingAt()));
        replies.values().forEach(reply -> redaction.learn(reply.value()));
        replies.replaceAll((_, reply) -> JsonAt.root(redaction.of(reply.value())));
        replies.forEach((call, reply) -> files.put(SavedReport.fileOf(call), reply.value().line() + "\n"));
        render();
        nodes.forEach(node -> collectNode(node, self, redaction));
        files.keySet().removeIf(
                name -> options.all("e").stream().anyMatch(each -> ("/" + name).endsWith("/" + each)));
        missing.replaceAll(redaction::of);
        missing.forEach(why -> session.screen().errorLine("warning: not in the report: " + why));
        put(SavedReport.DESCRIPTION, Stream.concat(Stream.of("Quorate cluster report. Times are in UTC.",
                "Version: " + status().map(status -> status.source().version()).orElse("unknown"),
                "Made on: " + self, "From: " + options.from(), "To: " + options.until(),
                "Secrets are replaced by " + Secrets.MASK, "Examine it with: crm -H REPORT history"),
                missing.stream().map(why -> "Missing: " + why)));
        return files;
    }

    private List<String> nodes(String self) {
        var named = options.words("n");
        var all = status().map(ClusterStatus::nodeNames);
        for (var name : named) {
            if (!NodeName.isValid(name) || !all.orElse(named).contains(name)) {
                throw Refusal.because(
                        "there is no node '" + name + "'" + Suggestion.hint(name, all.orElse(List.of())));
            }
        }
        return options.has("S") ? List.of(self) : named.isEmpty() ? all.orElse(List.of(self)) : named;
    }

    private void ask(String call, String query) {
        var reply = session.api().tryGet(call + query, PastQueries.LIMIT);
        if (reply instanceof CallResult.Interrupted) {
            throw Refusal.because("interrupted; no report was written");
        }
        try {
            replies.put(call, session.api().accept(reply));
        } catch (Refusal refusal) {
            missing.add(call + ": " + String.join("; ", refusal.lines()));
        }
    }

    private Optional<JsonAt> reply(String call) {
        return Optional.ofNullable(replies.get(call));
    }

    private Optional<ClusterStatus> status() {
        return reply(STATUS).map(reply -> reply.as(ClusterStatus.class));
    }

    private void askDaemon() {
        ask(CIB, "");
        ask(CHANGES, "");
        ask(EVENTS, "?detail=1&since=" + options.from() + "&until=" + options.until());
        reply(EVENTS).map(reply -> reply.as(PastEvents.class).omitted()).filter(count -> count > 0)
                .ifPresent(count -> missing.add(count + " older events; choose a shorter time frame"));
        if (options.has("Q")) {
            return;
        }
        // The oldest comes first, because the daemon goes on from the state that it has last replayed.
        events().reversed().stream().filter(event -> event.kind() == HistoryEvent.Kind.TRANSITION)
                .limit(MOST_IN_FULL).toList().reversed()
                .forEach(event -> Stream.of("cib", "status", "graph", "node-states")
                        .forEach(call -> ask("/v1/history/" + call + "?index=" + event.index(), "")));
        versions().stream().filter(each -> !each.objects().isEmpty() && !each.at().isBefore(options.from())
                && !each.at().isAfter(options.until())).limit(MOST_IN_FULL)
                .flatMap(each -> Stream.of(each.version(), each.version() - 1)).distinct()
                .forEach(number -> ask(VERSION + number, ""));
    }

    private List<HistoryEvent> events() {
        return reply(EVENTS).map(reply -> reply.as(PastEvents.class).events()).orElse(List.of());
    }

    private List<ConfigurationVersion> versions() {
        return reply(CHANGES).map(reply -> reply.as(PastCommits.class).changes()).orElse(List.of());
    }

    /** The parameters that an agent's metadata marks as private. */
    private Set<String> privateParameters() {
        return replies.values().stream().filter(reply -> reply.has("configuration"))
                .flatMap(reply -> PastQueries.configuration(reply).primitives().stream())
                .map(Resource.Primitive::agent).distinct()
                .flatMap(agent -> session.agents().metadata(agent).stream())
                .flatMap(metadata -> metadata.parameters().stream())
                .filter(parameter -> parameter.traits().contains(AgentMetadata.Trait.PRIVATE))
                .map(AgentMetadata.Parameter::name).collect(Collectors.toSet());
    }

    /** Renders the human-readable files from the replies, after their secrets have been masked. */
    private void render() {
        reply(STATUS).ifPresent(status -> put("status.txt", PastQueries.status(status).lines()));
        reply(CIB).map(PastQueries::configuration).ifPresent(configuration -> {
            files.put("cib.txt", PastQueries.print(session, configuration));
            files.put("cib.xml", CibXml.write(ConfigurationCib.cib(configuration)));
        });
        if (reply(EVENTS).isEmpty()) {
            return;
        }
        put("events.txt", events().stream().map(text::line));
        put("changes.txt", versions().stream()
                .flatMap(version -> Stream.concat(Stream.of(text.line(version)), diff(version).stream())));
        var events = events();
        var pages = new TreeMap<Long, String>();
        Incidents.read((_, reader) -> events.forEach(reader), incident -> pages.put(incident.number(),
                String.join("\n", text.page(PastIncident.whole(incident))) + "\n"));
        put("incidents.txt", pages.reversed().values().stream().limit(MOST_IN_FULL));
    }

    private List<String> diff(ConfigurationVersion version) {
        return reply(VERSION + version.version()).map(PastQueries::configuration)
                .flatMap(after -> reply(VERSION + (version.version() - 1)).map(PastQueries::configuration)
                        .map(before -> PastQueries.diff(session, before, after)))
                .orElse(List.of());
    }

    private void collectNode(String node, String self, Redaction redaction) {
        var source = new NodeFiles(session, options);
        try {
            var found = node.equals(self) ? source.local() : source.of(node);
            found.files().forEach((name, content) -> files
                    .put("nodes/" + node + "/" + name.replaceAll("^\\.|[^\\w.-]", "_"),
                            redaction.of(content)));
            found.missing().forEach(why -> missing.add(node + ": " + why));
        } catch (IOException e) {
            missing.add("the files of " + node + ": " + e.getMessage() + "; run 'crm report -S' there");
        }
    }

    private void put(String name, Stream<String> lines) {
        files.put(name, lines.map(line -> line + "\n").collect(Collectors.joining()));
    }
}
