package org.quorate.crmsh.commands.resource;

import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.model.Configuration;
import org.quorate.model.ResourceId;
import org.quorate.status.Troubles;

/** Asks the operator about a promotion that waits because it would lose data ({@code data-loss=ask}). */
final class DataLossConsent {

    private DataLossConsent() {}

    /** Does nothing unless a promotion of the clone is waiting. A script can consent only with --force. */
    static void ask(Session session, Configuration configuration, ResourceId clone) {
        var asking = configuration.primitivesOf(clone).stream().map(ResourceId::value).toList();
        if (session.shadow().isPresent()) {
            return;
        }
        session.status().primitives().stream()
                .filter(resource -> asking.contains(resource.id()))
                .flatMap(resource -> resource.troubles().consents().stream())
                .forEach(consent -> agree(session, consent, clone));
    }

    private static void agree(Session session, Troubles.Consent consent, ResourceId clone) {
        var loss = consent.loss();
        boolean canAnswer = session.options().has(ShellOptions.Flag.FORCE)
                || session.screen().traits().hasKeyboard();
        if (!canAnswer || !session.confirms(loss + ". Promote it?")) {
            throw Refusal.because(loss + "; to accept that: crm --force resource promote " + clone);
        }
        session.api().post("/v1/node/attributes",
                Json.object().put("node", consent.node()).put("values",
                        Json.object().put(consent.attribute(), consent.value()).done()));
        session.say("accepted: " + loss);
    }
}
