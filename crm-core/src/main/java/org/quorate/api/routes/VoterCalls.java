package org.quorate.api.routes;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.control.Invitations;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ClusterReplies.JoinLine;
import org.quorate.codec.ClusterReplies.VotersChanged;
import org.quorate.codec.CodecException;
import org.quorate.codec.JsonAt;
import org.quorate.membership.NodeName;
import org.quorate.state.Command;
import org.quorate.state.NodeStatus.Kind;
import org.quorate.state.Voter;
import org.quorate.state.VoterChange;

/** The API calls that manage the voter list. */
final class VoterCalls {

    /** How long this node may take to catch up with the DC. */
    private static final Duration APPLY_LIMIT = Duration.ofSeconds(2);
    private static final Duration TOKEN_LIFE = Duration.ofHours(1);
    private static final Duration LONGEST_TOKEN_LIFE = Duration.ofDays(7);

    private final ClusterControl control;
    private final InstantSource clock;
    private final CommandSubmitter submitting;
    private final Watch watch;

    VoterCalls(ClusterControl control, InstantSource clock, Waiting waiting) {
        this.control = control;
        this.clock = clock;
        submitting = waiting.submitting();
        watch = waiting.watch();
    }

    /**
     * Changes one voter and returns when that is in the log. The status shows when a new voter has arrived
     * and when the change has settled.
     */
    Reply change(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "how", "node", "kind", "log", "heartbeats", "baseVersion");
        var name = body.field("node").as(NodeName::new);
        boolean needsToken = control.keys().generation() > 0;
        if (needsToken && body.text("how").equals("add")) {
            throw new CallRefusal(Reply.CONFLICT, "voter " + name, "the keys of the set-up have been "
                    + "changed, so a machine joins with a token: crm cluster token");
        }
        var origin = call.origin(control.view().node(), body);
        var effect = submitting.submit(call.caller(),
                new Command.ChangeVoters(Call.key(body), clock.instant(), origin,
                        body.whole("baseVersion", -1), control.votersAtSetUp(), change(body, name)));
        long index = effect.index().orElse(0L);
        watch.until(() -> control.state().position().index() >= index, APPLY_LIMIT);
        return Reply.ok(new VotersChanged(effect, needsToken || control.keys().restricted().contains(name),
                awaited(name)));
    }

    /** Makes a token with which one machine can join. */
    Reply token(Call call) {
        var body = call.body("v", "key", "client", "life", "elsewhere", "arbiter");
        var life = body.maybe("life").map(JsonAt::duration)
                .orElse(TOKEN_LIFE);
        if (life.compareTo(Duration.ofSeconds(1)) < 0 || life.compareTo(LONGEST_TOKEN_LIFE) > 0) {
            throw new CallRefusal(Reply.INVALID, "token", "lasts from 1 s to 7 days");
        }
        boolean isForArbiter = body.flag("arbiter", false);
        try {
            var invitation = control.invitations().invite(life,
                    body.flag("elsewhere", false)
                            ? Invitations.Host.ANOTHER_NODE
                            : Invitations.Host.THIS_NODE,
                    isForArbiter ? Invitations.Role.ARBITER : Invitations.Role.ANY);
            Audit.record(control, call, "a token for joining" + (isForArbiter ? " as an arbiter" : "")
                    + " is made, until " + invitation.until());
            return Reply.ok(
                    new JoinLine(invitation.host(), invitation.token(), invitation.until(), isForArbiter));
        } catch (IOException e) {
            throw new CallRefusal(Reply.CONFLICT, "token", String.valueOf(e.getMessage()));
        }
    }

    private static VoterChange change(JsonAt body, NodeName name) {
        var heartbeats = body.list("heartbeats", JsonAt::text);
        return switch (body.text("how")) {
            case "add" ->
                new VoterChange.Add(name,
                        body.maybe("kind").map(kind -> kind.word(Kind.class)).orElse(Kind.NODE),
                        body.text("log"), heartbeats);
            case "remove" -> new VoterChange.Remove(name);
            case "replace" -> new VoterChange.Replace(name, body.text("log", ""), heartbeats);
            default -> throw new CodecException("should be add, remove or replace", "how");
        };
    }

    private List<Voter> awaited(NodeName name) {
        return control.state().voters().awaited().stream().filter(voter -> voter.name().equals(name))
                .toList();
    }
}
