package org.quorate.codec;

import static org.quorate.codec.Json.list;
import static org.quorate.codec.Json.object;

import org.quorate.model.text.EnumWords;
import org.quorate.state.Evidence;

/** Encodes the evidence about boots and fence devices. */
final class EvidenceJson {

    private EvidenceJson() {}

    static Json.Obj json(Evidence evidence) {
        return object()
                .putUnlessEmpty("formerOwners", list(evidence.formerOwners(),
                        former -> object().put("resource", former.resource().value())
                                .put("owner", OwnerJson.json(former.owner())).done()))
                .putUnlessEmpty("plugs", list(evidence.plugs(), EvidenceJson::json))
                .putUnlessEmpty("survivals", list(evidence.survivals(), survival -> object()
                        .put("method", survival.method().value()).put("node", survival.node().value())
                        .done()))
                .done();
    }

    static Json.Obj json(Evidence.Plug plug) {
        return object().put("device", plug.device().value()).put("node", plug.node().value())
                .put("wiring", plug.wiring()).put("finding", EnumWords.word(plug.finding())).done();
    }

    static Evidence evidence(JsonAt in) {
        return new Evidence(
                in.list("formerOwners",
                        former -> new Evidence.FormerOwner(Values.resource(former, "resource"),
                                OwnerJson.owner(former.field("owner")))),
                in.list("plugs", EvidenceJson::plug),
                in.list("survivals", survival -> new Evidence.Survival(Values.resource(survival, "method"),
                        Values.node(survival, "node"))));
    }

    static Evidence.Plug plug(JsonAt in) {
        return new Evidence.Plug(Values.resource(in, "device"), Values.node(in, "node"), in.text("wiring"),
                in.field("finding").word(Evidence.Finding.class));
    }
}
