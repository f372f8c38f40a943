package org.quorate.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.InstantSource;
import java.util.List;
import java.util.TreeMap;
import org.quorate.access.Rights;
import org.quorate.api.FakeControl;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Caller;
import org.quorate.api.control.DecisionView;
import org.quorate.api.control.DecisionView.Judgement;
import org.quorate.api.control.DecisionView.NodeScore;
import org.quorate.api.routes.Routes;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.language.AgentKnowledge;
import org.quorate.language.CrmLanguage;
import org.quorate.membership.NodeName;
import org.quorate.model.ResourceId;
import org.quorate.model.Role;
import org.quorate.model.Score;
import org.quorate.state.Access;
import org.quorate.state.work.Reason;

/** The base of tests that call the API routes of a fake daemon, without a socket. */
public abstract class RoutesFixture {

    public static final String PUT_WEB = """
            {"key": "k1", "message": "why", "client": "crm", "edits": [{"edit": "put-resource",
             "resource": {"primitive": "web", "agent": "ocf:quorate:Dummy"}}]}""";

    public final FakeControl control = new FakeControl();
    private final Routes routes = Routes.of(control, InstantSource.system());

    public void decide(Score n1, Score n2) {
        var nodes = new TreeMap<NodeName, NodeScore>();
        nodes.put(FakeControl.N1, new NodeScore(n1, List.of()));
        nodes.put(FakeControl.N2, new NodeScore(n2, List.of()));
        var judged = new TreeMap<ResourceId, Judgement>();
        var wanted = List.of(new DecisionView.Place(FakeControl.N1, Role.STARTED));
        judged.put(new ResourceId("web"), new Judgement(wanted,
                List.of(Reason.of(Reason.Kind.STICKINESS)), nodes, List.of()));
        control.decide(DecisionView.idle(Long.MAX_VALUE, judged));
    }

    public Reply get(String target) {
        return answer("GET", target, "");
    }

    public Reply post(String path, String body) {
        return answer("POST", path, body);
    }

    /** Commits statements of the crm language. They are the message too, as with a one-shot command. */
    public Reply commit(String statements) {
        var parsed = CrmLanguage.parse(statements, AgentKnowledge.NONE);
        assertThat(parsed.problems()).isEmpty();
        return post("/v1/edit", Json.object().put("message", "configure " + statements).put("force", true)
                .put("edits", Json.list(parsed.edits(), ConfigurationJson::json)).done().line());
    }

    private Reply answer(String method, String target, String body) {
        try {
            return routes.answer(new Call(new Caller("ann", Rights.of(Access.Right.ADMIN)),
                    HttpRequest.of(method, target, body.getBytes(UTF_8), "")));
        } catch (CallRefusal refusal) {
            return refusal.reply();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public static JsonAt json(Reply reply) {
        return JsonAt.root(reply.body());
    }

    public static List<String> problems(Reply reply) {
        return json(reply).field("problems").items().stream()
                .map(problem -> problem.text("path") + ": " + problem.text("message")).toList();
    }
}
