package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;
import static org.quorate.codec.Json.texts;

import java.util.Arrays;
import org.quorate.model.Role;
import org.quorate.model.text.EnumWords;
import org.quorate.state.OpRecord;
import org.quorate.status.ResourceLine;
import org.quorate.status.ResourceLine.Asked;
import org.quorate.status.ResourceLine.Health;
import org.quorate.status.Troubles;

/** The {@code resources} of a status. */
public final class ResourceLineJson {

    private ResourceLineJson() {}

    public static Json json(ResourceLine resource) {
        var troubles = resource.troubles();
        return shape(resource).putUnlessEmpty("in", resource.container())
                .putUnlessEmpty("running", list(resource.running(), ResourceLineJson::json))
                .putUnlessEmpty("warnings", list(troubles.warnings(),
                        warning -> object().put("node", warning.node()).put("why", warning.why()).done()))
                .putUnlessEmpty("failed", list(troubles.failures(), ResourceLineJson::json))
                .putUnlessEmpty("pending", resource.pending())
                .putUnlessEmpty("unknownOn", texts(troubles.unknownOn()))
                .putUnlessEmpty("blocked", texts(troubles.blocked()))
                .putUnlessEmpty("consent", list(troubles.consents(), ResourceLineJson::json))
                .putUnlessEmpty("requests", list(resource.requests(), ResourceLineJson::json)).done();
    }

    static ResourceLine resource(JsonAt in) {
        var troubles = new Troubles(
                in.list("warnings",
                        warning -> new Troubles.Warning(warning.text("node"), warning.text("why"))),
                in.list("failed", ResourceLineJson::failure), in.list("unknownOn", JsonAt::text),
                in.list("blocked", JsonAt::text), in.list("consent", ResourceLineJson::consent));
        return new ResourceLine(in.text("primitive", in.text("group", in.text("clone", ""))), shape(in),
                in.text("in", ""), in.list("running", ResourceLineJson::place), troubles,
                in.text("pending", ""),
                in.list("requests", ResourceLineJson::request));
    }

    private static Json.Fields shape(ResourceLine resource) {
        var id = resource.id();
        return switch (resource.shape()) {
            case ResourceLine.Primitive(var agent, var role, var isManaged, var isInMaintenance) ->
                object().put("primitive", id).put("agent", agent).put("targetRole", role)
                        .put("managed", isManaged)
                        .put("maintenance", isInMaintenance);
            case ResourceLine.Group(var members) -> object().put("group", id).put("members", texts(members));
            case ResourceLine.Clone(var member, var isPromotable) ->
                object().put("clone", id).put("member", member).put("promotable", isPromotable);
            case ResourceLine.Orphan() -> object().put("primitive", id).put("orphan", true);
        };
    }

    private static ResourceLine.Shape shape(JsonAt in) {
        if (in.has("group")) {
            return new ResourceLine.Group(in.list("members", JsonAt::text));
        }
        if (in.has("clone")) {
            return new ResourceLine.Clone(in.text("member", ""), in.flag("promotable", false));
        }
        return in.flag("orphan", false)
                ? new ResourceLine.Orphan()
                : new ResourceLine.Primitive(in.text("agent", ""), in.text("targetRole", "Started"),
                        in.flag("managed", true), in.flag("maintenance", false));
    }

    public static Json json(ResourceLine.Place place) {
        var fields = object().put("node", place.node()).put("role", place.role().word())
                .putUnlessEmpty("failing", Json.of(place.health() == Health.FAILING))
                .putUnlessEmpty("stopFailed", Json.of(place.health() == Health.STOP_FAILED));
        place.since().ifPresent(since -> fields.put("since", since.toString()));
        return fields.putUnlessEmpty("lastKnown", Json.of(place.isLastKnown())).done();
    }

    private static ResourceLine.Place place(JsonAt in) {
        var running = in.flag("failing", false) ? Health.FAILING : Health.SOUND;
        return new ResourceLine.Place(in.text("node"),
                in.maybe("role").map(role -> role.parsed("a role", Role::parse)).orElse(Role.STARTED),
                in.flag("stopFailed", false) ? Health.STOP_FAILED : running,
                in.maybe("since").map(JsonAt::instant),
                in.flag("lastKnown", false));
    }

    private static Json json(Troubles.Failure failure) {
        var fields = object().put("node", failure.node()).put("operation", failure.operation());
        failure.last().ifPresent(last -> fields.put("exit", last.exit())
                .put("status", EnumWords.word(last.status())).put("why", last.why())
                .put("at", last.at().toString()));
        return fields.put("count", failure.count()).put("blocks", failure.blocks()).done();
    }

    private static Troubles.Failure failure(JsonAt in) {
        var last = in.maybe("status").map(status -> new Troubles.Last(in.count("exit"),
                status.word(OpRecord.Status.class), in.text("why", ""), in.field("at").instant()));
        return new Troubles.Failure(in.text("node"), in.text("operation"), last, in.whole("count", 0),
                in.flag("blocks", false));
    }

    private static Json json(Troubles.Consent consent) {
        return object().put("to", consent.loss()).put("node", consent.node())
                .put("attribute", consent.attribute())
                .put("value", consent.value()).done();
    }

    private static Troubles.Consent consent(JsonAt in) {
        return new Troubles.Consent(in.text("to"), in.text("node"), in.text("attribute"), in.text("value"));
    }

    private static Json json(Asked request) {
        var fields = object().put(EnumWords.word(request.kind()),
                request.kind() == Asked.Kind.RESTART ? Json.of(true) : Json.text(request.node()));
        request.until().ifPresent(until -> fields.put("until", until.toString()));
        return fields.done();
    }

    private static Asked request(JsonAt in) {
        var kind = Arrays.stream(Asked.Kind.values()).filter(each -> in.has(EnumWords.word(each))).findFirst()
                .orElseThrow(() -> in.wrong("should be one of " + EnumWords.all(Asked.Kind.class)));
        return new Asked(kind, kind == Asked.Kind.RESTART ? "" : in.text(EnumWords.word(kind)),
                in.maybe("until").map(JsonAt::instant));
    }
}
