package org.quorate.api.routes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Masking;
import org.quorate.api.control.ClusterHistory;
import org.quorate.api.control.ClusterView;
import org.quorate.api.control.PastView;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.cib.ElementText;
import org.quorate.codec.ChangeReplies.Version;
import org.quorate.codec.CodecException;
import org.quorate.codec.EventQuery;
import org.quorate.codec.HistoryReplies.CommitDiff;
import org.quorate.codec.HistoryReplies.PastAction;
import org.quorate.codec.HistoryReplies.PastCommits;
import org.quorate.codec.HistoryReplies.PastFencing;
import org.quorate.codec.HistoryReplies.PastFencings;
import org.quorate.codec.HistoryReplies.PastGraph;
import org.quorate.codec.HistoryReplies.PastNodeStates;
import org.quorate.decision.fencing.FencePlan;
import org.quorate.history.ActionWords;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.history.HistoryEvent.Kind;
import org.quorate.history.PastState;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.Printer;
import org.quorate.language.TextDiff;
import org.quorate.membership.NodeName;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.pacemaker.LiveCib;
import org.quorate.state.Access.Right;
import org.quorate.state.VersionedConfiguration;

/** The API calls that read the history. They need no quorum. */
final class HistoryCalls {

    private final ClusterView present;
    private final ClusterHistory history;
    private final InstantSource clock;
    private final OneAtATime turn = new OneAtATime("history");

    @FunctionalInterface
    private interface Reading {

        Reply answer(Call call) throws IOException;
    }

    HistoryCalls(ClusterView present, ClusterHistory history, InstantSource clock) {
        this.present = present;
        this.history = history;
        this.clock = clock;
    }

    void addTo(Routes routes) {
        routes.get("/v1/history/fencings", call -> turn.answer(call, () -> fencings(call)));
        Map.<String, Reading>of("changes", this::changes, "version", this::version, "events", this::events,
                "incidents", this::incidents, "status", this::status, "cib", this::cib, "why", this::why,
                "graph", this::graph, "node-states", this::nodeStates, "diff", this::diff)
                .forEach(
                        (name, read) -> routes.get("/v1/history/" + name,
                                call -> turn.answer(call, () -> read.answer(call))));
    }

    private EventQuery query(Call call) {
        return new EventQuery((since, reader) -> {
            try {
                history.events(since, reader);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }, call.request().query());
    }

    private Reply changes(Call call) throws IOException {
        call.onlyQuery();
        var all = new TreeMap<Long, ConfigurationVersion>();
        present.state().cib().history()
                .forEach(change -> all.put(change.version(), ConfigurationVersion.withoutContent(change)));
        history.versions().forEach(version -> all.put(version.version(), version));
        return Reply.ok(new PastCommits(List.copyOf(all.reversed().values())));
    }

    private Reply version(Call call) throws IOException {
        long number = versionNumber(call);
        return Reply.ok(new Version(number), content(present.state().cib(), history, number));
    }

    /** What a commit has changed, as {@code crm changes show} prints it. */
    private Reply diff(Call call) throws IOException {
        long number = versionNumber(call);
        var cib = present.state().cib();
        UnaryOperator<Configuration> seen = call.caller().has(Right.ADMIN) ? whole -> whole : Masking::of;
        var after = seen.apply(content(cib, history, number));
        return Reply.ok(new CommitDiff(number, TextDiff.objects(new Printer(AgentKnowledge.NONE),
                seen.apply(content(cib, history, Math.max(0, number - 1))), after)));
    }

    private long versionNumber(Call call) {
        call.onlyQuery("number");
        if (call.query("number").isEmpty()) {
            throw new CodecException("the query names no version: ?number=12", "number");
        }
        return query(call).number("number");
    }

    static Configuration content(VersionedConfiguration cib, ClusterHistory history, long number)
            throws IOException {
        if (number > cib.version()) {
            throw missing("there is no version " + number + "; the newest is " + cib.version());
        }
        var content = number == cib.version()
                ? Optional.of(cib.current())
                : number == 0 ? Optional.of(Configuration.EMPTY) : history.configuration(number);
        return content.orElseThrow(() -> missing("version " + number
                + " has no content on this node: it was committed under a release that kept none, or while"
                + " this node was away, or it is too old"));
    }

    private Reply events(Call call) {
        call.onlyQuery("since", "until", "resource", "node", "kind", "transition", "detail");
        return Reply.ok(query(call).events());
    }

    /** When each fence device last turned each node off. */
    private Reply fencings(Call call) throws IOException {
        call.onlyQuery();
        var configuration = present.state().configuration();
        var last = new TreeMap<String, PastFencing>();
        history.events(Instant.MIN, event -> {
            if ((event.kind() == Kind.RESULT || event.kind() == Kind.NODE_LOST)
                    && !event.fact(Fact.DEVICE).isEmpty()) {
                FencePlan
                        .devices(configuration, new ResourceId(event.fact(Fact.DEVICE)),
                                new NodeName(event.node()))
                        .forEach(device -> last.put(device + " " + event.node(),
                                new PastFencing(device.value(), event.node(), event.at())));
            }
        });
        return Reply.ok(new PastFencings(List.copyOf(last.values())));
    }

    private Reply incidents(Call call) {
        call.onlyQuery("since", "until", "number");
        return Reply.ok(query(call).incidents());
    }

    private Reply status(Call call) throws IOException {
        call.onlyQuery("at", "index");
        var past = past(call);
        return StatusMaking.reply(past, past.at());
    }

    private Reply cib(Call call) throws IOException {
        call.onlyQuery("at", "index");
        var cib = past(call).state().cib();
        return Reply.ok(new Version(cib.version()), cib.current());
    }

    private Reply nodeStates(Call call) throws IOException {
        call.onlyQuery("at", "index");
        var past = past(call);
        return Reply.ok(new PastNodeStates(
                ElementText.indented(LiveCib.of(LocalClusters.of(past, past.state(), past.at())).status())));
    }

    private Reply why(Call call) throws IOException {
        call.onlyQuery("at", "index", "resource", "node");
        return new WhyCall(past(call)).answer(call);
    }

    private Reply graph(Call call) throws IOException {
        call.onlyQuery("at", "index");
        var transition = past(call).state().progress().transition();
        return Reply.ok(new PastGraph(transition.id(),
                transition.actions().stream()
                        .map(action -> new PastAction(action.id().toString(), ActionWords.line(action.work()),
                                present.words(action.reason()),
                                action.after().stream().map(Object::toString).toList()))
                        .toList()));
    }

    private PastView past(Call call) throws IOException {
        if (call.query("at").isPresent() == call.query("index").isPresent()) {
            throw new CodecException("the query needs either ?at=TIME or ?index=NUMBER", "at");
        }
        if (call.query("index").isPresent()) {
            long index = query(call).number("index");
            var past = history.stateAfter(index)
                    .orElseThrow(() -> missing("this node does not keep the state of log entry " + index));
            return new PastView(present, past, past.since(), List.of());
        }
        var at = query(call).time("at", Instant.MIN);
        if (at.isAfter(clock.instant())) {
            throw missing(at + " is in the future");
        }
        var past = history.stateAt(at).orElseThrow(() -> missing("this node has no record of " + at
                + ": that is before its history begins, or in a gap; another node may have it"));
        return new PastView(present, past, at, quorumNotes(past, at));
    }

    /** Reports a loss of quorum from this node's own events, because the log cannot record one. */
    private List<String> quorumNotes(PastState past, Instant at) throws IOException {
        var notes = new ArrayList<String>();
        history.events(past.since(), event -> {
            if (!event.at().isAfter(at)
                    && (event.kind() == Kind.QUORUM_LOST || event.kind() == Kind.QUORUM_HELD)) {
                notes.clear();
                if (event.kind() == Kind.QUORUM_LOST) {
                    notes.add(event.node() + " had NO QUORUM at that time. This is the state that a majority"
                            + " had last agreed on, at " + past.since());
                }
            }
        });
        return notes;
    }

    private static CallRefusal missing(String message) {
        return new CallRefusal(Reply.NOT_FOUND, "", message);
    }
}
