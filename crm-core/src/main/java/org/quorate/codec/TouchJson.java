package org.quorate.codec;

import org.quorate.membership.HostPort;
import org.quorate.membership.Link;
import org.quorate.membership.NodeName;
import org.quorate.model.text.EnumWords;
import org.quorate.status.Lapse;
import org.quorate.status.Touch;

/** The fields {@code lapses} and {@code links} of the status.  */
final class TouchJson {

    private TouchJson() {}

    static Json.Obj json(Touch touch) {
        return Json.object().putUnlessEmpty("lapses", Json.list(touch.lapses(), TouchJson::json))
                .putUnlessEmpty("links", Json.list(touch.links(), TouchJson::json)).done();
    }

    static Touch touch(JsonAt status) {
        return new Touch(status.list("lapses", TouchJson::lapse), status.list("links", TouchJson::link));
    }

    private static Json json(Lapse lapse) {
        return Json.object().put("kind", EnumWords.word(lapse.kind())).put("node", lapse.node())
                .put("text", lapse.text()).put("since", lapse.since().toString()).done();
    }

    private static Lapse lapse(JsonAt in) {
        return new Lapse(in.field("kind").word(Lapse.Kind.class), in.text("node"), in.text("text"),
                in.field("since").instant());
    }

    private static Json json(Link link) {
        return Json.object().put("node", link.peer().value()).put("link", link.number())
                .put("from", link.from().toString()).put("to", link.to().toString())
                .put("heartbeats", EnumWords.word(link.heartbeats())).put("log", EnumWords.word(link.log()))
                .done();
    }

    private static Link link(JsonAt in) {
        return new Link(in.field("node").as(NodeName::new), Math.toIntExact(in.whole("link")),
                in.field("from").as(HostPort::parse), in.field("to").as(HostPort::parse),
                in.field("heartbeats").word(Link.Passage.class), in.field("log").word(Link.Passage.class));
    }
}
