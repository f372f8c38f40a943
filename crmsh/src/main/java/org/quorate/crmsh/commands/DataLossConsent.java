package org.quorate.crmsh.commands;

import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.ResourceId;

/** Asks the operator about a promotion that waits because it would lose data ({@code data-loss=ask}). */
final class DataLossConsent {

    private DataLossConsent() {}

    /** Does nothing unless a promotion of the clone is waiting. A script can consent only with --force. */
    static void ask(Session session, Configuration configuration, ResourceId clone) {
        var asking = configuration.primitivesOf(clone).stream()
                .filter(id -> MetaAttributes.unconditional(configuration, id, "data-loss").isPresent())
                .map(ResourceId::value).toList();
        if (asking.isEmpty() || session.shadow().isPresent()) {
            return;
        }
        session.get("/v1/status").list("resources", each -> each).stream()
                .filter(resource -> asking.contains(resource.text("primitive", "")))
                .flatMap(resource -> resource.list("consent", each -> each).stream())
                .forEach(consent -> agree(session, consent, clone));
    }

    private static void agree(Session session, JsonAt consent, ResourceId clone) {
        var loss = consent.text("to");
        boolean canAnswer = session.options().has(ShellOptions.Flag.FORCE)
                || session.screen().traits().hasKeyboard();
        if (!canAnswer || !session.confirms(loss + ". Promote it?")) {
            throw Refusal.because(loss + "; to accept that: crm --force resource promote " + clone);
        }
        session.api().post("/v1/node/attributes",
                Json.object().put("node", consent.text("node")).put("values",
                        Json.object().put(consent.text("attribute"), consent.text("value")).done()));
        session.say("accepted: " + loss);
    }
}
