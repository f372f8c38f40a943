package org.quorate.api.routes;

import java.time.InstantSource;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.callers.Masking;
import org.quorate.api.callers.Tokens;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.codec.CodecException;
import org.quorate.model.text.Printable;
import org.quorate.model.text.Suggestion;
import org.quorate.state.Access.Right;
import org.quorate.state.ClusterState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps request paths to their handlers, and to the right that each needs. docs/openapi.json describes them.
 */
public final class Routes {

    private static final Logger LOG = LoggerFactory.getLogger(Routes.class);
    private static final String AGENT = "/v1/agents/";

    /** The calls with a body that a restricted arbiter answers. It has no key for the others. */
    private static final Set<String> OF_ARBITERS = Set.of("/v1/verify", "/v1/plan", "/v1/simulate",
            "/v1/agent/command", "/v1/cluster/stop", "/v1/cluster/restart");

    private final ClusterControl control;
    private final InstantSource clock;
    private final TreeMap<String, Route> routes = new TreeMap<>();

    /** Handles a call. It may block for as long as the call's timeouts allow. */
    @FunctionalInterface
    interface Answering {

        Reply answer(Call call) throws InterruptedException;
    }

    /** @param right the least. {@link CommandSubmitter} then checks each change by itself */
    record Route(String method, Right right, Answering answering) {}

    private Routes(ClusterControl control, InstantSource clock) {
        this.control = control;
        this.clock = clock;
    }

    public static Routes of(ClusterControl control, InstantSource clock) {
        var routes = new Routes(control, clock);
        var waiting = new Waiting(new CommandSubmitter(control), new Watch(control));
        var edits = new EditCalls(control, clock, waiting.submitting());
        routes.addReading(waiting, edits);
        routes.addOperating(waiting, edits);
        routes.addAdministering(waiting, edits);
        return routes;
    }

    private void addReading(Waiting waiting, EditCalls edits) {
        var queries = new QueryCalls(control, clock, waiting.watch());
        var outlooks = new Outlooks(control);
        var outlook = new OutlookCalls(control, clock, outlooks);
        get("/v1/status", queries::status);
        get("/v1/status/text", new StatusTextCall(control, clock, outlooks)::answer);
        get("/v1/outlook", outlook::outlook);
        get("/v1/survive", outlook::survive);
        get("/v1/metrics", queries::metrics);
        get("/v1/cib", queries::cib);
        get("/v1/graph", queries::graph);
        get("/v1/why", queries::why);
        get("/v1/agents", queries::agents);
        get(AGENT, queries::agent);
        get("/v1/options", _ -> QueryCalls.options());
        get("/v1/wait", queries::await);
        get("/v1/log", queries::log);
        get("/v1/cluster/machines", _ -> MachinesCall.answer(control));
        post("/v1/agent/command", Right.READ,
                new AgentCommandCalls(control, clock, new AgentCommandCalls.Means(edits, waiting))::run);
        post("/v1/verify", Right.READ, edits::verify);
        post("/v1/plan", Right.READ, new PlanCall(control, clock)::answer);
        post("/v1/simulate", Right.READ, new SimulateCall(control, clock)::answer);
        new HistoryCalls(control, control.history(), clock).addTo(this);
    }

    private void addOperating(Waiting waiting, EditCalls edits) {
        var resources = new ResourceCalls(control, clock, waiting);
        post("/v1/edit", Right.OPERATE, edits::edit);
        post("/v1/undo", Right.OPERATE, new UndoCall(control, edits)::answer);
        post("/v1/resource/move", Right.OPERATE, resources::move);
        post("/v1/resource/restart", Right.OPERATE, resources::restart);
        post("/v1/resource/clear", Right.OPERATE, resources::clear);
        post("/v1/resource/forget", Right.OPERATE, resources::forget);
        post("/v1/resource/failcount", Right.OPERATE, resources::failcount);
        post("/v1/node/attributes", Right.OPERATE,
                new NodeCalls(control, clock, waiting.submitting())::attributes);
    }

    private void addAdministering(Waiting waiting, EditCalls edits) {
        var secrets = new SecretCalls(control, clock, edits);
        var nodes = new NodeCalls(control, clock, waiting.submitting());
        var voters = new VoterCalls(control, clock, waiting);
        var access = new AccessCalls(control, clock, waiting.submitting());
        post("/v1/resource/secret", Right.ADMIN, secrets::secret);
        post("/v1/secrets", Right.ADMIN, secrets::values);
        post("/v1/node/confirm-dead", Right.ADMIN, nodes::confirmDead);
        post("/v1/cluster/stop", Right.ADMIN, nodes::stop);
        post("/v1/cluster/restart", Right.ADMIN, nodes::restart);
        post("/v1/cluster/errand", Right.ADMIN, new RemoteCommandCall(control)::answer);
        post("/v1/cluster/links", Right.ADMIN, new LinksCall(control, clock, waiting.submitting())::answer);
        var witness = new WitnessCalls(control, clock, edits);
        get("/v1/cluster/witness", _ -> witness.show());
        post("/v1/cluster/witness/add", Right.ADMIN, witness::add);
        post("/v1/cluster/witness/remove", Right.ADMIN, witness::remove);
        post("/v1/cluster/voters", Right.ADMIN, voters::change);
        post("/v1/cluster/token", Right.ADMIN, voters::token);
        post("/v1/cluster/keys", Right.ADMIN, call -> KeysCall.answer(control, call));
        post("/v1/cluster/force-quorum", Right.ADMIN, new ForceQuorumCall(control)::answer);
        post("/v1/drill", Right.ADMIN, new DrillCall(control, clock, waiting.submitting())::answer);
        routes.put("/v1/access", new Route("GET", Right.ADMIN, access::list));
        post("/v1/access/grant", Right.ADMIN, access::grant);
        post("/v1/access/revoke", Right.ADMIN, access::revoke);
        post("/v1/access/enforce", Right.ADMIN, access::enforce);
    }

    void get(String path, Answering answering) {
        routes.put(path, new Route("GET", Right.READ, answering));
    }

    private void post(String path, Right right, Answering answering) {
        routes.put(path, new Route("POST", right, answering));
    }

    SortedMap<String, Route> all() {
        return Collections.unmodifiableSortedMap(routes);
    }

    public Optional<Caller> holder(String token) {
        return Tokens.holder(control.state(), token, clock.instant());
    }

    /** Turns every failure into a reply. */
    public Reply answer(Function<ClusterState, Caller> who, HttpRequest request) {
        var caller = who.apply(control.state());
        Reply reply;
        try {
            reply = answer(new Call(caller, request));
        } catch (CallRefusal refusal) {
            reply = refusal.reply();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Reply.problem(Reply.UNAVAILABLE, "", "the daemon is shutting down");
        } catch (RuntimeException e) {
            LOG.error("a call of the API failed path={}", Printable.line(request.path()), e);
            return Reply.problem(Reply.FAULT, "", "internal error in the daemon; see its log");
        }
        return caller.has(Right.ADMIN) ? reply : Masking.of(reply);
    }

    public Reply answer(Call call) throws InterruptedException {
        var path = call.request().path();
        var route = routes.get(path.startsWith(AGENT) ? AGENT : path);
        if (route == null) {
            return Reply.problem(Reply.NOT_FOUND, path,
                    "there is no such call" + Suggestion.hint(path, routes.keySet()));
        }
        if (!route.method().equals(call.request().method())) {
            return Reply.problem(Reply.WRONG_METHOD, path, "must be called with " + route.method());
        }
        if (!path.equals("/v1/agent/command")) {
            // That one refuses in the words of its commands.
            call.caller().require(route.right());
        }
        if (route.method().equals("POST") && !OF_ARBITERS.contains(path)
                && control.isRestricted()) {
            return Reply.problem(Reply.FORBIDDEN, "node " + control.view().node(),
                    "is a restricted arbiter, which changes nothing and reads no secret; use a data node");
        }
        try {
            return route.answering().answer(call);
        } catch (CodecException e) {
            return Reply.problem(Reply.MALFORMED, e.where(), e.what());
        }
    }
}
