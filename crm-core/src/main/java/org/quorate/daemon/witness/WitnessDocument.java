package org.quorate.daemon.witness;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.codec.WitnessJson;
import org.quorate.daemon.witness.WitnessStore.Signer;
import org.quorate.membership.NodeName;
import org.quorate.witness.Mail;
import org.quorate.witness.WitnessReading;

/**
 * The content of a witness's object. It holds the mailboxes of all nodes, so one conditional write decides a
 * duel.
 *
 * @param id is new each time that the object is created
 * @param form is the one in which {@code witness add} has seen the store refuse a stale condition
 */
record WitnessDocument(String cluster, String id, EtagForm form, List<WitnessReading.Mailbox> mailboxes) {

    private static final int FORMAT = 1;

    /** Empty for anything but a witness in this format. */
    static Optional<WitnessDocument> of(String text) {
        try {
            var in = JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)));
            var id = in.text("id");
            return Optional
                    .of(new WitnessDocument(in.text("cluster"), id,
                            in.flag("bare-etag", false) ? EtagForm.BARE : EtagForm.AS_SENT,
                            in.list("nodes",
                                    node -> new WitnessReading.Mailbox(node.field("node").as(NodeName::new),
                                            node.text("boot"), id,
                                            node.maybe("verdict").<Mail>map(WitnessJson::pill)
                                                    .orElseGet(Mail.Empty::new)))))
                    .filter(_ -> in.whole("format") == FORMAT);
        } catch (CodecException _) {
            return Optional.empty();
        }
    }

    /** @param revision differs for each write, because S3 makes an object's version from its content */
    String text(UUID revision) {
        return Json.object().put("format", FORMAT).put("cluster", cluster).put("id", id)
                .put("bare-etag", form == EtagForm.BARE).put("revision", revision.toString())
                .put("nodes", Json.list(mailboxes, box -> {
                    var fields = Json.object().put("node", box.node().value()).put("boot", box.boot());
                    return (box.mail() instanceof Mail.PoisonPill pill
                            ? fields.put("verdict", WitnessJson.json(pill))
                            : fields).done();
                })).done().line();
    }

    WitnessDocument signedBy(Signer signer) {
        return mailboxes.stream()
                .anyMatch(box -> box.node().equals(signer.node()) && box.boot().equals(signer.boot()))
                        ? this
                        : with(signer.node(), signer.boot(), new Mail.Empty());
    }

    WitnessDocument with(NodeName node, String boot, Mail mail) {
        return new WitnessDocument(cluster, id, form,
                Stream.concat(mailboxes.stream().filter(box -> !box.node().equals(node)),
                        Stream.of(new WitnessReading.Mailbox(node, boot, id, mail))).toList());
    }

    WitnessDocument with(EtagForm proved) {
        return new WitnessDocument(cluster, id, proved, mailboxes);
    }
}
