package org.quorate.crmsh.commands.history;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.codec.HistoryReplies.PastEvents;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.history.HistoryText;
import org.quorate.crmsh.history.SavedReport;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.history.HistoryEvent;
import org.quorate.model.text.Suggestion;
import org.quorate.status.ClusterStatus;

/** The scope of {@code crm history}: the source, the time frame, the nodes and the level of detail. */
final class HistoryScope {

    static final String LIVE = "live";
    static final Instant NO_END = Instant.parse("9999-01-01T00:00:00Z");

    private final Session session;
    private String source = LIVE;
    private Optional<SavedReport> report = Optional.empty();
    private Instant from = Instant.EPOCH;
    private Instant until = NO_END;
    private long detail;
    private List<String> nodes = List.of();
    private final List<Pattern> excluded = new ArrayList<>();

    HistoryScope(Session session) {
        this.session = session;
    }

    /** The commands that set the scope. Without arguments each shows its setting. */
    List<ShellCommand> commands() {
        return List.of(ShellCommand.of("source", "[<dir>|<file>|live]", ShellCommand.Arity.of(0, 1),
                words -> words.maybe(0).ifPresentOrElse(this::open, () -> session.say(source))),
                ShellCommand.of("refresh", "[force]", ShellCommand.Arity.of(0, 1), _ -> open(source)),
                ShellCommand
                        .of("limit", "[<from_time> [<to_time>]]", ShellCommand.Arity.of(0, 2), this::limit)
                        .alias("timeframe"),
                ShellCommand.of("detail", "<detail_level>", ShellCommand.Arity.of(1, 1),
                        words -> detail = PastQueries.number(words.text(0), "a detail level: 0 or 1")),
                ShellCommand.of("setnodes", "[<node> ...]", ShellCommand.Arity.ANY,
                        words -> nodes = known(words.texts())),
                ShellCommand.of("exclude", "[<regex>|clear]", ShellCommand.Arity.of(0, 1), this::exclude));
    }

    private void open(String name) {
        try {
            report = name.equals(LIVE) ? Optional.empty() : Optional.of(SavedReport.read(Path.of(name)));
            source = name.equals(LIVE) ? LIVE : Path.of(name).toAbsolutePath().toString();
        } catch (IOException | InvalidPathException e) {
            throw Refusal.because(name + " cannot be read as a report of 'crm report': "
                    + (e instanceof NoSuchFileException ? "no such file" : e.getMessage()));
        }
    }

    private void limit(Arguments words) {
        var start = words.maybe(0).filter(word -> !word.isEmpty()).map(PastQueries::time)
                .orElse(Instant.EPOCH);
        var end = words.maybe(1).map(PastQueries::time).orElse(NO_END);
        checkFrame(start, end);
        from = start;
        until = end;
    }

    static void checkFrame(Instant start, Instant end) {
        if (end.isBefore(start)) {
            throw Refusal.usage("the time frame ends (" + TimeWords.local().text(end) + ") before it begins ("
                    + TimeWords.local().text(start) + ")");
        }
    }

    private void exclude(Arguments words) {
        if (words.size() == 0) {
            excluded.forEach(pattern -> session.say(pattern.pattern()));
        } else if (words.has("clear")) {
            excluded.clear();
        } else {
            excluded.add(PastQueries.pattern(words.text(0)));
        }
    }

    /** Refuses unknown node names. */
    List<String> known(List<String> names) {
        var all = allNodes();
        for (var name : names) {
            if (!all.contains(name)) {
                throw Refusal.because("there is no node '" + name + "'" + Suggestion.hint(name, all));
            }
        }
        return names;
    }

    List<String> allNodes() {
        return status().nodeNames();
    }

    ClusterStatus status() {
        return present("status").as(ClusterStatus.class);
    }

    /** Asks the source for {@code /v1/history/CALL}. */
    JsonAt get(String call) {
        return report.isPresent() ? present("history/" + call) : PastQueries.get(session, call);
    }

    /** Asks the source for {@code /v1/CALL}. */
    JsonAt present(String call) {
        return report.map(saved -> session.api().accept(saved.get("/v1/" + call, PastQueries.LIMIT)))
                .orElseGet(() -> session.get("/v1/" + call));
    }

    /** The events that match a query, at the current level of detail. */
    List<HistoryEvent> events(String query) {
        var reply = get("events?detail=" + detail + query).as(PastEvents.class);
        if (reply.omitted() > 0) {
            session.screen().errorLine("warning: " + reply.omitted()
                    + " older events are left out; choose a shorter time frame to see them");
        }
        return reply.events();
    }

    /** The time frame as URL query parameters. */
    String frame() {
        return "&since=" + from + "&until=" + until;
    }

    /** Prints the lines that are not excluded. */
    void print(Stream<String> lines) {
        lines.filter(line -> excluded.stream().noneMatch(each -> each.matcher(line).find()))
                .forEach(session::sayConfiguration);
    }

    void print(List<HistoryEvent> events) {
        print(events.stream()
                .filter(event -> nodes.isEmpty() || event.node().isEmpty() || nodes.contains(event.node()))
                .map(new HistoryText(TimeWords.local())::line));
    }

    String source() {
        return source;
    }

    Optional<SavedReport> report() {
        return report;
    }

    Instant from() {
        return from;
    }

    Instant until() {
        return until;
    }

    /** The nodes selected with {@code setnodes}; by default all nodes. */
    List<String> nodes() {
        return nodes.isEmpty() ? allNodes() : nodes;
    }

    Json saved() {
        return Json.object().put("source", source).put("from", from.toString()).put("until", until.toString())
                .put("detail", detail).put("nodes", Json.texts(nodes)).put("exclude", Json.texts(excluded))
                .done();
    }

    /** Changes nothing if a part cannot be read. */
    void restore(JsonAt saved) {
        var start = saved.field("from").instant();
        var end = saved.field("until").instant();
        long level = saved.amount("detail");
        var names = saved.list("nodes", JsonAt::text);
        var patterns = saved.list("exclude", each -> PastQueries.pattern(each.text()));
        open(saved.text("source"));
        from = start;
        until = end;
        detail = level;
        nodes = names;
        excluded.clear();
        excluded.addAll(patterns);
    }
}
