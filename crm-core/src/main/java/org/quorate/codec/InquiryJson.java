package org.quorate.codec;

import org.quorate.agent.AgentAction;
import org.quorate.agent.AgentCall;
import org.quorate.agent.Objection;
import org.quorate.model.AgentName;
import org.quorate.model.text.EnumWords;

/**
 * Encodes the parts of an inquiry and its answer. A decoded call is always a {@code validate-all}, whatever
 * the entry contains.
 */
final class InquiryJson {

    private InquiryJson() {}

    static Json json(AgentCall call) {
        return Json.object().put("resource", call.resource()).put("agent", call.agent().toString())
                .put("params", Json.texts(call.parameters())).put("meta", Json.texts(call.meta()))
                .put("timeout", Values.nanos(call.timeout())).done();
    }

    static Json json(Objection objection) {
        return Json.object().put("resource", objection.resource())
                .put("kind", EnumWords.word(objection.kind()))
                .put("why", objection.why()).done();
    }

    static AgentCall call(JsonAt in) {
        try {
            return new AgentCall(in.text("resource"),
                    AgentName.parse(in.text("agent"))
                            .orElseThrow(() -> in.field("agent").wrong("is not an agent name")),
                    AgentAction.VALIDATE_ALL, in.texts("params"), in.texts("meta"),
                    Values.nanos(in, "timeout"));
        } catch (IllegalArgumentException e) {
            throw in.wrong(String.valueOf(e.getMessage()));
        }
    }

    static Objection objection(JsonAt in) {
        return new Objection(in.text("resource"), in.field("kind").word(Objection.Kind.class),
                in.text("why"));
    }
}
