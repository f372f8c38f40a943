package org.quorate.codec;

import java.time.Instant;
import java.util.TreeMap;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Access;

/** Tokens and the confirmation of ACLs, for the log and for snapshots. */
final class AccessJson {

    private AccessJson() {}

    /** Empty for a cluster that has neither, so that its snapshots stay as earlier releases wrote them. */
    static Json.Obj json(Access access) {
        var tokens = Json.object();
        access.tokens().forEach((name, token) -> tokens.put(name, json(token)));
        return Json.object().putUnlessEmpty("aclConfirmed", Json.of(access.isAclConfirmed()))
                .putUnlessEmpty("tokens", tokens.done())
                .putUnlessEmpty("authority", access.authority().map(AccessJson::json).orElse(Json.nothing()))
                .done();
    }

    static Access access(JsonAt in) {
        var tokens = new TreeMap<String, Access.Token>();
        in.maybe("tokens")
                .ifPresent(all -> all.names().forEach(name -> tokens.put(name, token(all.field(name)))));
        return new Access(in.flag("aclConfirmed", false), tokens,
                in.maybe("authority").map(AccessJson::authority));
    }

    static Json.Obj json(Access.Change change) {
        return switch (change) {
            case Access.ConfirmAcl() -> Json.object().put("how", "confirm-acl").done();
            case Access.Grant(var name, var token, var authority) ->
                Json.object().put("how", "grant").put("name", name)
                        .put("token", json(token)).put("authority", json(authority)).done();
            case Access.Revoke(var name) -> Json.object().put("how", "revoke").put("name", name).done();
        };
    }

    static Access.Change change(JsonAt in) {
        return switch (in.text("how")) {
            case "confirm-acl" -> new Access.ConfirmAcl();
            case "grant" ->
                new Access.Grant(in.text("name"), token(in.field("token")), authority(in.field("authority")));
            case "revoke" -> new Access.Revoke(in.text("name"));
            default -> throw in.wrong("is no change of access that this version knows");
        };
    }

    private static Json.Obj json(Access.Token token) {
        return Json.object().put("right", EnumWords.word(token.right())).put("digest", token.digest())
                .put("by", token.madeBy())
                .put("at", token.at().toString())
                .putUnlessEmpty("until", token.until().map(Instant::toString).orElse("")).done();
    }

    private static Access.Token token(JsonAt in) {
        return new Access.Token(in.field("right").word(Access.Right.class), in.text("digest"), in.text("by"),
                in.field("at").instant(), in.maybe("until").map(JsonAt::instant));
    }

    private static Json.Obj json(Access.Authority authority) {
        return Json.object().put("certificate", authority.certificate()).put("key", authority.sealedKey())
                .done();
    }

    private static Access.Authority authority(JsonAt in) {
        return new Access.Authority(in.text("certificate"), in.text("key"));
    }
}
