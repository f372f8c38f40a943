package org.quorate.codec;

import static org.quorate.codec.Json.object;

import java.time.Duration;
import org.quorate.model.text.EnumWords;
import org.quorate.state.Guard;
import org.quorate.state.OwnerTerms;
import org.quorate.state.OwnerTerms.Agreement;
import org.quorate.state.PossibleOwner;
import org.quorate.state.PossibleOwner.Grant;
import org.quorate.state.PossibleOwner.Instance;
import org.quorate.state.PossibleOwner.Protection;
import org.quorate.state.PossibleOwner.Standing;
import org.quorate.state.Silence;
import org.quorate.state.Terms;
import org.quorate.state.Wait;

/**
 * Encodes a possible owner. The stored form is flat: a log index of 0 stands for none, and a hundred years
 * for an endless wait or a machine that is off. Only this class knows that.
 */
final class OwnerJson {

    private static final Duration CENTURY = Duration.ofDays(36_500);

    private OwnerJson() {}

    static Json json(PossibleOwner owner) {
        var fields = object().put("node", owner.node().value())
                .put("incarnation", owner.incarnation().value())
                .put("grantedBy", owner.grantedBy().toString()).putAll(terms(owner))
                .put("isolation", owner.isolationWord());
        if (owner.grantedAt() != 0) {
            fields.put("grantedAt", owner.grantedAt());
        }
        if (owner.standing() instanceof Standing.Ended ended) {
            fields.put("lostAt", ended.at());
        }
        owner.promotion().ifPresent(promotion -> fields.put("promotedBy", promotion.by().toString())
                .put("promotedAt", promotion.at()));
        return fields.done();
    }

    private static Json.Obj terms(PossibleOwner owner) {
        var terms = owner.terms();
        var silence = owner.standing() instanceof Standing.Ended ended
                ? ended.silence()
                : Silence.justBegun();
        var fields = object().put("wait", Values.nanos(stored(terms.takeoverWait())));
        if (terms.equals(OwnerTerms.waiting(terms.takeoverWait())) && silence.equals(Silence.justBegun())
                && !owner.isForfeited()) {
            return fields.done();
        }
        terms.newest().ifPresent(newest -> fields.put("terms",
                object().put("guard", EnumWords.word(newest.guard()))
                        .put("grace", Values.nanos(newest.grace()))
                        .put("stopTime", Values.nanos(newest.stopTime()))
                        .put("wait", Values.nanos(stored(newest.takeoverWait()))).done()));
        return fields.put("grace", Values.nanos(terms.grace())).put("unbound", terms.wasUnbound())
                .put("changedAt", terms.changedAt().orElse(0L)).put("silence", Values.nanos(stored(silence)))
                .put("forfeited", owner.isForfeited()).done();
    }

    static Duration stored(Wait wait) {
        return wait.limit().orElse(CENTURY);
    }

    static Duration stored(Silence silence) {
        return silence instanceof Silence.Lasted(var length) ? length : CENTURY;
    }

    static PossibleOwner owner(JsonAt in) {
        var isolation = in.text("isolation", "none");
        return new PossibleOwner(Values.node(in, "node"), Values.incarnation(in, "incarnation"), standing(in),
                new Grant(Values.actionId(in.field("grantedBy")), in.whole("grantedAt", 0)),
                in.maybe("promotedBy").map(by -> new Grant(Values.actionId(by), in.whole("promotedAt", 0))),
                isolation.equals("arriving")
                        ? Instance.ARRIVING
                        : new Instance.Present(
                                in.maybe("isolation").map(word -> word.word(Protection.class))
                                        .orElse(Protection.NONE)),
                terms(in));
    }

    private static Standing standing(JsonAt in) {
        long lostAt = in.whole("lostAt", 0);
        boolean isForfeited = in.flag("forfeited", false);
        if (lostAt == 0) {
            return isForfeited ? Standing.REVOKED : Standing.MEMBER;
        }
        var silence = in.has("silence") ? silence(in) : Silence.justBegun();
        return isForfeited ? new Standing.Forfeited(lostAt, silence) : new Standing.Lost(lostAt, silence);
    }

    private static OwnerTerms terms(JsonAt in) {
        if (!in.has("grace")) {
            return OwnerTerms.waiting(wait(in, "wait"));
        }
        long changedAt = in.whole("changedAt");
        var agreement = in.maybe("terms")
                .map(newest -> new Terms(newest.field("guard").word(Guard.class),
                        Values.nanos(newest, "grace"),
                        Values.nanos(newest, "stopTime"), wait(newest, "wait")))
                .<Agreement>map(terms -> changedAt == 0
                        ? new Agreement.Confirmed(terms)
                        : new Agreement.Offered(terms, changedAt))
                .orElse(changedAt == 0 ? new Agreement.None() : new Agreement.Inherited(changedAt));
        return new OwnerTerms(wait(in, "wait"), Values.nanos(in, "grace"), in.flag("unbound", false),
                agreement);
    }

    static Wait wait(JsonAt in, String field) {
        var length = Values.nanos(in, field);
        return length.compareTo(CENTURY) < 0 ? Wait.of(length) : Wait.endless();
    }

    static Silence silence(JsonAt in) {
        var length = Values.nanos(in, "silence");
        return length.compareTo(CENTURY) < 0 ? new Silence.Lasted(length) : Silence.switchedOff();
    }
}
