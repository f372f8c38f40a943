package org.quorate.daemon.journal;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.quorate.codec.ExtrasJson;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.model.AlertValue;
import org.quorate.model.Configuration;
import org.quorate.model.SealedValues;
import org.quorate.model.Secrets;

/**
 * Removes the clear values of parameters that have been sealed since. In definitions the sealed value takes
 * their place, as it does in the state's own list of changes. In messages and outputs they are masked.
 */
final class SecretScrub implements Journal.Rewrite {

    private static final Set<String> PROSE = Set.of("message", "text", "output", "why", "comments");

    private final List<SealedValues.Place> sealed;
    private final List<AlertValue> ofAlerts;
    /** The clear values that were found so far. */
    private final Set<String> clear = new TreeSet<>();

    SecretScrub(Configuration before, Configuration after) {
        var known = new HashSet<>(SealedValues.of(before));
        sealed = SealedValues.of(after).stream().filter(place -> !known.contains(place)).toList();
        ofAlerts = SealedValues.ofAlerts(after);
    }

    boolean isNeeded() {
        return !sealed.isEmpty();
    }

    boolean hasFoundAny() {
        return !clear.isEmpty();
    }

    @Override
    public JournalFrame of(JournalFrame frame) throws IOException {
        var before = frame.lines(Integer.MAX_VALUE).stream().map(JsonAt::value).toList();
        // Scrub the last line first: a version's configuration has the values that its message may repeat.
        var after = before.reversed().stream().map(line -> scrubbed("", line, "")).toList().reversed();
        return after.equals(before) ? frame : JournalFrame.ofLines(frame.number(), frame.at(), after);
    }

    private Json scrubbed(String field, Json value, String resource) {
        if (value instanceof Json.Arr(var items)) {
            return Json.list(items, item -> scrubbed(field, item, resource));
        }
        if (value instanceof Json.Text(var text) && PROSE.contains(field)) {
            return Json.text(Secrets.without(text, clear));
        }
        if (!(value instanceof Json.Obj(var fields))) {
            return value;
        }
        if (!ofAlerts.isEmpty() && Json.text("alerts").equals(fields.get("element"))) {
            return ExtrasJson
                    .json(AlertValue.rewritten(ExtrasJson.foreign(JsonAt.root(value)), this::ofAlert));
        }
        var owner = Stream.of("primitive", "template", "group", "clone", "ms")
                .flatMap(kind -> fields.get(kind) instanceof Json.Text(var id) ? Stream.of(id) : Stream.of())
                .findFirst().orElse(resource);
        var result = Json.object();
        fields.forEach((name, inner) -> result.put(name,
                field.equals("values") ? parameter(resource, name, inner) : scrubbed(name, inner, owner)));
        return result.done();
    }

    private Optional<String> ofAlert(AlertValue old) {
        var text = old.sealedAsIn(ofAlerts);
        if (!text.equals(old.value())) {
            clear.add(old.value());
        }
        return Optional.of(text);
    }

    private Json parameter(String resource, String name, Json value) {
        for (var place : sealed) {
            if (place.resource().value().equals(resource) && place.name().equals(name)
                    && value instanceof Json.Text(var text) && !Secrets.isSealed(text)) {
                clear.add(text);
                return Json.text(place.value());
            }
        }
        return value;
    }
}
