package org.quorate.codec;

import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.quorate.history.EntryNotes;
import org.quorate.history.TimeAlone;
import org.quorate.model.ResourceId;

/** The fields that a log entry has beside those of its command. */
final class EntryNotesJson {

    private EntryNotesJson() {}

    static Json.Obj json(EntryNotes notes) {
        var fields = Json.object().putUnlessEmpty("dc", notes.dc()).putUnlessEmpty("author", notes.author())
                .putUnlessEmpty("outputs", Json.texts(notes.outputs()));
        notes.alone().ifPresent(alone -> {
            var served = Json.list(List.copyOf(alone.served().entrySet()), one -> Json.object()
                    .put("resource", one.getKey().value()).put("since", one.getValue().toString()).done());
            fields.put("alone",
                    Json.object().put("since", alone.since().toString()).put("served", served).done());
        });
        return fields.done();
    }

    static EntryNotes notes(JsonAt in) {
        return new EntryNotes(in.text("dc", ""), in.texts("outputs"), in.text("author", ""),
                in.maybe("alone").map(EntryNotesJson::alone));
    }

    private static TimeAlone alone(JsonAt in) {
        var served = new TreeMap<ResourceId, Instant>();
        in.field("served").items()
                .forEach(one -> served.put(Values.resource(one, "resource"), one.field("since").instant()));
        return new TimeAlone(in.field("since").instant(), served);
    }
}
