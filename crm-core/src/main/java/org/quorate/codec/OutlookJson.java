package org.quorate.codec;

import org.quorate.status.Outlook;

/** The fields of {@code GET /v1/outlook} that {@code crm status} shows. */
public final class OutlookJson {

    private OutlookJson() {}

    public static Json.Obj json(Outlook outlook) {
        var fields = Json.object().putUnlessEmpty("oneMoreLoss", outlook.oneMoreLoss())
                .putUnlessEmpty("exposed", Json.texts(outlook.exposed()));
        outlook.lastFailover().ifPresent(last -> fields.put("lastFailover",
                Json.object().put("incident", last.incident()).put("at", last.at().toString())
                        .put("cause", last.cause()).put("outage", last.outage().toMillis() + "ms")
                        .put("partial", last.isPartial()).done()));
        return fields.done();
    }

    public static Outlook outlook(JsonAt json) {
        var lastFailover = json.maybe("lastFailover")
                .map(last -> new Outlook.LastFailover(last.whole("incident"), last.field("at").instant(),
                        last.text("cause"), last.field("outage").duration(), last.flag("partial", false)));
        return new Outlook(json.text("oneMoreLoss", ""), json.list("exposed", JsonAt::text), lastFailover);
    }
}
