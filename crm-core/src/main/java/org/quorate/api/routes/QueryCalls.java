package org.quorate.api.routes;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.quorate.agent.AgentCatalog.Lookup;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Masking;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.ClusterSnapshot;
import org.quorate.api.control.Condition;
import org.quorate.api.control.PunctualityJson;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.AgentMetadataJson;
import org.quorate.codec.CodecException;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.drawing.ConfigurationGraph;
import org.quorate.drawing.PlanGraph;
import org.quorate.drawing.Sketch;
import org.quorate.history.ActionWords;
import org.quorate.model.AgentName;
import org.quorate.model.text.Suggestion;
import org.quorate.state.ConfigurationChange;
import org.quorate.state.ownership.Owners;

/** The read-only API calls. */
final class QueryCalls {

    private static final Duration STATUS_LIMIT = Duration.ofSeconds(30);
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(60);

    private static final int MOST_BOXES = 300;

    private final ClusterControl control;
    private final InstantSource clock;
    private final Watch watch;

    QueryCalls(ClusterControl control, InstantSource clock, Watch watch) {
        this.control = control;
        this.clock = clock;
        this.watch = watch;
    }

    Reply status(Call call) throws InterruptedException {
        call.onlyQuery("since", "limit");
        var since = call.query("since");
        if (since.isPresent()) {
            if (!since.get().matches("\\d{1,18}")) {
                throw new CodecException("should be the revision of a status", "since");
            }
            long known = Long.parseLong(since.get());
            watch.until(call, () -> control.view().revision() != known, call.limit(STATUS_LIMIT));
        }
        return StatusMaking.reply(control, clock.instant());
    }

    Reply metrics(Call call) {
        call.onlyQuery();
        var fields = PunctualityJson.of(control.punctuality());
        control.guardianTiming().ifPresent(guardian -> fields.put("guardian",
                PunctualityJson.of(guardian, Owners.timings(control.state().configuration()))));
        return Reply.ok(fields);
    }

    Reply cib(Call call) {
        call.onlyQuery("masked");
        var cib = control.state().cib();
        var reply = Reply.ok(Reply.fields().put("version", cib.version())
                .putAll(ConfigurationJson.reply(cib.current()))
                .put("history", list(cib.history().reversed(), QueryCalls::change)));
        return call.query("masked").isPresent() ? Masking.of(reply) : reply;
    }

    private static Json change(ConfigurationChange change) {
        return object().put("version", change.version()).put("at", change.at().toString())
                .put("user", change.origin().user()).put("node", change.origin().node())
                .put("client", change.origin().client()).put("message", change.message())
                .put("edits", change.edits().size()).done();
    }

    /** The graph of {@code crm configure graph}, laid out. */
    Reply graph(Call call) {
        call.onlyQuery();
        var configuration = control.state().configuration();
        if (configuration.resources().size() + configuration.constraints().size() > MOST_BOXES) {
            throw new CallRefusal(Reply.CONFLICT, "graph", "is drawn for at most " + MOST_BOXES
                    + " resources and constraints; use: crm configure graph");
        }
        var sketch = Sketch.of(ConfigurationGraph.of(configuration));
        return Reply.ok(Reply.fields().put("size", point(sketch.size()))
                .put("boxes", list(sketch.boxes(), placed -> object().put("label", placed.box().label())
                        .put("dashed", placed.box().kind() == PlanGraph.Kind.POINT)
                        .put("corner", point(placed.corner())).put("size", point(placed.size())).done()))
                .put("edges", list(sketch.lines(), line -> list(line, QueryCalls::point))));
    }

    private static Json point(Sketch.Point point) {
        return list(List.of(point.x(), point.y()), value -> Json.of(Math.round(value)));
    }

    Reply why(Call call) {
        call.onlyQuery("resource", "node");
        return new WhyCall(control).answer(call);
    }

    Reply agents(Call call) {
        call.onlyQuery();
        return Reply.ok(Reply.fields().put("agents", Json.texts(control.agents().agents())));
    }

    Reply agent(Call call) {
        var name = call.request().path().substring("/v1/agents/".length());
        var parsed = AgentName.parse(name);
        if (parsed.isEmpty()) {
            var all = control.agents().agents().stream().map(AgentName::toString).toList();
            throw new CallRefusal(Reply.NOT_FOUND, "agent " + name, "is not the name of an agent such as"
                    + " ocf:heartbeat:IPaddr2" + Suggestion.hint(name, all));
        }
        return switch (control.agents().metadata(parsed.get())) {
            case Lookup.Found(var metadata) ->
                Reply.ok(Reply.fields().putAll(AgentMetadataJson.json(metadata)));
            case Lookup.Unknown(var why) -> Reply.problem(Reply.NOT_FOUND, "agent " + name, why);
            case Lookup.Unreadable(var why) -> Reply.problem(Reply.CONFLICT, "agent " + name, why);
        };
    }

    Reply await(Call call) throws InterruptedException {
        call.onlyQuery("until", "limit");
        var conditions = call.queries("until").stream()
                .map(text -> Condition.of(text, ClusterSnapshot.of(control)))
                .toList();
        if (conditions.isEmpty()) {
            throw new CodecException("the query names nothing to wait for: ?until=settled", "until");
        }
        boolean holds = watch.until(call, () -> {
            var snapshot = ClusterSnapshot.of(control);
            return conditions.stream().allMatch(condition -> condition.holds(snapshot));
        }, call.limit(WAIT_LIMIT));
        var snapshot = ClusterSnapshot.of(control);
        var says = new ArrayList<String>();
        conditions.stream().filter(condition -> !condition.holds(snapshot))
                .forEach(open -> says.add(open.missing()));
        snapshot.open().forEach(action -> says.add(ActionWords.line(action.work()) + " has not ended"));
        return Reply.ok(Reply.fields().put("ended", holds ? "holds" : "waiting")
                .put("revision", snapshot.view().revision())
                .put("says", Json.texts(holds ? List.of() : says)));
    }

    Reply log(Call call) {
        call.onlyQuery();
        return Reply.ok(Reply.fields().put("logFile", control.view().logFile().toString()));
    }
}
