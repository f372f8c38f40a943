package org.quorate.codec;

import static org.quorate.codec.Json.object;

import java.time.Duration;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Guard;
import org.quorate.state.OwnerTerms;
import org.quorate.state.Terms;

/** Encodes an owner's terms as fields of the owner. Without graces there is only {@code wait}. */
final class OwnerTermsJson {

    private OwnerTermsJson() {}

    static Json.Obj json(OwnerTerms terms) {
        var fields = object().put("wait", Values.nanos(terms.takeoverWait()));
        if (terms.equals(OwnerTerms.waiting(terms.takeoverWait()))) {
            return fields.done();
        }
        terms.newest().ifPresent(newest -> fields.put("terms",
                object().put("guard", EnumWords.word(newest.guard()))
                        .put("grace", Values.nanos(newest.grace()))
                        .put("stopTime", Values.nanos(newest.stopTime()))
                        .put("wait", Values.nanos(newest.takeoverWait())).done()));
        return fields.put("grace", Values.nanos(terms.grace())).put("unbound", terms.wasUnbound())
                .put("changedAt", terms.changedAt()).put("silence", Values.nanos(terms.silence()))
                .put("forfeited", terms.isForfeited()).done();
    }

    static OwnerTerms terms(JsonAt in) {
        Duration wait = Values.nanos(in, "wait");
        if (!in.has("grace")) {
            return OwnerTerms.waiting(wait);
        }
        return new OwnerTerms(wait, Values.nanos(in, "grace"), in.flag("unbound", false),
                in.maybe("terms").map(newest -> new Terms(newest.field("guard").word(Guard.class),
                        Values.nanos(newest, "grace"), Values.nanos(newest, "stopTime"),
                        Values.nanos(newest, "wait"))),
                in.whole("changedAt"), Values.nanos(in, "silence"), in.flag("forfeited", false));
    }
}
