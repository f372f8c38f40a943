package org.quorate.api.routes;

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
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.api.status.StatusMaking;
import org.quorate.codec.CodecException;
import org.quorate.codec.QueryReplies.AgentList;
import org.quorate.codec.QueryReplies.Drawn;
import org.quorate.codec.QueryReplies.DrawnBox;
import org.quorate.codec.QueryReplies.KnownOption;
import org.quorate.codec.QueryReplies.KnownOptions;
import org.quorate.codec.QueryReplies.LogPlace;
import org.quorate.codec.QueryReplies.RecentCommit;
import org.quorate.codec.QueryReplies.RecentCommits;
import org.quorate.codec.QueryReplies.WaitEnd;
import org.quorate.codec.QueryReplies.Waited;
import org.quorate.drawing.ConfigurationGraph;
import org.quorate.drawing.PlanGraph;
import org.quorate.drawing.Sketch;
import org.quorate.history.ActionWords;
import org.quorate.model.AgentName;
import org.quorate.model.options.OptionCatalog;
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
        return Reply.ok(control.punctuality().figures(control.guardianTiming(),
                Owners.timings(control.state().configuration())));
    }

    Reply cib(Call call) {
        call.onlyQuery("masked");
        var cib = control.state().cib();
        var reply = Reply.ok(new RecentCommits(cib.version(),
                cib.history().reversed().stream().map(QueryCalls::commit).toList()), cib.current());
        return call.query("masked").isPresent() ? Masking.of(reply) : reply;
    }

    private static RecentCommit commit(ConfigurationChange change) {
        var origin = change.origin();
        return new RecentCommit(change.version(), change.at(), origin.user(), origin.node(), origin.client(),
                change.message(), change.edits().size());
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
        var boxes = sketch.boxes().stream().map(placed -> new DrawnBox(placed.box().label(),
                placed.box().kind() == PlanGraph.Kind.POINT, point(placed.corner()), point(placed.size())))
                .toList();
        return Reply.ok(new Drawn(point(sketch.size()), boxes,
                sketch.lines().stream().map(line -> line.stream().map(QueryCalls::point).toList()).toList()));
    }

    private static List<Long> point(Sketch.Point point) {
        return List.of(Math.round(point.x()), Math.round(point.y()));
    }

    Reply why(Call call) {
        call.onlyQuery("resource", "node");
        return new WhyCall(control).answer(call);
    }

    Reply agents(Call call) {
        call.onlyQuery();
        return Reply.ok(new AgentList(control.agents().agents().stream().map(AgentName::toString).toList()));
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
                Reply.ok(metadata);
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
        return Reply.ok(new Waited(holds ? WaitEnd.HOLDS : WaitEnd.WAITING, snapshot.view().revision(),
                holds ? List.of() : says));
    }

    static Reply options() {
        return Reply.ok(new KnownOptions(known(OptionCatalog.PROPERTIES), known(OptionCatalog.META),
                known(OptionCatalog.OPERATION), known(OptionCatalog.FENCE_DEVICE)));
    }

    private static List<KnownOption> known(OptionCatalog catalog) {
        return catalog.options().stream().map(option -> new KnownOption(option.name(), option.aliases(),
                option.kind().word(), option.kind().choices(), option.defaultValue(), option.meaning()))
                .toList();
    }

    Reply log(Call call) {
        call.onlyQuery();
        return Reply.ok(new LogPlace(control.view().logFile().toString()));
    }
}
