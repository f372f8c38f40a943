package org.quorate.codec;

import org.quorate.state.WitnessStanding;
import org.quorate.state.WitnessTerms;
import org.quorate.witness.Duty;
import org.quorate.witness.Mail;

/** Encodes what the log, the run folder and the witness hold about a submission. */
public final class WitnessJson {

    private WitnessJson() {}

    static Json.Obj json(WitnessStanding standing) {
        var fields = Json.object().put("number", standing.number());
        standing.terms().ifPresent(terms -> fields.put("terms", json(terms)));
        return fields.put("window", Values.nanos(standing.window())).put("reaches", standing.reaches())
                .putUnlessEmpty("fault", standing.fault()).done();
    }

    static WitnessStanding standing(JsonAt in) {
        return new WitnessStanding(in.whole("number"), in.maybe("terms").map(WitnessJson::terms),
                Values.nanos(in, "window"), in.flag("reaches", false), in.text("fault", ""));
    }

    private static Json.Obj json(WitnessTerms terms) {
        return Json.object().put("boot", terms.boot()).put("epoch", Long.toString(terms.epoch()))
                .put("mailboxes", Json.texts(terms.mailboxes())).put("needed", terms.needed())
                .put("timeout", Values.nanos(terms.timeout())).put("patience", Values.nanos(terms.patience()))
                .put("resetTakes", Values.nanos(terms.resetTakes())).done();
    }

    private static WitnessTerms terms(JsonAt in) {
        return new WitnessTerms(in.text("boot"), VotersJson.epoch(in.field("epoch")),
                in.list("mailboxes", JsonAt::text), in.count("needed"), Values.nanos(in, "timeout"),
                Values.nanos(in, "patience"), Values.nanos(in, "resetTakes"));
    }

    public static Json.Obj json(Duty duty) {
        return Json.object().put("terms", json(duty.terms())).put("number", duty.number())
                .put("since", duty.since()).put("renewedAt", duty.renewedAt()).put("cleanAt", duty.cleanAt())
                .put("memberAt", duty.memberAt()).put("window", Values.nanos(duty.window()))
                .put("condemned", duty.isCondemned()).done();
    }

    public static Duty duty(JsonAt in) {
        return new Duty(terms(in.field("terms")), in.whole("number"), in.whole("since"),
                in.whole("renewedAt"), in.whole("cleanAt"), in.whole("memberAt"), Values.nanos(in, "window"),
                in.flag("condemned", false));
    }

    public static Json.Obj json(Mail.PoisonPill pill) {
        return Json.object().put("boot", pill.boot()).put("epoch", Long.toString(pill.epoch()))
                .put("index", pill.index()).put("attempt", pill.attempt()).done();
    }

    public static Mail.PoisonPill pill(JsonAt in) {
        return new Mail.PoisonPill(in.text("boot"), VotersJson.epoch(in.field("epoch")), in.whole("index"),
                in.text("attempt"));
    }
}
