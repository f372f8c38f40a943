package org.quorate.api;

import java.time.InstantSource;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.codec.CodecException;
import org.quorate.model.Suggestion;

/** Maps request paths to their handlers. */
final class Routes {

    private static final String AGENT = "/v1/agents/";

    /** The calls with a body that a restricted arbiter answers. It has no key for the others. */
    private static final Set<String> OF_ARBITERS = Set.of("/v1/verify", "/v1/plan", "/v1/simulate",
            "/v1/agent/command", "/v1/cluster/stop", "/v1/cluster/restart");

    private final ClusterControl control;
    private final TreeMap<String, Route> routes = new TreeMap<>();

    /** Handles a call. It may block for as long as the call's timeouts allow. */
    @FunctionalInterface
    interface Answering {

        Reply answer(Call call) throws InterruptedException;
    }

    private record Route(String method, Answering answering) {}

    private Routes(ClusterControl control) {
        this.control = control;
    }

    static Routes of(ClusterControl control, InstantSource clock) {
        var routes = new Routes(control);
        var submitting = new CommandSubmitter(control);
        var watch = new Watch(control);
        var queries = new QueryCalls(control, clock, watch);
        var edits = new EditCalls(control, clock, submitting);
        var waiting = new Waiting(submitting, watch);
        var resources = new ResourceCalls(control, clock, waiting);
        var secrets = new SecretCalls(control, clock, edits);
        var nodes = new NodeCalls(control, clock, submitting);
        var voters = new VoterCalls(control, clock, waiting);
        var commands = new AgentCommandCalls(control, clock, new AgentCommandCalls.Means(edits, waiting));
        routes.put("GET", "/v1/status", queries::status);
        routes.put("GET", "/v1/metrics", queries::metrics);
        routes.put("GET", "/v1/cib", queries::cib);
        routes.put("GET", "/v1/why", queries::why);
        routes.put("GET", "/v1/agents", queries::agents);
        routes.put("GET", AGENT, queries::agent);
        routes.put("POST", "/v1/agent/command", commands::run);
        routes.put("GET", "/v1/options", _ -> OptionsJson.reply());
        routes.put("GET", "/v1/wait", queries::await);
        routes.put("GET", "/v1/log", queries::log);
        routes.put("POST", "/v1/edit", edits::edit);
        routes.put("POST", "/v1/verify", edits::verify);
        routes.put("POST", "/v1/plan", new PlanCall(control, clock)::answer);
        routes.put("POST", "/v1/simulate", new SimulateCall(control, clock)::answer);
        routes.put("POST", "/v1/resource/move", resources::move);
        routes.put("POST", "/v1/resource/restart", resources::restart);
        routes.put("POST", "/v1/resource/clear", resources::clear);
        routes.put("POST", "/v1/resource/forget", resources::forget);
        routes.put("POST", "/v1/resource/failcount", resources::failcount);
        routes.put("POST", "/v1/resource/secret", secrets::secret);
        routes.put("POST", "/v1/node/attributes", nodes::attributes);
        routes.put("POST", "/v1/node/confirm-dead", nodes::confirmDead);
        routes.put("POST", "/v1/cluster/stop", nodes::stop);
        routes.put("POST", "/v1/cluster/restart", nodes::restart);
        routes.put("POST", "/v1/cluster/graces", nodes::graces);
        routes.put("POST", "/v1/cluster/voters", voters::change);
        routes.put("POST", "/v1/cluster/token", voters::token);
        routes.put("POST", "/v1/cluster/keys", call -> KeysCall.answer(control, call));
        routes.put("GET", "/v1/cluster/machines", _ -> MachinesCall.answer(control));
        routes.put("POST", "/v1/secrets", secrets::values);
        routes.put("POST", "/v1/cluster/force-quorum", new ForceQuorumCall(control)::answer);
        new HistoryCalls(control, control.history(), clock).addTo(routes);
        return routes;
    }

    void put(String method, String path, Answering answering) {
        routes.put(path, new Route(method, answering));
    }

    Reply answer(Call call) throws InterruptedException {
        var path = call.request().path();
        var route = routes.get(path.startsWith(AGENT) ? AGENT : path);
        if (route == null) {
            return Reply.problem(Reply.NOT_FOUND, path,
                    "there is no such call" + Suggestion.hint(path, routes.keySet()));
        }
        if (!route.method().equals(call.request().method())) {
            return Reply.problem(Reply.WRONG_METHOD, path, "must be called with " + route.method());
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
