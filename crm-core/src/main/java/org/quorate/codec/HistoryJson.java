package org.quorate.codec;

import java.util.TreeMap;
import org.quorate.history.ConfigurationVersion;
import org.quorate.history.HistoryEvent;
import org.quorate.history.HistoryEvent.Fact;
import org.quorate.model.text.EnumWords;

/** Events and versions as JSON. The API, the history files and reports use the same form. */
public final class HistoryJson {

    private HistoryJson() {}

    public static Json json(HistoryEvent event) {
        var fields = Json.object().put("index", event.index()).put("at", event.at().toString())
                .put("kind", EnumWords.word(event.kind())).putUnlessEmpty("node", event.node())
                .putUnlessEmpty("resources", Json.texts(event.resources())).put("text", event.text());
        if (event.transition() != 0) {
            fields.put("transition", event.transition());
        }
        event.facts().forEach((fact, value) -> fields.put(EnumWords.word(fact), value));
        return fields.done();
    }

    /** A kind that only a newer version knows is read as routine. */
    public static HistoryEvent event(JsonAt in) {
        var facts = new TreeMap<Fact, String>();
        for (var fact : Fact.values()) {
            in.maybe(EnumWords.word(fact)).ifPresent(value -> facts.put(fact, value.text()));
        }
        return new HistoryEvent(in.whole("index"), in.field("at").instant(),
                EnumWords.parse(HistoryEvent.Kind.class, in.text("kind")).orElse(HistoryEvent.Kind.ROUTINE),
                in.text("node", ""), in.list("resources", JsonAt::text), in.whole("transition", 0),
                in.text("text"), facts);
    }

    public static Json.Obj json(ConfigurationVersion version) {
        return Json.object().put("version", version.version()).put("at", version.at().toString())
                .putAll(StateCodec.json(version.origin())).put("message", version.message())
                .put("objects", Json.texts(version.objects())).put("content", version.hasContent()).done();
    }

    public static ConfigurationVersion version(JsonAt in) {
        return new ConfigurationVersion(in.whole("version"), in.field("at").instant(), StateCodec.origin(in),
                in.text("message"), in.list("objects", JsonAt::text), in.flag("content", false));
    }

}
