package org.quorate.crmsh.commands.cluster;

import java.time.Instant;
import java.util.List;
import org.quorate.codec.ClusterReplies.AccessList;
import org.quorate.codec.ClusterReplies.AclsEnforced;
import org.quorate.codec.ClusterReplies.ListedToken;
import org.quorate.codec.ClusterReplies.TokenGranted;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.Table;

/** {@code crm access}: the tokens of the TLS port, and the enforcement of ACLs. */
public record AccessLevel(Session session) implements Level {

    @Override
    public String name() {
        return "access";
    }

    @Override
    public List<ShellCommand> commands() {
        return List.of(ShellCommand.of("list", "", Arity.NONE, this::list).withJson(),
                ShellCommand.of("grant", "<name> read|operate|admin [<time>]", Arity.of(2, 3), this::grant)
                        .withJson(),
                ShellCommand.of("revoke", "<name>", Arity.of(1, 1), this::revoke),
                ShellCommand.of("certificate", "", Arity.NONE, this::certificate).withJson(),
                ShellCommand.of("enforce", "", Arity.NONE, _ -> enforce()));
    }

    private JsonAt access() {
        var _ = session.clusterStatusJson();
        return session.get("/v1/access");
    }

    private void list(Arguments arguments) {
        var reply = access();
        if (arguments.wantsJson()) {
            session.say(reply.value());
            return;
        }
        var access = reply.as(AccessList.class);
        session.say("ACLs: " + switch (access.acl()) {
            case ENFORCED -> "enforced";
            case UNCONFIRMED -> "enable-acl=true, but not enforced until: crm access enforce";
            case OFF -> "off, so every member of the daemon's group is an administrator";
        });
        var tokens = access.tokens();
        var table = Table.of("  ", Table.widest(tokens.stream().map(ListedToken::name)), "operate".length());
        session.say(tokens.isEmpty() ? "Tokens: none" : "Tokens:");
        tokens.forEach(
                token -> session.say("  " + table.row(token.name(), EnumWords.word(token.right()), "made ")
                        + TimeWords.local().text(token.at()) + " by "
                        + token.by()
                        + token.until().map(AccessLevel::end).orElse("")));
    }

    private static String end(Instant until) {
        return (until.isAfter(Instant.now()) ? "; expires " : "; EXPIRED ") + TimeWords.local().text(until);
    }

    /** Only the token goes to standard output, so that a script can take it. */
    private void grant(Arguments arguments) {
        var right = arguments.choice(1, "read", "operate", "admin");
        var token = session.api()
                .post("/v1/access/grant", Json.object().put("name", arguments.text(0)).put("right", right)
                        .putUnlessEmpty("life", arguments.maybe(2).orElse("")))
                .as(TokenGranted.class).token();
        if (arguments.wantsJson()) {
            session.say("token", Json.text(token));
            return;
        }
        session.say(token);
        session.screen().errorLine("note: the token is shown only now. It opens the cluster's web page, "
                + "and works as "
                + "QUORATE_TOKEN with crm --host, once the port is open: "
                + "crm configure property api=0.0.0.0:7484");
    }

    private void revoke(Arguments arguments) {
        session.api().post("/v1/access/revoke", Json.object().put("name", arguments.text(0)));
        session.say("token " + arguments.text(0) + " is revoked");
    }

    private void certificate(Arguments arguments) {
        var certificate = access().as(AccessList.class).certificate().orElseThrow(
                () -> Refusal.because("the API has no certificate authority until you make the first "
                        + "token: crm access grant NAME read"));
        if (arguments.wantsJson()) {
            session.say("certificate", Json.text(certificate));
        } else {
            session.say(certificate.strip());
        }
    }

    private void enforce() {
        if (!session.confirms("With enable-acl=true, users other than root get only what their roles allow. "
                + "Go on?")) {
            throw Refusal.because("nothing was changed");
        }
        session.warn(
                session.api().post("/v1/access/enforce", Json.object()).as(AclsEnforced.class).warnings());
        session.say("ACLs are enforced whenever enable-acl=true");
    }
}
