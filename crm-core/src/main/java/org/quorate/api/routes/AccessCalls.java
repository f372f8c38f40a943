package org.quorate.api.routes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.access.Acls;
import org.quorate.api.callers.Audit;
import org.quorate.api.callers.Call;
import org.quorate.api.callers.Tokens;
import org.quorate.api.control.AgentXml;
import org.quorate.api.control.ClusterControl;
import org.quorate.api.http.CallRefusal;
import org.quorate.api.http.Reply;
import org.quorate.codec.ChangeReplies.Committed;
import org.quorate.codec.ClusterReplies.AccessList;
import org.quorate.codec.ClusterReplies.AclState;
import org.quorate.codec.ClusterReplies.AclsEnforced;
import org.quorate.codec.ClusterReplies.ListedToken;
import org.quorate.codec.ClusterReplies.TokenGranted;
import org.quorate.codec.JsonAt;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Access;
import org.quorate.state.Access.Right;
import org.quorate.state.Command;

/** The calls about tokens and ACLs. */
record AccessCalls(ClusterControl control, InstantSource clock, CommandSubmitter submitting) {

    private static final Pattern NAME = Pattern.compile("[A-Za-z_][\\w.-]{0,63}");
    private static final Duration LONGEST_LIFE = Duration.ofDays(3650);

    /** What a commit and {@code health} say of the ACLs. */
    static List<Problem> warnings(Configuration configuration) {
        var acls = new Acls(configuration, AgentXml::selected);
        return acls.isEmpty() || Acls.areWanted(configuration)
                ? acls.warnings()
                : Stream.concat(
                        Stream.of(new Problem("acls",
                                "have no effect until: crm configure property enable-acl=true")),
                        acls.warnings().stream()).toList();
    }

    Reply list(Call call) {
        call.onlyQuery();
        var state = control.state();
        var access = state.cib().access();
        var wanted = Acls.areWanted(state.configuration()) ? AclState.UNCONFIRMED : AclState.OFF;
        var tokens = new ArrayList<ListedToken>();
        access.tokens().forEach((name, token) -> tokens
                .add(new ListedToken(name, token.right(), token.madeBy(), token.at(), token.until())));
        return Reply.ok(new AccessList(Acls.areEnforced(state) ? AclState.ENFORCED : wanted, tokens,
                access.authority().map(Access.Authority::certificate)));
    }

    Reply grant(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "name", "right", "life");
        var name = body.text("name");
        var right = EnumWords.parse(Right.class, body.text("right")).filter(asked -> asked != Right.NONE);
        var problems = new ArrayList<Problem>();
        if (!NAME.matcher(name).matches()) {
            problems.add(
                    new Problem("name", "has a letter, then up to 63 letters, digits, '.', '_' and '-'"));
        }
        if (right.isEmpty()) {
            problems.add(new Problem("right", "is read, operate or admin"));
        }
        var life = body.maybe("life").map(JsonAt::duration);
        if (life.filter(time -> time.toSeconds() < 1 || time.compareTo(LONGEST_LIFE) > 0).isPresent()) {
            problems.add(new Problem("life", "is from 1s to 3650d; leave it out for a token that lasts"));
        }
        if (!problems.isEmpty()) {
            throw new CallRefusal(Reply.INVALID, problems);
        }
        var authority = control.state().cib().access().authority().orElseGet(control.keys()::newAuthority);
        var token = Tokens.make(authority);
        var effect = change(call, body, new Access.Grant(name,
                new Access.Token(right.orElseThrow(), Tokens.digest(token),
                        Audit.author(control, call.caller()), clock.instant(),
                        life.map(clock.instant()::plus)),
                authority));
        if (effect.isDuplicate()) {
            throw new CallRefusal(Reply.CONFLICT, "token " + name,
                    "was made, and cannot be shown again; revoke it, and make another");
        }
        return Reply.ok(new TokenGranted(effect, token));
    }

    Reply revoke(Call call) throws InterruptedException {
        var body = call.body("v", "key", "client", "name");
        return Reply.ok(change(call, body, new Access.Revoke(body.text("name"))));
    }

    Reply enforce(Call call) throws InterruptedException {
        var effect = change(call, call.body("v", "key", "client"), new Access.ConfirmAcl());
        return Reply.ok(new AclsEnforced(effect, warnings(control.state().configuration())));
    }

    private Committed change(Call call, JsonAt body, Access.Change change)
            throws InterruptedException {
        return submitting.submit(call.caller(),
                new Command.ChangeAccess(Call.key(body), change, clock.instant()));
    }

}
